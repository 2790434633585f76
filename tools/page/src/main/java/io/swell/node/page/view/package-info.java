/**
 * The data for the scripts of the page, as records that are written as JSON; {@code types.js} declares the same types.
 * Pure: no clock, no Akka. Read {@link io.swell.node.page.view.RowView} first. Internal.
 */
@NullMarked
package io.swell.node.page.view;

import org.jspecify.annotations.NullMarked;

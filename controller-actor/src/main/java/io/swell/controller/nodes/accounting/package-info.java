/** Adds up what the pools cost, and what their load needed. Read {@code NodeLedger} first. Internal. */
@NullMarked
package io.swell.controller.nodes.accounting;

import org.jspecify.annotations.NullMarked;

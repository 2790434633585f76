/**
 * Tables and numbers as text. Pure: no clock, no terminal, no Akka. Read {@link io.swell.node.text.TextTable} first.
 */
@NullMarked
package io.swell.node.text;

import org.jspecify.annotations.NullMarked;

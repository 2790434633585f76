/**
 * Tables and numbers as text. Pure: no clock, no terminal, no Akka. Read {@link io.swell.cli.text.TextTable} first. Internal.
 */
@NullMarked
package io.swell.cli.text;

import org.jspecify.annotations.NullMarked;

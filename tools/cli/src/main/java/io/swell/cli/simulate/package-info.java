/**
 * The command {@code swell simulate}: from files to contenders, and from results to a table and JSON. No Akka. Read
 * {@link io.swell.cli.simulate.Play} first. Internal.
 */
@NullMarked
package io.swell.cli.simulate;

import org.jspecify.annotations.NullMarked;

/**
 * The command {@code swell simulate}: from files to contenders, and from results to a table and JSON. No Akka. Read
 * {@link io.swell.node.simulate.Simulate} first.
 */
@NullMarked
package io.swell.node.simulate;

import org.jspecify.annotations.NullMarked;

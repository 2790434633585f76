/**
 * Reads users' input strictly: each problem is reported with its place, the rule and the value. No Akka. Read {@link
 * io.swell.shared.input.BadInput} first. Internal.
 */
@NullMarked
package io.swell.shared.input;

import org.jspecify.annotations.NullMarked;

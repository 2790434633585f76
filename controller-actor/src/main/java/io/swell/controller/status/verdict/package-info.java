/** Compares a server's nodes with those that Swell would have run. Pure. Read {@code ServerVerdict} first. Internal. */
@NullMarked
package io.swell.controller.status.verdict;

import org.jspecify.annotations.NullMarked;

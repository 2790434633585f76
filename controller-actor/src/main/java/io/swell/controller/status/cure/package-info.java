/**
 * Finds the cheapest cure for each cause of waits, and keeps the last day's peaks as evidence. Pure. Read {@code CaseBook} first, then
 * {@code PoolCure}. Advice stays a {@code Remedy} of codes and numbers until {@code CureText} puts it into words. Internal.
 */
@NullMarked
package io.swell.controller.status.cure;

import org.jspecify.annotations.NullMarked;

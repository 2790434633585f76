/**
 * What a process counts about its calls to one deployment: response times, outliers, the retry budget and the share of a
 * canary. Shared by its handles; no Akka, no clock. Internal.
 */
@NullMarked
package io.swell.handle.statistics;

import org.jspecify.annotations.NullMarked;

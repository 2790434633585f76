/** The last hour of a deployment, as messages carry it: for charts and for replays. Internal. */
@NullMarked
package io.swell.shared.protocol.history;

import org.jspecify.annotations.NullMarked;

package io.swell.shared.load;

import io.swell.shared.id.DeploymentId;

/**
 * The calls that one deployment has made to another in one JVM, since the last report. Times are sums in microseconds.
 *
 * @param calls that began. The other numbers leave out those that no request waits for, such as one-way messages
 * @param openMicros the integral of the open calls
 * @param waitedMicros the part of their time that the ended calls have waited, at the callee or further down
 */
public record EdgeUse(
        DeploymentId caller, DeploymentId callee, long calls, long ends, long openMicros, long waitedMicros) {

    public EdgeUse plus(EdgeUse later) {
        return new EdgeUse(
                caller,
                callee,
                calls + later.calls,
                ends + later.ends,
                openMicros + later.openMicros,
                waitedMicros + later.waitedMicros);
    }
}

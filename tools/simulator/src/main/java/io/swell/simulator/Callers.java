package io.swell.simulator;

import io.swell.shared.config.BacklogConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import java.time.Duration;
import java.util.Optional;

/**
 * How the requests of a simulation reach their replicas.
 *
 * @param timeoutSeconds a request that has no slot after this time fails; one that has a slot keeps it to its end
 * @param balancer in front of a server; empty if requests wait at their callers for any free slot
 */
public record Callers(double timeoutSeconds, Optional<Routing> balancer) {

    public static final double NO_TIMEOUT = Double.POSITIVE_INFINITY;

    public static final Callers PATIENT = new Callers(NO_TIMEOUT, Optional.empty());

    /**
     * With the timeout of a handle, and for a server the default of most load balancers. Jobs and a router's messages have none. Nor have calls
     * that would exceed it without being late, since their callers must have set a longer one.
     */
    static Callers of(DeploymentConfig config, SwellSettings settings, Trace trace, Duration slo) {
        double timeout = settings.handle().requestTimeout().toMillis() / 1e3;
        boolean isTooShort = slo.toMillis() / 1e3 + trace.work() / Math.max(1, trace.size()) >= timeout;
        return new Callers(
                isTooShort
                                || trace.actor().hasWindow()
                                || config.autoscaling().policy().equals(BacklogConfig.POLICY)
                        ? NO_TIMEOUT
                        : timeout,
                config.isServer() ? Optional.of(Routing.IN_TURN) : Optional.empty());
    }

    public Callers withTimeout(double seconds) {
        return new Callers(seconds, balancer);
    }

    /** Changes nothing unless they call a server. */
    public Callers withBalancer(Routing routing) {
        return new Callers(timeoutSeconds, balancer.map(before -> routing));
    }
}

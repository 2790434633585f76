package io.swell.controller.fleet.deployments;

import io.swell.controller.fleet.hosts.Micros;
import io.swell.shared.config.ControllerSettings;

/**
 * The timeouts and delays for starting and stopping replicas, in microseconds.
 *
 * @param orderTimeoutMicros an order without effect is repeated after this time; also added to the timeout of a
 *     draining replica, because its first order may have been lost
 * @param startBackoffMaxMicros also how long a replica must run to count as stable
 */
public record FleetTiming(
        long orderTimeoutMicros, long startBackoffMinMicros, long startBackoffMaxMicros, int maxStartFailures) {

    public FleetTiming {
        if (orderTimeoutMicros < 1) {
            throw new IllegalArgumentException(
                    "order-timeout must be at least 1 microsecond, was: " + orderTimeoutMicros);
        }
    }

    public static FleetTiming of(ControllerSettings settings) {
        return new FleetTiming(
                Micros.of(settings.orderTimeout()),
                Micros.of(settings.startBackoffMin()),
                Micros.of(settings.startBackoffMax()),
                settings.maxStartFailures());
    }

    public long stableMicros() {
        return startBackoffMaxMicros;
    }
}

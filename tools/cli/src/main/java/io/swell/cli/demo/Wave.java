package io.swell.cli.demo;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.id.DeploymentId;
import io.swell.simulator.NumberColumn;
import io.swell.simulator.Trace;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** The demo's own load: one wave of messages, which goes to Swell's actors and to fixed ones behind a group router. */
final class Wave {

    static final String CONFIGURATION = "demo.conf";
    static final DeploymentId DEPLOYMENT = new DeploymentId("thumbnails");

    private static final Config SWELL =
            ConfigFactory.parseResources(CONFIGURATION).getConfig("swell");
    private static final Config SCALING = SWELL.getConfig("deployments.thumbnails.autoscaling");

    /** The group router has from the start what Swell may have at most. */
    static final int FIXED_ACTORS = SCALING.getInt("max-replicas");

    static final Duration LATE = SCALING.getDuration("slo.wait");

    /** Messages a second. */
    private static final int LOWEST = 2;

    private static final int HIGHEST = 30;

    /** Of the run. In the rest, actors and the node go. */
    private static final double LENGTH = 0.65;

    private static final double USUAL_SECONDS = 0.2;
    private static final double LONG_SECONDS = 0.8;
    private static final int ONE_LONG_IN = 20;

    private Wave() {}

    /** Thinning: draws arrivals at the highest rate, then keeps each with the share of that rate that holds then. */
    static Trace draw(int seconds, RandomGenerator random) {
        NumberColumn arrivals = new NumberColumn();
        NumberColumn services = new NumberColumn();
        for (double at = 0; at < seconds; at += random.nextExponential() / HIGHEST) {
            if (at == 0 || random.nextDouble(HIGHEST) < rate(at / seconds)) {
                arrivals.add(at);
                services.add(random.nextInt(ONE_LONG_IN) == 0 ? LONG_SECONDS : USUAL_SECONDS);
            }
        }
        return Trace.of(arrivals, services);
    }

    private static double rate(double shareOfRun) {
        double phase = 2 * Math.PI * Math.min(1, shareOfRun / LENGTH);
        return LOWEST + (HIGHEST - LOWEST) * (1 - Math.cos(phase)) / 2;
    }

    static List<String> introduction() {
        return List.of(
                "Story     The same wave goes to %d fixed actors behind a group router, and to Swell's router. It rises from %d to %d messages a second. A message takes %s s, but one in %d takes %s s."
                        .formatted(FIXED_ACTORS, LOWEST, HIGHEST, USUAL_SECONDS, ONE_LONG_IN, LONG_SECONDS),
                "Shortened Actors stay for %d s after a peak instead of 3 min, and an empty node for %d s instead of up to 1 min."
                        .formatted(
                                SCALING.getDuration("keep-after-peak").toSeconds(),
                                SWELL.getDuration("node-pools.extra.keep-empty").toSeconds()));
    }
}

package io.swell.simulator.swell;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.simulator.Backend;
import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.Trace;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** A drawn router on a node pool. It gets a batch, a step or longer messages, and then a quiet half hour. Times are in seconds. */
final class Surge {

    private enum Shape {
        BATCH,
        STEP,
        LONGER_MESSAGES,
        RARE_LONG_MESSAGES
    }

    private final SplittableRandom random;
    private final Trace.Builder messages = new Trace.Builder();

    private Surge(long seed) {
        random = new SplittableRandom(seed);
    }

    static ClusterOutcome play(long seed, PrintWriter transcript) {
        transcript.println("router " + seed);
        return new Surge(seed).play(transcript);
    }

    private ClusterOutcome play(PrintWriter transcript) {
        String keys = oneOf("", "", "keep-after-peak = 30s", "min-replicas = 0");
        SwellSettings settings = SwellSettings.fromConfig(
                ConfigFactory.parseString("""
                        swell.node-pools.general { resources.cpu = 2, min-nodes = 1, max-nodes = 10 }
                        swell.deployments.jobs.autoscaling { max-replicas = 100, slo.wait = 500ms, %s }
                        """.formatted(keys)).withFallback(ConfigFactory.defaultReference()));
        Shape shape = oneOf(Shape.values());
        double seconds = oneOf(0.02, 0.1, 0.5, 3.0);
        send(shape, seconds);
        int lanes = oneOf(1, 1, 4);
        boolean computes = lanes == 1 && random.nextInt(3) == 0;
        Trace trace = messages.build()
                .servedBy(new ActorUse(
                        lanes == 1 ? ActorUse.Kind.LONG_TURNS : ActorUse.Kind.INNER_QUEUE, lanes, 0.1, true, lanes));
        trace = computes ? trace.computing(trace::service) : trace;
        Backend database = oneOf(Backend.UNLIMITED, Backend.UNLIMITED, Backend.of(8));
        Duration start = Duration.ofMillis(oneOf(10, 10, 200, 3_000));
        DeploymentConfig jobs = settings.deployments().get(0);
        Conditions conditions = Conditions.of(jobs, settings, trace, start, Duration.ofMillis(500))
                .withWarmReplicas(1)
                .withBackend(database);

        ClusterOutcome cluster = ClusterSimulation.run(
                settings, List.of(new ClusterSimulation.Load(jobs, trace, conditions)), 0.3, share -> {});

        Outcome outcome = cluster.deployments().get(0);
        outcome.events().forEach(transcript::println);
        transcript.printf(
                "outcome: %d sent, %.0f late, %d lost, %.1f s waited, %d nodes; %s of %s s, %d lanes, computes %s, database %d, start %s, %s%n",
                outcome.requests(),
                outcome.requests() * outcome.violationRate(),
                outcome.timedOut(),
                outcome.waitMax(),
                cluster.launched(),
                shape,
                seconds,
                lanes,
                computes,
                database.capacity(),
                start,
                keys);
        return cluster;
    }

    private void send(Shape shape, double seconds) {
        double rate = oneOf(0.2, 1.5) / seconds;
        double begin = oneOf(0, 40);
        flow(0, begin, rate, seconds, 0);
        for (int i = shape == Shape.BATCH ? (int) (oneOf(10, 60) / seconds) : 0; i > 0; i--) {
            messages.add(begin, seconds);
        }
        flow(
                begin,
                begin + 60,
                shape == Shape.STEP ? 10 * rate : rate,
                shape == Shape.LONGER_MESSAGES ? 10 * seconds : seconds,
                shape == Shape.RARE_LONG_MESSAGES ? 0.02 : 0);
        flow(begin + 60, 2_000, 0.05, seconds, 0);
    }

    private void flow(double from, double to, double rate, double seconds, double longShare) {
        for (double at = from; at < to; at += random.nextExponential() / rate) {
            messages.add(at, seconds * (random.nextDouble() < longShare ? 100 : random.nextDouble(0.5, 1.5)));
        }
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}

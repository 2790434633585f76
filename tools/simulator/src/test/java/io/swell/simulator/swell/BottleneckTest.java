package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.Backend;
import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.TargetChange;
import io.swell.simulator.Trace;
import io.swell.simulator.Witness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The controller's diagnosis and experiment, in virtual time. Replicas have 5 slots, and there are at most 20. */
class BottleneckTest {

    private static final String ADAPTIVE = "slo.wait = 200ms";
    private static final String STOP = ", stop-at-bottleneck = true";

    /** Four requests of 200 ms at a time: 20 a second, which one replica fills. */
    private static final Backend DATABASE = Backend.of(4);

    private static final double MEAN = 0.2;

    private static final class Run implements Witness {
        final List<Double> diagnosisChanges = new ArrayList<>();
        final List<String> reasons = new ArrayList<>();
        final Outcome outcome;
        double endedAt;

        Run(String autoscaling, Trace trace, Backend backend) {
            this(autoscaling, trace, backend, 3);
        }

        Run(String autoscaling, Trace trace, Backend backend, int coldStartSeconds) {
            SwellSettings settings = SwellSettings.fromConfig(ConfigFactory.parseString(
                            "swell.deployments.it.autoscaling { max-replicas = 20, " + autoscaling + " }")
                    .withFallback(ConfigFactory.defaultReference()));
            Conditions conditions =
                    new Conditions(5, Duration.ofSeconds(coldStartSeconds), Duration.ofMillis(200), 1, 20, 1);
            outcome = new SwellPolicy(
                            "it", settings.deployments().get(0), settings.controller(), settings.metricsPusher(), 0.3)
                    .play(trace, conditions.withBackend(backend), this);
        }

        @Override
        public void diagnosed(double now, boolean hasBottleneck) {
            diagnosisChanges.add(now);
        }

        @Override
        public void decided(double now, int from, int to, Supplier<String> reason) {
            reasons.add(reason.get());
        }

        @Override
        public void ended(double now, double[] waits) {
            endedAt = now;
        }

        List<Integer> targets(double from, double to) {
            List<Integer> targets = new ArrayList<>(List.of(1));
            for (TargetChange change : outcome.events()) {
                if (change.at() <= from) {
                    targets.set(0, change.to());
                } else if (change.at() < to) {
                    targets.add(change.to());
                }
            }
            return targets;
        }
    }

    private static Trace callers(int callers, int requests) {
        SplittableRandom random = new SplittableRandom(1);
        Trace.Builder trace = new Trace.Builder();
        for (int i = 0; i < requests; i++) {
            trace.add(2, MEAN * (0.5 + random.nextDouble()));
        }
        return trace.build().fromCallers(callers);
    }

    private static Trace open(int seconds, DoubleUnaryOperator rate, DoubleUnaryOperator meanService) {
        SplittableRandom random = new SplittableRandom(2);
        Trace.Builder trace = new Trace.Builder();
        for (double at = 0; at < seconds; at += random.nextExponential() / rate.applyAsDouble(at)) {
            trace.add(at, meanService.applyAsDouble(at) * random.nextExponential());
        }
        return trace.build();
    }

    @Test
    void requestsWaitForTheBackendInTheirSlots() {
        Backend.Places places = new Backend(2, 10).places();

        assertThat(List.of(places.serve(0, 1), places.serve(0, 3), places.serve(0, 1), places.serve(0.5, 20)))
                .containsExactly(1.0, 3.0, 2.0, 22.0);
        assertThat(List.of(places.serve(9, 20), places.serve(9, 1), places.serve(10, 1)))
                .containsExactly(29.0, 11.0, 11.0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {ADAPTIVE, "target-ongoing-requests = 2", "policy = panic-window", "policy = target-tracking"})
    void namesTheBottleneckWithEveryPolicyAndStopsAtItOnlyIfAsked(String policy) {
        Trace trace = callers(100, 12_000);

        Run plain = new Run(policy, trace, DATABASE);
        Run stopping = new Run(policy + STOP, trace, DATABASE);

        assertThat(plain.diagnosisChanges)
                .singleElement()
                .satisfies(at -> assertThat(at).isLessThan(90));
        assertThat(plain.targets(200, 550)).containsOnly(20);
        assertThat(stopping.targets(200, 550)).containsOnly(2, 3);
        assertThat(plain.endedAt / stopping.endedAt).isGreaterThan(0.99);
        assertThat(stopping.reasons)
                .anyMatch(reason -> reason.contains("more replicas did not raise the throughput (stop-at-bottleneck)"));
    }

    @Test
    void namesOpenLoadAboveTheCapacity() {
        Run run = new Run(ADAPTIVE, open(200, at -> at < 60 ? 10 : 30, at -> MEAN), DATABASE);

        assertThat(run.diagnosisChanges.get(0)).isBetween(60.0, 150.0);
    }

    @Test
    void stopsWorkersThatHaveABacklog() {
        Trace backlog = callers(Integer.MAX_VALUE, 12_000);

        Run run = new Run("backlog.drain-within = 1m" + STOP, backlog, DATABASE);

        assertThat(run.targets(250, 500)).containsOnly(2, 3);
        assertThat(run.endedAt).isLessThan(1.02 * 12_000 / 20);
    }

    @Test
    void keepsTheReplicasThatALargeBackendNeeds() {
        Trace trace = callers(100, 100_000);

        Run run = new Run(ADAPTIVE + STOP, trace, Backend.of(40));

        assertThat(run.targets(150, 450))
                .allSatisfy(target -> assertThat(target).isBetween(8, 13));
        assertThat(new Run(ADAPTIVE, trace, Backend.of(40)).endedAt / run.endedAt)
                .isGreaterThan(0.97);
    }

    @Test
    void neverGoesBelowMinReplicas() {
        Run run = new Run(ADAPTIVE + STOP + ", min-replicas = 6", callers(100, 8_000), DATABASE);

        assertThat(run.targets(150, 350))
                .allSatisfy(target -> assertThat(target).isBetween(6, 9));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 30})
    void replicasFollowWhenTheLimitIsLifted(int coldStartSeconds) {
        Run run = new Run(ADAPTIVE + STOP, callers(100, 120_000), new Backend(4, 300), coldStartSeconds);

        assertThat(run.targets(250, 300)).isSubsetOf(2, 3);
        // Callers in a loop hide their rate, and a queue adds only half of the load with each start.
        int grown = 420 + 2 * coldStartSeconds;
        assertThat(run.targets(grown, grown + 1)).containsOnly(20);
        assertThat(run.diagnosisChanges).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {ADAPTIVE, ADAPTIVE + STOP})
    void theDiagnosisEndsWithTheLoad(String autoscaling) {
        Run run = new Run(autoscaling, callers(100, 4_000).lasting(400), DATABASE);

        assertThat(run.diagnosisChanges).hasSize(2);
        assertThat(run.diagnosisChanges.get(1)).isBetween(195.0, 300.0);
    }

    static Stream<Named<Trace>> healthyLoads() {
        return Stream.of(
                Named.of("steady", open(400, at -> 40, at -> MEAN)),
                Named.of("waves", open(600, at -> 60 + 50 * Math.sin(at / 40), at -> 0.4)),
                Named.of("a tenfold step", open(400, at -> at < 150 ? 8 : 80, at -> 0.5)),
                Named.of("bursts", open(600, at -> at % 100 < 15 ? 100 : 1, at -> 0.5)),
                Named.of("five times heavier at once", open(500, at -> 40, at -> at < 200 ? 0.3 : 1.5)),
                Named.of("five times heavier slowly", open(600, at -> 40, at -> 0.3 + at / 500)),
                Named.of("slow while it warms up", open(400, at -> 40, at -> at < 30 ? 1 : MEAN)),
                Named.of("few long requests", open(3_000, at -> at < 1_000 ? 0.1 : 0.5, at -> 30)));
    }

    @ParameterizedTest
    @MethodSource("healthyLoads")
    void healthyLoadsGetNoDiagnosisAndNoOtherReplicas(Trace trace) {
        for (String policy : List.of(ADAPTIVE, "target-ongoing-requests = 2")) {
            Run plain = new Run(policy, trace, Backend.UNLIMITED);
            Run stopping = new Run(policy + STOP, trace, Backend.UNLIMITED);

            assertThat(plain.diagnosisChanges).as(policy).isEmpty();
            assertThat(stopping.diagnosisChanges).as(policy).isEmpty();
            assertThat(stopping.outcome.replicaSeconds()).as(policy).isEqualTo(plain.outcome.replicaSeconds());
        }
    }

    /** Callers that were there from the start leave nothing to compare with, so there is one experiment. */
    @Test
    void aFalseSuspicionCostsSecondsOnce() {
        Trace trace = callers(100, 150_000);

        Run plain = new Run(ADAPTIVE, trace, Backend.UNLIMITED);
        Run stopping = new Run(ADAPTIVE + STOP, trace, Backend.UNLIMITED);

        assertThat(stopping.diagnosisChanges).isEmpty();
        assertThat(stopping.reasons)
                .filteredOn(reason -> reason.contains("testing whether fewer"))
                .hasSize(1);
        assertThat(stopping.endedAt - plain.endedAt).isLessThan(10);
    }
}

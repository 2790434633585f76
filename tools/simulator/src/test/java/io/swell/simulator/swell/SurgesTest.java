package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.hosts.ActorUse;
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
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A router's blocking actors under sudden load, with the README's goal and at most 100 actors. Times are in seconds. */
final class SurgesTest {

    private static final Duration GOAL = Duration.ofMillis(500);
    private static final String POOL = "swell.node-pools.general { resources.cpu = 2, min-nodes = 1, max-nodes = 20 }";

    private final Trace.Builder messages = new Trace.Builder();
    private final SplittableRandom random = new SplittableRandom(3);
    private final List<String> reasons = new ArrayList<>();
    private Duration start = Duration.ofMillis(10);
    private UnaryOperator<Conditions> change = UnaryOperator.identity();

    private void batch(double at, int size, double seconds) {
        for (int i = 0; i < size; i++) {
            messages.add(at, seconds);
        }
    }

    private void flow(double from, double to, double rate, DoubleUnaryOperator secondsAt) {
        for (double at = from; at < to; at += random.nextExponential() / rate) {
            messages.add(at, secondsAt.applyAsDouble(at));
        }
    }

    private static Trace ofActors(Trace.Builder arrivals) {
        return arrivals.build().servedBy(new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.1, true, 1));
    }

    private static SwellSettings settings(String more) {
        return SwellSettings.fromConfig(ConfigFactory.parseString(
                        "swell.deployment-defaults.autoscaling { max-replicas = 100, slo.wait = 500ms }\n"
                                + "swell.deployments.jobs.autoscaling {}\n" + more)
                .withFallback(ConfigFactory.defaultReference()));
    }

    private Conditions conditions(DeploymentConfig config, SwellSettings settings, Trace trace) {
        return change.apply(Conditions.of(config, settings, trace, start, GOAL).withWarmReplicas(1));
    }

    private Outcome play(String more) {
        SwellSettings settings = settings(more);
        DeploymentConfig jobs = settings.deployments().get(0);
        Trace trace = ofActors(messages);
        Witness witness = new Witness() {
            @Override
            public void decided(double now, int from, int to, Supplier<String> why) {
                reasons.add(why.get());
            }
        };
        return new SwellPolicy("swell", jobs, settings.controller(), settings.metricsPusher(), 0.3)
                .play(trace, conditions(jobs, settings, trace), witness);
    }

    private ClusterOutcome playOnNodes(String more, Trace... traces) {
        SwellSettings settings = settings(more);
        List<ClusterSimulation.Load> loads = new ArrayList<>();
        for (int i = 0; i < traces.length; i++) {
            DeploymentConfig config = settings.deployments().get(i);
            loads.add(new ClusterSimulation.Load(config, traces[i], conditions(config, settings, traces[i])));
        }
        return ClusterSimulation.run(settings, loads, 0.3, share -> {});
    }

    private static int targetAt(Outcome outcome, double at) {
        return outcome.events().stream()
                .filter(change -> change.at() <= at)
                .map(TargetChange::to)
                .reduce(1, (earlier, later) -> later);
    }

    @ParameterizedTest
    @CsvSource({"1000, 0.5, 4.5", "1000, 0.2, 1.8", "100, 10, 0", "8, 10, 0"})
    void aBatchTakesHardlyLongerThanInAFixedPool(int size, double seconds, double waitInPool) {
        batch(5, size, seconds);

        assertThat(play("").waitMax()).isLessThan(1.1 * waitInPool + 0.5);
    }

    @Test
    void theReasonNamesTheWaitingMessages() {
        flow(0, 20, 1, at -> 0.2);
        batch(25, 341, 0.2);

        play("");

        assertThat(reasons).anyMatch(it -> it.contains(": 340 messages wait, of 200 ms each"));
    }

    @Test
    void noMessageIsLateAfterATenfoldStep() {
        flow(0, 30, 10, at -> 0.1);
        flow(30, 60, 100, at -> 0.1);

        assertThat(play("").violationRate()).isZero();
    }

    @Test
    void messagesDoNotWaitBehindRareLongOnes() {
        flow(0, 300, 16, at -> random.nextInt(50) == 0 ? 5 : 0.02);

        assertThat(play("").violationRate()).isLessThan(0.01);
    }

    @ParameterizedTest
    @CsvSource({"1, 0.2", "20, 0.2", "100, 0.1"})
    void aSteadyLoadIsOnTimeAndStopsNoActor(double rate, double seconds) {
        flow(0, 600, rate, at -> seconds);

        Outcome outcome = play("");

        assertThat(outcome.events()).allMatch(change -> change.to() > change.from());
        assertThat(outcome.violationRate()).isLessThan(0.002);
    }

    @ParameterizedTest
    @CsvSource({
        "'', 100, 100",
        "keep-after-peak = 30s, 1, 1",
        "keep-after-peak = 3m, 100, 1",
        "min-replicas = 0, 100, 100",
        "'min-replicas = 0, keep-after-peak = 30s', 1, 1"
    })
    void theActorsOfABatchStayUnlessTheUserLetsThemGo(String key, int afterTwoMinutes, int inTheEnd) {
        batch(5, 1000, 0.5);
        flow(10, 300, 0.1, at -> 0.01);

        Outcome outcome = play("swell.deployments.jobs.autoscaling { " + key + " }");

        assertThat(targetAt(outcome, 30)).isEqualTo(100);
        assertThat(targetAt(outcome, 120)).isEqualTo(afterTwoMinutes);
        assertThat(targetAt(outcome, 280)).isEqualTo(inTheEnd);
    }

    @Test
    void growthStopsAtAFullDatabase() {
        change = it -> it.withBackend(Backend.of(4));
        flow(0, 20, 5, at -> 0.1);
        flow(20, 80, 50, at -> 0.1);

        assertThat(play("").peakReplicas()).isBetween(4, 40);
        assertThat(reasons).anyMatch(it -> it.contains("the throughput does not justify more actors"));
    }

    @Test
    void messagesThatHaveBecomeLongStillGetTheirActors() {
        flow(0, 120, 20, at -> at < 20 ? 0.1 : 2.5);

        Outcome outcome = play("");

        assertThat(targetAt(outcome, 35)).isGreaterThan(50);
        assertThat(outcome.waitMax()).isLessThan(5);
    }

    @Test
    void actorsThatStartSlowlyAreKeptAheadOfTheLoad() {
        start = Duration.ofSeconds(5);
        flow(0, 100, 40, at -> 0.2);
        flow(100, 200, 1, at -> 0.2);

        assertThat(targetAt(play(""), 190)).isGreaterThan(8);
    }

    @Test
    void actorsThatWaitBuyNoNodeEvenInAStall() {
        flow(0, 200, 100, at -> at > 60 && at < 75 ? 75.1 - at : 0.1);

        ClusterOutcome outcome = playOnNodes(POOL, ofActors(messages));

        assertThat(outcome.deployments().get(0).peakReplicas()).isGreaterThan(10);
        assertThat(outcome.launched()).isZero();
    }

    @Test
    void actorsThatComputeBuyNodesAndStopAtTheirProcessors() {
        flow(0, 600, 60, at -> 0.1);

        ClusterOutcome outcome = playOnNodes(POOL, ofActors(messages).computing(0.1));

        assertThat(outcome.launched()).isBetween(3, 9);
        assertThat(outcome.deployments().get(0).peakReplicas()).isLessThan(25);
    }

    @Test
    void actorsThatReserveCpuInWritingBuyNodes() {
        flow(0, 400, 40, at -> 0.1);

        assertThat(playOnNodes(
                                POOL + "\nswell.deployments.jobs.autoscaling.share-when-quiet = false",
                                ofActors(messages))
                        .launched())
                .isGreaterThan(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSecondActorKeepsNoNode(boolean shares) {
        flow(0, 300, 60, at -> 0.1);
        flow(300, 3_000, 0.2, at -> 0.1);

        ClusterOutcome outcome = playOnNodes(
                POOL
                        + "\nswell.deployments.jobs { resources.cpu = 1.5, autoscaling.share-when-quiet = " + shares
                        + " }",
                ofActors(messages).computing(0.1));

        assertThat(outcome.launched()).isPositive();
        assertThat(outcome.nodes().get(outcome.nodes().size() - 1)).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"resources.memory = 100MiB", "autoscaling.share-when-quiet = false", ""})
    void idleActorsKeepNoNodeAndBuyNone(String size) {
        flow(0, 300, 60, at -> 0.1);
        flow(300, 3_000, 0.2, at -> 0.1);
        ClusterOutcome outcome = playOnNodes(
                POOL + "\nswell.node-pools.general.resources.memory = 512MiB\nswell.deployments.jobs { " + size + " }",
                ofActors(messages).computing(0.1));

        assertThat(outcome.launched()).isBetween(3, 9);
        assertThat(outcome.nodes().get(outcome.nodes().size() - 1)).isOne();
    }

    @Test
    void theActorsOfABatchMakeRoomForANeighbour() {
        batch(40, 200, 0.5);
        Trace.Builder later = new Trace.Builder();
        for (int i = 0; i < 20; i++) {
            later.add(50, 1);
        }

        ClusterOutcome outcome = playOnNodes("""
                swell.node-pools.general { resources { cpu = 2, memory = 512MiB }, min-nodes = 1, max-nodes = 1 }
                swell.deployment-defaults.resources.memory = 16MiB
                swell.deployments.neighbour.autoscaling {}
                """, ofActors(messages), ofActors(later));

        assertThat(outcome.deployments().get(0).peakReplicas()).isGreaterThan(25);
        assertThat(outcome.deployments().get(1).waitMax()).isLessThan(4);
    }
}

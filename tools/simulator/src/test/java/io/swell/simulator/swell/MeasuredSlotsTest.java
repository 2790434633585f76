package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.Backend;
import io.swell.simulator.Conditions;
import io.swell.simulator.Heap;
import io.swell.simulator.Outcome;
import io.swell.simulator.Trace;
import io.swell.simulator.Witness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code max-ongoing-requests = auto} and CPU use as load, with the controller's own code in virtual time. Nodes have 4 CPUs. */
class MeasuredSlotsTest {

    private static final Backend LOCK = new Backend(1, Double.POSITIVE_INFINITY, Backend.Scope.REPLICA);

    private static SwellSettings settings(String slots, int maxReplicas) {
        return SwellSettings.fromConfig(ConfigFactory.parseString("""
                swell.node-pools.all { resources.cpu = 4, min-nodes = 1, max-nodes = 100, start-time = 60s }
                swell.deployments.it { max-ongoing-requests = %s, autoscaling { max-replicas = %d, slo.wait = 500ms } }
                """.formatted(slots, maxReplicas))
                .withFallback(ConfigFactory.defaultReference()));
    }

    private static Conditions conditions(SwellSettings settings, Trace trace, Backend backend) {
        DeploymentConfig config = settings.deployments().get(0);
        return new Conditions(
                        Conditions.slots(config, trace),
                        Duration.ofSeconds(2),
                        Duration.ofMillis(500),
                        1,
                        config.autoscaling().maxReplicas(),
                        1)
                .withBackend(backend);
    }

    private record OnNodes(int mostNodes, Outcome calls) {}

    private static OnNodes onNodes(String slots, Trace trace, Backend backend) {
        SwellSettings settings = settings(slots, 400);
        ClusterSimulation.Load load =
                new ClusterSimulation.Load(settings.deployments().get(0), trace, conditions(settings, trace, backend));
        ClusterOutcome outcome = ClusterSimulation.run(settings, List.of(load), 0.3, share -> {});
        return new OnNodes(
                Objects.requireNonNull(outcome.pools().get("all")).peakNodes(),
                outcome.deployments().get(0));
    }

    /** The slots of an only replica, by the second. */
    private static List<Integer> slots(String setting, Trace trace, Backend backend) {
        return slots(setting, trace, backend, Heap.UNKNOWN);
    }

    private static List<Integer> slots(String setting, Trace trace, Backend backend, Heap heap) {
        SwellSettings settings = settings(setting, 1);
        List<Integer> slots = new ArrayList<>(List.of(5));
        Witness witness = new Witness() {
            @Override
            public void resized(double now, int each) {
                ended(now, new double[0]);
                slots.add(each);
            }

            @Override
            public void ended(double now, double[] waits) {
                while (slots.size() < now) {
                    slots.add(slots.get(slots.size() - 1));
                }
            }
        };
        new SwellPolicy("it", settings.deployments().get(0), settings.controller(), settings.metricsPusher(), 0.3)
                .play(trace, conditions(settings, trace, backend).withHeap(heap), witness);
        return slots;
    }

    private static Trace open(int seconds, DoubleUnaryOperator rate, double cpu, DoubleUnaryOperator wait) {
        SplittableRandom random = new SplittableRandom(2);
        Trace.Builder trace = new Trace.Builder();
        for (double at = 3; at < seconds; at += random.nextExponential() / rate.applyAsDouble(at)) {
            trace.add(at, cpu + wait.applyAsDouble(at) * (0.5 + 0.5 * random.nextExponential()));
        }
        return trace.build().computing(request -> cpu);
    }

    private static Trace callers(int callers, int calls, double cpu, double wait) {
        return open(4, at -> calls, cpu, at -> wait).fromCallers(callers);
    }

    @Test
    void waitingCodeGetsHundredsOfSlotsWithinSeconds() {
        assertThat(slots("auto", callers(300, 30_000, 0.001, 0.3), Backend.UNLIMITED)
                        .subList(20, 40))
                .containsOnly(200);
    }

    @ParameterizedTest
    @CsvSource({"0.57, 0, 200, 200", "0.9, 0, 200, 200", "0.2, 0.01, 45, 60", "0.6, 0.01, 15, 20"})
    void onlyWhatCallsAddToTheHeapLimitsThem(double taken, double perCall, int least, int most) {
        Trace trace = callers(300, 30_000, 0.001, 0.3);

        assertThat(slots("auto", trace, Backend.UNLIMITED, new Heap(taken, perCall))
                        .subList(20, 40))
                .allMatch(each -> each >= least && each <= most);
    }

    @Test
    void theUsersBoundHolds() {
        assertThat(slots("auto, max-auto-requests = 32", callers(300, 5_000, 0.001, 0.3), Backend.UNLIMITED))
                .allMatch(each -> each <= 32)
                .endsWith(32);
    }

    @Test
    void computingCodeGetsOneSlotEvenIfItIsOverloadedFromTheStart() {
        assertThat(slots("auto", callers(50, 500, 0.15, 0), Backend.UNLIMITED).subList(8, 60))
                .containsOnly(1);
    }

    @Test
    void longCallsGetSlotsAsTheyEnd() {
        List<Integer> slots = slots("auto", callers(150, 1_500, 0.01, 30), Backend.UNLIMITED);

        assertThat(slots.subList(0, 15)).as("silence may be a stall").containsOnly(5);
        assertThat(slots.get(240)).isGreaterThanOrEqualTo(150);
    }

    @ParameterizedTest
    @CsvSource({"3000, 0.0002, 0.04", "300, 0.001, 0.25", "40, 0.005, 2", "6, 0.01, 15"})
    void aQueueThatSlotsClearOrdersNoNode(double rate, double cpu, double wait) {
        Trace trace = open(90, at -> rate, cpu, at -> wait);

        assertThat(onNodes("auto", trace, Backend.UNLIMITED).mostNodes()).isOne();
        assertThat(onNodes("5, autoscaling.share-when-quiet = false", trace, Backend.UNLIMITED)
                        .mostNodes())
                .isGreaterThan(4);
    }

    @Test
    void slowFirstCallsOrderNoNode() {
        Trace trace = open(120, at -> at < 60 ? 60 : 200, 0.001, at -> at < 5 ? 0.4 : 0.1);

        assertThat(onNodes("auto", trace, Backend.UNLIMITED).mostNodes()).isOne();
    }

    @Test
    void aDependencyThatGetsSlowerBuysNoFleet() {
        OnNodes run = onNodes("auto", open(600, at -> 100, 0.003, at -> at < 200 ? 0.15 : 1.5), Backend.UNLIMITED);

        assertThat(run.mostNodes()).isOne();
        assertThat(run.calls().violationRate()).isLessThan(0.04);
    }

    @Test
    void replicasThatUseAllTheirCpuGetMoreThoughSlotsAreFree() {
        Trace trace = open(200, at -> 25, 0.1, at -> 0);

        assertThat(onNodes("500", trace, Backend.UNLIMITED).calls().peakReplicas())
                .isBetween(3, 8);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 20, 50})
    void slotsSettleJustAboveAConnectionPool(int connections) {
        List<Integer> slots = slots("auto", callers(300, 2_000 * connections, 0.0005, 0.1), Backend.of(connections));

        assertThat(slots.subList(40, 190))
                .filteredOn(each -> each >= connections && each <= 2 * connections)
                .hasSizeGreaterThan(130);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "auto"})
    void replicasGetFurtherNodesForTheirConnectionPools(String slots) {
        Backend pool = new Backend(10, Double.POSITIVE_INFINITY, Backend.Scope.NODE);
        Trace rising = open(7_200, at -> Math.min(25, 3 + at / 100), 0.002, at -> 1);
        OnNodes exact = onNodes(slots + ", autoscaling.share-when-quiet = false", rising, pool);
        OnNodes sharing = onNodes(slots, rising, pool);

        assertThat(sharing.calls().violationRate()).isLessThan(exact.calls().violationRate() + 0.02);
        assertThat(sharing.mostNodes()).isBetween(3, exact.mostNodes() + 2);
    }

    @Test
    void replicasWithAConnectionPoolAreNotRemovedAgainAndAgain() {
        Backend pool = new Backend(10, Double.POSITIVE_INFINITY, Backend.Scope.REPLICA);

        OnNodes run = onNodes("auto", open(30_000, at -> 25, 0.002, at -> 1), pool);

        assertThat(run.calls().violationRate()).isLessThan(0.01);
    }

    /** The goal is below 1 %. Waits in an unrecognised pool are not counted while slots are free, so the first seconds decide. */
    @ParameterizedTest
    @CsvSource({"7, 0.0009", "9, 0.0167"})
    void knownFaultAPoolThatIsOnlyNearlyFullMayMissTheGoal(double rate, double late) {
        Backend pool = new Backend(10, Double.POSITIVE_INFINITY, Backend.Scope.REPLICA);

        OnNodes run = onNodes("auto", open(7_200, at -> rate, 0.002, at -> 1), pool);

        assertThat(run.calls().violationRate()).isCloseTo(late, within(0.001));
    }

    @Test
    void hiccupsOfADependencyLeaveTheSlotsOfAConnectionPool() {
        Trace trace = open(3_000, at -> at < 120 ? 110 : 30, 0.001, at -> at % 400 > 385 ? 0.6 : 0.2);

        assertThat(slots("auto", trace, Backend.of(20)).subList(300, 2_900))
                .filteredOn(each -> each < 20)
                .as("seconds of trials")
                .hasSizeLessThan(60);
    }

    @Test
    void slotsReturnWhenTheContentionHasEnded() {
        List<Integer> slots = slots("auto", callers(300, 150_000, 0.0005, 0.2), new Backend(10, 60));

        assertThat(slots.get(59)).isLessThan(30);
        assertThat(slots.get(150)).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"100, 0.08, 200000", "30, 0.02, 200000", "40, 1, 10000", "20, 3, 4000", "12, 1, 4000", "20, 0.3, 4000"})
    void aLockThatIsSaturatedFromTheFirstSecondIsServedAsWithTheDefault(int callers, double hold, int calls) {
        Trace trace = callers(callers, calls, 0.002, hold).lasting(600);
        Outcome auto = onNodes("auto", trace, LOCK).calls();
        Outcome five = onNodes("5", trace, LOCK).calls();

        assertThat(auto.violationRate()).isLessThan(1.1 * five.violationRate() + 0.005);
        assertThat(auto.waitP50()).as("unless it is within slo.wait").isLessThan(Math.max(0.5, five.waitP50() + hold));
    }

    @Test
    void callersInALoopKeepTheirSlotsWhenReplicasAreRemoved() {
        Outcome calls = onNodes("auto", callers(40, 20_000, 0.001, 1), Backend.UNLIMITED)
                .calls();

        assertThat(calls.peakReplicas()).isGreaterThan(2);
        assertThat(calls.replicaSeconds()).as("in 500 s").isLessThan(1_200);
    }

    @Test
    void callsThatWaitForACpuInTheirSlotsGetAReserve() {
        Trace waves = open(30_000, at -> 12 - 11 * Math.cos(at / 600), 0.6, at -> 0.6);

        assertThat(onNodes("auto", waves, Backend.UNLIMITED).calls().violationRate())
                .isLessThan(0.01);
    }

    static Stream<Named<Trace>> healthyLoads() {
        return Stream.of(
                Named.of("steady", open(400, at -> 80, 0.001, at -> 0.2)),
                Named.of("waves", open(600, at -> 60 + 50 * Math.sin(at / 40), 0.001, at -> 0.4)),
                Named.of("a tenfold step", open(400, at -> at < 150 ? 8 : 80, 0.001, at -> 0.5)),
                Named.of("bursts", open(600, at -> at % 100 < 15 ? 100 : 1, 0.001, at -> 0.5)),
                Named.of("hiccups", open(600, at -> 60, 0.001, at -> at % 100 > 88 ? 1 : 0.2)),
                Named.of("slow while it warms up", open(400, at -> 40, 0.001, at -> at < 30 ? 1 : 0.2)),
                Named.of("callers in a loop", callers(60, 50_000, 0.001, 0.3)),
                Named.of("few long calls", open(3_000, at -> at < 1_000 ? 0.1 : 0.5, 0.001, at -> 30)));
    }

    @ParameterizedTest
    @MethodSource("healthyLoads")
    void healthyLoadsNeverLoseASlot(Trace trace) {
        assertThat(slots("auto", trace, Backend.UNLIMITED)).isSorted();
    }

    @Test
    void withoutCpuTimesAutoIsSimulatedAsTheDefault() {
        Trace trace = Trace.of(
                IntStream.range(0, 3_000).mapToDouble(i -> i / 30.0).toArray(),
                IntStream.range(0, 3_000).mapToDouble(i -> 0.5).toArray());

        assertThat(onNodes("auto", trace, Backend.UNLIMITED)).isEqualTo(onNodes("5", trace, Backend.UNLIMITED));
    }

    @Test
    void requestsShareTheCoresOfTheirNode() {
        Trace eight =
                Trace.of(new double[8], new double[] {1, 1, 1, 1, 1, 1, 1, 1}).computing(1);

        assertThat(onNodes("8", eight, Backend.UNLIMITED).calls().waitP50())
                .as("Swell itself uses 0.04 CPUs")
                .isCloseTo(8 / 3.96 - 1, within(1e-6));
    }
}

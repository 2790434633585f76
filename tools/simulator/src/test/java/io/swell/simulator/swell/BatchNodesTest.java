package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.simulator.Backend;
import io.swell.simulator.Conditions;
import io.swell.simulator.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node of one CPU, and a pool of up to three more that start in 20 s and are kept empty for 40 s. */
class BatchNodesTest {

    private static final double START = 20;
    private static final double KEEP_EMPTY = 40;

    private record Job(double at, double cpu, double waits) {}

    private final List<Job> jobs = new ArrayList<>();
    private final Map<Long, String> reasons = new TreeMap<>();
    private String goal = "500ms";
    private int minReplicas = 1;
    private Duration replicaStart = Duration.ofMillis(100);
    private Backend database = Backend.UNLIMITED;

    private void batch(double at, int count, double cpu, double waits) {
        jobs.addAll(Collections.nCopies(count, new Job(at, cpu, waits)));
    }

    private void steady(double from, double to, double perSecond, double cpu) {
        for (double at = from; at < to; at += 1 / perSecond) {
            jobs.add(new Job(at, cpu, 0));
        }
    }

    private PoolSimulation.Result play(boolean hasActors) {
        SwellSettings settings = SwellSettings.fromConfig(ConfigFactory.parseString("""
                        swell.deployments.jobs.autoscaling { slo.wait = %s, min-replicas = %d }
                        swell.node-pools.pool { resources.cpu = 1, max-nodes = 3, start-time = 20s }
                        swell.handle.request-timeout = 30m
                        """.formatted(goal, minReplicas))
                .withFallback(ConfigFactory.defaultReference()));
        jobs.sort(Comparator.comparingDouble(Job::at));
        Trace.Builder builder = new Trace.Builder();
        jobs.forEach(job -> builder.add(job.at(), job.cpu() + job.waits()));
        Trace trace = builder.build()
                .computing(job -> jobs.get(job).cpu())
                .lasting(400)
                .servedBy(hasActors ? new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0, true, 1) : ActorUse.NONE);
        DeploymentConfig deployment = settings.deployments().get(0);
        Conditions conditions = Conditions.of(deployment, settings, trace, replicaStart, Duration.ofMillis(500))
                .withWarmReplicas(1)
                .withBackend(database);
        return new PoolSimulation(
                        settings,
                        new ClusterSimulation.Load(deployment, trace, conditions, false),
                        1,
                        Duration.ofSeconds((long) START))
                .run(moment -> reasons.put(moment.second(), moment.status().reason()));
    }

    private static double end(PoolSimulation.Result result) {
        return Collections.max(result.ends());
    }

    @ParameterizedTest
    @CsvSource({"0, true", "40, true", "0, false", "40, false"})
    void aLargeBatchGetsAllNodesAtOnceAndGivesThemBackAfterKeepEmpty(double at, boolean hasActors) {
        steady(0, at, 0.2, 0.3);
        batch(at, 600, 0.3, 0);

        PoolSimulation.Result result = play(hasActors);

        assertThat(end(result) - at).isLessThan(80);
        assertThat(result.nodes()).hasSize(3).allSatisfy(node -> {
            assertThat(node.ordered() - at).isLessThan(8);
            assertThat(node.ended() - end(result)).isBetween(KEEP_EMPTY - 5, KEEP_EMPTY + 15);
        });
    }

    /** The target then stays as it is. */
    @ParameterizedTest
    @ValueSource(ints = {200, 201, 202, 203, 204})
    void aBatchThatFindsEnoughIdleActorsGetsItsNodesAsSoon(int at) {
        minReplicas = 10;
        steady(0, at, 0.2, 0.3);
        batch(at, 600, 0.3, 0);

        assertThat(play(true).nodes())
                .filteredOn(node -> node.ordered() >= at)
                .isNotEmpty()
                .allSatisfy(node -> assertThat(node.ordered() - at).isLessThan(2.5));
    }

    /** In a cold JVM with a small CPU limit, any actor takes longer to start than a message may wait. */
    @Test
    void actorsThatStartSlowlyGetTheirNodesToo() {
        replicaStart = Duration.ofMillis(900);
        batch(0, 600, 0.3, 0);

        PoolSimulation.Result result = play(true);

        assertThat(result.nodes()).hasSize(3).allMatch(node -> node.ordered() < 10);
        assertThat(end(result)).isLessThan(85);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void workThatIsDoneBeforeANodeCouldStartOrdersNone(boolean hasActors) {
        steady(0, 40, 0.2, 0.3);
        batch(40, 50, 0.3, 0);

        assertThat(play(hasActors).nodes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10m, 0, true", "10m, 0, false", "150s, 1, true"})
    void aLongGoalGetsOnlyTheNodesThatItNeeds(String wait, int nodes, boolean hasActors) {
        goal = wait;
        batch(40, 600, 0.3, 0);

        assertThat(play(hasActors).nodes()).hasSize(nodes);
    }

    @Test
    void aSecondBatchIsNoWave() {
        batch(40, 400, 0.3, 0);
        batch(200, 400, 0.3, 0);

        PoolSimulation.Result result = play(true);

        assertThat(result.nodes()).hasSize(6).allMatch(node -> node.ended() < end(result) + KEEP_EMPTY + 15);
    }

    @Test
    void aBatchOnASteadyLoadLeavesOnlyTheNodesOfThatLoad() {
        steady(0, 400, 1, 0.2);
        batch(60, 600, 0.3, 0);

        assertThat(play(true).nodes()).hasSize(3).allMatch(node -> node.ended() < 220);
    }

    @Test
    void longJobsGetANodeEachBeforeOneHasEnded() {
        batch(40, 4, 100, 0);

        PoolSimulation.Result result = play(true);

        assertThat(result.nodes()).hasSize(3).allMatch(node -> node.ordered() < 60);
        assertThat(end(result) - 40).isLessThan(20 + START + 100 / PoolSimulation.usableCpu(1));
    }

    @Test
    void aFullDatabaseOrdersNoNodeHoweverMuchCpuTimeWaits() {
        database = Backend.of(4);
        batch(40, 5_000, 0.02, 0.2);

        assertThat(play(true).nodes()).isEmpty();
    }

    @Test
    void aBatchThatBeginsLikeAnEarlierSmallOneIsNoRepetition() {
        steady(0, 400, 1, 0.2);
        batch(50, 12, 0.3, 0);
        batch(60.25, 12, 0.3, 0);
        batch(60.9, 600, 0.3, 0);

        assertThat(play(true).nodes()).hasSize(3).allMatch(node -> node.ended() < 220);
    }

    @Test
    void clumpsThatAreUsualCountAsALastingLoad() {
        for (int at = 0; at < 390; at += 4) {
            batch(at, 20, 0.3, 0);
        }

        assertThat(play(true).nodes()).isNotEmpty().allMatch(node -> node.ended() > 390);
    }

    @Test
    void aStepKeepsItsNodesAsAPeak() {
        steady(0, 60, 2.5, 0.2);
        steady(60, 200, 12, 0.2);

        assertThat(play(true).nodes()).hasSize(3).anyMatch(node -> node.ended() > 200 + 2 * KEEP_EMPTY);
    }

    @Test
    void theStatusNamesTheWaitingWorkAndThenNoNeed() {
        batch(40, 600, 0.3, 0);

        double end = end(play(true));

        assertThat(reasons.get(50L))
                .containsPattern(
                        "5\\d\\d messages wait, 1[5-9]\\d s of CPU time; with 3 more nodes they are done in about [5-7]\\d s");
        assertThat(reasons.values()).noneMatch(reason -> reason.matches(".*(\\d\\d\\.\\d busy|withTimeout).*"));
        assertThat(reasons.get((long) end + 10)).doesNotContain("needs", "after a peak");
    }
}

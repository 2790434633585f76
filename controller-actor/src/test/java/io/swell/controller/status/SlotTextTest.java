package io.swell.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.decision.WorkerTraits;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.slots.ActorCounts;
import io.swell.controller.load.slots.ActorStates;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.load.slots.SlotConfig;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Totals;
import io.swell.controller.status.diagnosis.Seen;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlotTextTest {

    private WorkerTraits worker = WorkerTraits.NONE;
    private ActorUse actor = ActorUse.NONE;
    private final Seen seen = new Seen();
    private ThroughputWindow recent = ThroughputWindow.EMPTY;

    /** After 20 s with 100 calls a second. Times are in milliseconds. */
    private SlotText text(String keys, int cpu, int cpuWait, int wait, int queued) {
        return text(keys, cpu, cpuWait, wait, queued, 200);
    }

    /** @param hostSlots the slots that the replica's host reports */
    private SlotText text(String keys, int cpu, int cpuWait, int wait, int queued, int hostSlots) {
        DeploymentConfig config = SwellSettings.fromConfig(
                        ConfigFactory.parseString("swell.deployments.it { " + keys + " }")
                                .withFallback(ConfigFactory.defaultReference()))
                .deployments()
                .get(0);
        LoadAccount account = new LoadAccount(SlotConfig.of(config));
        double calls = (cpu + cpuWait + wait) / 10.0;
        Totals start = new Totals(0, 0, 0, 0, 0, 0, queued, (int) calls, 1);
        Totals end = new Totals(
                20_000_000, 2_000, 2_000, 0, queued * 20_000_000L, (long) (calls * 20e6), queued, (int) calls, 1);
        var share = new HostUse.Share(config.id(), 1, cpu / 10.0, false, 0, calls, cpuWait / 10.0, hostSlots)
                .withActor(actor);
        account.take(CallUse.of(List.of(new HostUse(4, 1, false, 0, 0, List.of(share))))
                .getOrDefault(config.id(), CallUse.NONE));
        account.take(new ActorStates(actor.hasWindow(), 0, 0, false, ActorCounts.NONE), 1);
        account.watch(start, 0, null);
        account.watch(end, 0, null);
        recent = ThroughputWindow.between(start, end, false);
        seen.config = config;
        return new SlotText(seen.symptoms(), account, worker);
    }

    @Test
    void explainsMeasuredSlots() {
        assertThat(text("max-ongoing-requests = auto", 2, 0, 100, 0).reason())
                .isEqualTo("a call computes for 2 ms and waits for 100 ms, so a replica takes 200 (max-auto-requests)");
        assertThat(text("max-ongoing-requests = auto", 80, 0, 0, 0).reason()).endsWith("so a replica takes 1");
    }

    @Test
    void namesThePresentSlotsWhileTheyAreBelowTheLimit() {
        assertThat(text("max-ongoing-requests = auto", 1, 0, 49, 0, 10).reason())
                .matches(".* so a replica takes up to 200 \\(max-auto-requests\\); it has \\d\\d? slots now");
    }

    @Test
    void explainsTheSlotOfAnActorAndAdvisesNoFurtherOnes() {
        actor = new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.2, true, 1);
        assertThat(text("max-ongoing-requests = auto", 1, 0, 200, 0).reason())
                .matches("its actor takes one call at a time: .* each, .* of it CPU");

        actor = new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.2, false, 1);
        assertThat(text("max-ongoing-requests = 1, autoscaling.slo.wait = 1s", 1, 0, 200, 50)
                        .advice(recent, 20, 20, 4, 20))
                .isEmpty();
    }

    @Test
    void promisesNoSavingForAnActorThatHasNeverHadTwoCalls() {
        actor = new ActorUse(ActorUse.Kind.UNKNOWN, 0, 0.00002);

        assertThat(text("max-ongoing-requests = 1, autoscaling.slo.wait = 1s", 1, 0, 200, 50)
                        .advice(recent, 20, 20, 4, 20))
                .isEqualTo(
                        "its actor replies later, and calls queue since a replica takes 1: set swell.deployments.it.max-ongoing-requests = auto, which measures how many the actor can work on");
    }

    @Test
    void advisesAgainstWrittenSlotsWhoseCallsWaitInAStash() {
        actor = new ActorUse(ActorUse.Kind.INNER_QUEUE, 1, 0.2);

        assertThat(text("autoscaling.slo.wait = 500ms", 1, 0, 900, 0).advice(recent, 20, 20, 4, 20))
                .startsWith(
                        "a replica takes 5 calls, but its actor needs only 1, so they wait where no other replica can take them");
    }

    @Test
    void promisesNoSavingIfAllReplicasShareOneNode() {
        assertThat(text("autoscaling.slo.wait = 1s", 3, 0, 600, 0).advice(recent, 18, 18, 4, 1))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"slo.wait = 1s", "backlog.drain-within = 1m"})
    void namesTheNodesThatAWaitingServiceOrWorkerWouldSave(String goal) {
        assertThat(text("autoscaling." + goal, 3, 0, 600, 0).advice(recent, 18, 18, 4, 18))
                .isEqualTo(
                        "a call computes for 3 ms and waits for 600 ms, but a replica takes 5; about 1 of its 18 replicas would do, which saves 4 nodes: set swell.deployments.it.max-ongoing-requests = auto");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "WORKER | 0 | 5 | set swell.deployments.it.max-ongoing-requests = auto",
                "LISTENER | 0 | 5 | set the listener's concurrency to 9",
                "LISTENER | 0 | 1 | set the listener's concurrency to 9; more than one consumer ends the queue's order",
                "LISTENER | 24 | 1 | set the listener's concurrency to 9; each of its 24 partitions runs one job at a time",
                "LISTENER | 10 | 8 | add partitions, since each of its 10 partitions runs one job at a time",
                "WORKER | 10 | 5 | add partitions, since each of its 10 partitions runs one job at a time"
            })
    void fitsItsAdviceToTheQueue(WorkerTraits.Kind kind, int partitions, int slots, String cure) {
        worker = new WorkerTraits(kind, "", false, partitions);
        assertThat(text("replicas = 2, max-ongoing-requests = " + slots, 1, 0, 99, 400)
                        .advice(recent, 2, 2, 2, 2))
                .isEqualTo("a job computes for 1 ms and waits for 99 ms, but a replica takes " + slots
                        + ", so jobs queue while the CPU is idle: " + cure);
    }

    @Test
    void aListenerGetsNoMoreSlotsThanItsPoolServes() {
        worker = new WorkerTraits(WorkerTraits.Kind.LISTENER, "", false, 0);
        seen.callsOfNode = 14;
        assertThat(text("replicas = 2, max-ongoing-requests = 5", 1, 0, 99, 400).advice(recent, 2, 2, 2, 1))
                .endsWith("concurrency to 7, the most that its connection pool serves");

        seen.callsOfNode = 10;
        assertThat(text("replicas = 2, max-ongoing-requests = 5", 1, 0, 99, 400).advice(recent, 2, 2, 2, 1))
                .isEmpty();
    }

    @Test
    void aQueueThatMeetsItsGoalNeedsNoAdvice() {
        String keys = "autoscaling { min-replicas = 2, max-replicas = 2, slo.wait = 2m }";
        assertThat(text(keys, 1, 0, 99, 400).advice(recent, 2, 2, 2, 2)).isEmpty();

        seen.misses = Seen.missing(200, 0);
        assertThat(text(keys, 1, 0, 99, 400).advice(recent, 2, 2, 2, 2)).contains("calls queue while the CPU is idle");
    }

    @Test
    void namesAQueueBesideAnIdleCpuAndAWaitThatIsNotCounted() {
        assertThat(text("replicas = 2", 1, 0, 99, 400).advice(recent, 2, 2, 2, 2))
                .contains("calls queue while the CPU is idle");
        assertThat(text("autoscaling.slo.wait = 200ms", 100, 300, 0, 0).advice(recent, 10, 10, 2, 10))
                .contains("waits 300 ms for a CPU");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "max-ongoing-requests = 100 | 2 | 600 | 1",
                "max-ongoing-requests = 5 | 30 | 120 | 5",
                "max-ongoing-requests = 1 | 200 | 0 | 25",
                "max-ongoing-requests = 200 | 200 | 0 | 25",
                "max-ongoing-requests = 5 | 1 | 20 | 1",
                "autoscaling.min-replicas = 18 | 3 | 600 | 18",
                "batch.max-size = 4 | 3 | 600 | 18",
                "max-ongoing-requests = auto | 3 | 600 | 18"
            })
    void hasNoAdviceWhereTheNumberCostsLittle(String keys, int cpu, int wait, int replicas) {
        assertThat(text("autoscaling.slo.wait = 1s, " + keys, cpu, 0, wait, 0)
                        .advice(recent, replicas, replicas, 2, replicas))
                .isEmpty();
    }
}

package io.swell.bench.soak;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.node.management.ControllerClient;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The updates and faults of the soak test. Each method returns when the cluster has dealt with it, and fails if that takes too long. */
final class Disturbances {

    private static final Duration PATIENCE = Duration.ofMinutes(12);
    private static final int LEAKED_PER_SECOND = 480_000;

    /** The ids of the processes of the pool that were killed. */
    final Set<Long> killed = new HashSet<>();

    private final SoakCluster cluster;
    private final SoakLoad load;
    private final Journal journal;
    private int canaries;

    Disturbances(SoakCluster cluster, SoakLoad load, Journal journal) {
        this.cluster = cluster;
        this.load = load;
        this.journal = journal;
    }

    void killController() throws IOException {
        long term = cluster.status().orElseThrow().term().number();
        cluster.killController();
        awaitStatus("a fail-over", status -> status.term().number() > term);
        cluster.addControllers();
    }

    /** Kills the node of the pool that last began a call, or else a job or a replica. */
    void killNode() {
        Set<Long> living = cluster.pool.pids();
        long pid = Stream.of(Journal.Event.REPLICA, Journal.Event.JOB_BEGAN, Journal.Event.CALL)
                .flatMap(event -> journal.read(event).stream())
                .map(Journal.Note::pid)
                .filter(living::contains)
                .reduce((earlier, later) -> later)
                .orElseThrow();
        killed.add(pid);
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        Soak.log("killed the node with the process id " + pid);
        Rig.sleep(Duration.ofSeconds(50)); // until the cluster has removed it
        awaitStatus("the return of its replicas", Disturbances::hasAllReplicas);
    }

    static boolean hasAllReplicas(ClusterStatus status) {
        return status.deployments().stream().allMatch(it -> it.running() >= it.target());
    }

    void roll() {
        Set<Long> old = cluster.pool.pids();
        cluster.swell.orders().roll("general").toCompletableFuture().join();
        await("a roll of " + old.size() + " nodes", () -> Collections.disjoint(old, cluster.pool.pids()));
    }

    /** The new configuration is sound, so it must pass. */
    void canary() {
        DeploymentId id = new DeploymentId("waiting");
        canaries++;
        String json = ConfigFactory.parseString(SoakCluster.SERVICE + ", handler-config.release = " + canaries)
                .root()
                .render(ConfigRenderOptions.concise());
        var answer = new ControllerClient(cluster.swell.system(), cluster.swell.controller(), Duration.ofSeconds(20))
                .change(
                        id,
                        DeploymentText.of(DeploymentText.read(id, json)),
                        ChangeDeployment.ANY,
                        false,
                        0.3,
                        Duration.ofMinutes(1))
                .toCompletableFuture()
                .join();
        BenchFailure.unless(answer.wasTaken(), "the canary was refused: " + answer.why());
        awaitStatus("a canary", status -> {
            Optional<AppliedStatus> ended = status.deployments().stream()
                    .filter(it -> it.deployment().equals(id))
                    .flatMap(it -> it.applied().stream())
                    .filter(it -> it.version() > answer.version())
                    .findAny();
            ended.ifPresent(it -> BenchFailure.unless(
                    it.trial() == AppliedStatus.Trial.PASSED, "a sound canary failed: " + it.why()));
            return ended.isPresent();
        });
    }

    /** Leaks for as long as the first node answers. If Swell is too late, that node dies, and its calls fail. */
    void leak() {
        long pid = load.leak(0);
        await("the move from a leaking node", () -> load.leak(LEAKED_PER_SECOND) != pid);
        await("the end of that node", () -> !cluster.pool.pids().contains(pid));
    }

    private void awaitStatus(String what, Predicate<ClusterStatus> isOver) {
        await(what, () -> cluster.status().filter(isOver).isPresent());
    }

    private void await(String what, BooleanSupplier isOver) {
        Soak.log("waiting for " + what);
        long began = System.nanoTime();
        while (!isOver.getAsBoolean()) {
            BenchFailure.unless(
                    !cluster.swell
                            .system()
                            .getWhenTerminated()
                            .toCompletableFuture()
                            .isDone(),
                    "the cluster has removed the caller's node; is the machine overloaded?");
            if (System.nanoTime() - began > PATIENCE.toNanos()) {
                throw new BenchFailure(what + " takes too long: " + cluster.status());
            }
            Rig.sleep(Duration.ofSeconds(1));
        }
        Soak.log(what + " took " + (System.nanoTime() - began) / 1_000_000_000 + " s");
    }
}

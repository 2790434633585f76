package io.swell.bench.soak;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.Signals;
import io.swell.node.management.ControllerClient;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The updates and faults of the soak test. Each method returns when the cluster has dealt with it, and fails if that takes too long. */
final class Disturbances {

    private static final Duration PATIENCE = Duration.ofMinutes(12);
    private static final int LEAKED_PER_SECOND = 480_000;

    /** Longer than HikariCP waits for a connection, and shorter than a call's timeout. */
    private static final Duration STALL = Duration.ofSeconds(40);

    /** Shorter than every timeout, so no call may fail. Its replicas are replaced meanwhile. */
    private static final Duration NODE_PAUSE = Duration.ofSeconds(25);

    /** Shorter than {@code remove-after.silent-controller}. */
    private static final Duration CONTROLLER_PAUSE = Duration.ofSeconds(15);

    /** Longer than {@code abandoned-request-timeout}, so the actor is replaced meanwhile. */
    private static final Duration HANG = Duration.ofSeconds(90);

    private static final Duration CUT_AFTER_FAIL_OVER = Duration.ofSeconds(30);
    private static final Duration SPIKE = Duration.ofMinutes(1);
    private static final double SPIKE_PER_CPU = 1.5;

    final Incidents incidents = new Incidents();
    final PoolSize poolSize = new PoolSize();

    private final SoakCluster cluster;
    private final SoakLoad load;
    private final Journal journal;
    private final Database database;
    private final WebBalancer web;
    private final RoutedActors actors;
    private int canaries;

    Disturbances(SoakCluster cluster, SoakLoad load, Journal journal, Database database, WebBalancer web) {
        this.web = web;
        this.database = database;
        this.cluster = cluster;
        this.load = load;
        this.journal = journal;
        this.actors = new RoutedActors(cluster.swell);
    }

    void troubleActors() {
        Soak.log("sending messages to a hung actor, one that throws, and a quick one");
        actors.hang(HANG);
        actors.throwInABurst();
        actors.sendQuickBursts(100);
    }

    void killController() throws IOException {
        long term = cluster.status().orElseThrow().term().number();
        incidents.killed(cluster.killController(), Instant.now());
        awaitStatus("a fail-over", status -> status.term().number() > term);
        cluster.addControllers();
    }

    /** The controller's node runs on, but reaches no other until another controller has worked for a while. */
    void cutOffController() throws IOException, InterruptedException {
        if (!Firewall.isAvailable()) {
            Soak.log("skipped: cutting off the controller needs root, and the programs ip and nft");
            return;
        }
        long term = cluster.status().orElseThrow().term().number();
        String name = cluster.cutOffController();
        try {
            awaitStatus(
                    "a fail-over from the node that is cut off",
                    status -> status.term().number() > term);
            Rig.sleep(CUT_AFTER_FAIL_OVER);
        } finally {
            Firewall.heal();
        }
        await("the return of that node", () -> cluster.isUp(name));
    }

    /** One node loses all its connections, until an operator would have restarted it. */
    void leakConnections() throws IOException, InterruptedException {
        Instant from = Instant.now();
        Soak.log("leaking the connections of " + web.leakConnections());
        Rig.sleep(SoakWeb.CONNECTION_LEAK);
        incidents.delayed(from, Instant.now(), SoakLoad.OF_DATABASE::contains);
    }

    void loseAllControllers(Duration absence) throws IOException {
        cluster.killAllControllers().forEach(pid -> incidents.killed(pid, Instant.now()));
        Soak.log("killed all controller nodes, for " + absence.toSeconds() + " s");
        Rig.sleep(absence);
        cluster.restartAllControllers();
        awaitStatus("a controller with all replicas", Disturbances::hasAllReplicas);
    }

    void stall() throws SQLException {
        Soak.log("stalling the database");
        Instant from = Instant.now();
        database.stall(STALL);
        incidents.delayed(from, Instant.now(), SoakLoad.OF_DATABASE::contains);
    }

    void spike() {
        Soak.log("sending more work than the machine has CPUs for");
        Instant from = Instant.now();
        poolSize.spikeUntil(from.plus(SPIKE));
        load.spike(SPIKE_PER_CPU * Runtime.getRuntime().availableProcessors(), SPIKE);
        incidents.delayed(from, Instant.now(), kind -> true);
        awaitStatus("all replicas after the spike", Disturbances::hasAllReplicas);
    }

    /** Freezes a node of the pool, and then the controller's, as a long garbage collection would. */
    void pause() throws IOException, InterruptedException {
        pause(busyNode(), NODE_PAUSE);
        awaitStatus("all replicas after the node's pause", Disturbances::hasAllReplicas);
        pause(cluster.controllerPid(), CONTROLLER_PAUSE);
        awaitStatus("all replicas after the controller's pause", Disturbances::hasAllReplicas);
    }

    private static void pause(long pid, Duration length) {
        Soak.log("pausing the process " + pid + " for " + length.toSeconds() + " s");
        Signals.whileStopped(pid, () -> Rig.sleep(length));
    }

    /** The process of the pool that last began a call, or else a job or a replica. */
    private long busyNode() {
        Set<Long> living = cluster.pool.pids();
        return Stream.of(Journal.Event.REPLICA, Journal.Event.JOB_BEGAN, Journal.Event.CALL)
                .flatMap(event -> journal.read(event).stream())
                .map(Journal.Note::pid)
                .filter(living::contains)
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    void killNode() {
        long pid = busyNode();
        incidents.killed(pid, Instant.now());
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

package io.swell.controller.fleet.routes;

import static io.swell.controller.fleet.routes.RoutingScene.process;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.routes.RoutingBook.Outgoing;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.DeploymentRoutes;
import io.swell.shared.protocol.DirectoryCommand.RoutingUpdate;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.routes.ReplicaPlace.Located;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** A simulation of one or more successive routing books and the directories they update. */
final class RoutingRun {

    static final int PROCESSES = 3;

    private static final int FRAME = 256 * 1_024;
    private static final int STEPS = 200;
    private static final long MILLI = 1_000;
    private static final long INTERVAL = 1_000 * MILLI;
    private static final int QUIET_INTERVALS = 40;

    /** Deliveries at the same time are ordered by {@code number}. */
    private record Delivery(long at, long number, Runnable what) {}

    private final RoutingScene scene;
    private final Random random;
    private final boolean faults;
    private final int mostReplicas;
    private final int largest;
    private final List<DeploymentId> deployments;
    private final List<FakeDirectory> directories = new ArrayList<>();
    private final List<Set<DeploymentId>> told = new ArrayList<>();
    /** By process, deployments that it was told are unknown: once they exist, the change is a list. */
    private final List<Set<DeploymentId>> unknown = new ArrayList<>();

    private final List<TreeMap<Long, Integer>> underWay = new ArrayList<>();
    private final Map<DeploymentId, PublishedRoutes> published = new HashMap<>();
    private final PriorityQueue<Delivery> channel =
            new PriorityQueue<>(Comparator.comparingLong(Delivery::at).thenComparingLong(Delivery::number));
    private Term term = RoutingScene.TERM;
    private RoutingBook book = new RoutingBook(term, INTERVAL);
    private boolean quiet;
    private long reports;
    private long deliveries;
    private long now;
    int complete;
    int lists;
    int begunInterests;
    int mostUnderWay;

    RoutingRun(RoutingScene scene, long seed, boolean faults, int deployments, int mostReplicas, int largest) {
        this.scene = scene;
        this.random = new Random(seed);
        this.faults = faults;
        this.mostReplicas = mostReplicas;
        this.largest = largest;
        this.deployments = IntStream.range(0, deployments)
                .mapToObj(number -> new DeploymentId("d" + number))
                .toList();
        for (int i = 0; i < PROCESSES; i++) {
            directories.add(new FakeDirectory());
            told.add(new HashSet<>());
            unknown.add(new HashSet<>());
            underWay.add(new TreeMap<>());
        }
    }

    void giveAllHandlesToEveryProcess() {
        deployments.forEach(this::publish);
        directories.forEach(directory -> directory.handles.addAll(deployments));
    }

    void go() {
        for (int step = 0; step < STEPS; step++) {
            DeploymentId deployment = deployments.get(random.nextInt(deployments.size()));
            int process = random.nextInt(PROCESSES);
            switch (random.nextInt(7)) {
                case 0 -> directories.get(process).handles.add(deployment);
                case 1 -> {
                    if (random.nextInt(3) == 0) {
                        directories.get(process).handles.remove(deployment);
                    }
                }
                case 2, 3 -> publish(deployment);
                case 4 -> injectFault(process);
                default -> report(process);
            }
            advance(random.nextInt(400) * MILLI);
        }
    }

    void endFaults() {
        quiet = true;
        for (int i = 0; i < QUIET_INTERVALS; i++) {
            for (int process = 0; process < PROCESSES; process++) {
                report(process);
            }
            advance(INTERVAL);
        }
    }

    void requirePublishedRoutes() {
        for (FakeDirectory directory : directories) {
            for (DeploymentId deployment : directory.handles) {
                PublishedRoutes truth = published.getOrDefault(deployment, PublishedRoutes.unknown(deployment));
                TreeSet<io.swell.shared.id.ReplicaId> replicas = new TreeSet<>();
                truth.replicas().stream().map(Located::replica).forEach(replicas::add);
                assertThat(directory.table(deployment))
                        .as("%s", deployment)
                        .isEqualTo(new FakeDirectory.Table(truth.availability(), replicas));
            }
        }
    }

    private void publish(DeploymentId deployment) {
        if (random.nextInt(8) == 0) {
            book.publish(PublishedRoutes.unknown(deployment));
            published.computeIfPresent(deployment, (id, before) -> PublishedRoutes.unknown(id));
            return;
        }
        int most = random.nextInt(50) == 0 ? largest : mostReplicas;
        int[] replicas =
                IntStream.range(0, most).filter(i -> random.nextBoolean()).toArray();
        PublishedRoutes routes = scene.routes(deployment, replicas);
        published.put(deployment, routes);
        book.publish(routes);
    }

    private void injectFault(int process) {
        FakeDirectory directory = directories.get(process);
        if (!faults) {
            return;
        }
        if (random.nextInt(10) == 0) {
            directory.forget();
        } else if (random.nextInt(20) == 0) {
            replaceController();
        } else if (directory.term().equals(term)) {
            directory.receive(new RoutingUpdate(new Term(4, 9), 1_000, true, List.of(), List.of()), List.of());
            assertThat(directory.hasRefusedOne()).isTrue();
        }
    }

    /** Messages of the old controller may still arrive. The new one knows the published routes, but no process. */
    private void replaceController() {
        term = new Term(term.number() + 1, 1);
        book = new RoutingBook(term, INTERVAL);
        published.values().forEach(book::publish);
        told.forEach(Set::clear);
        underWay.forEach(Map::clear);
    }

    /**
     * Sends a report with the version of the routes held. If it arrives, the book also learns which interests changed.
     */
    private void report(int process) {
        FakeDirectory directory = directories.get(process);
        var report = RoutingScene.report(process, ++reports, directory.term(), directory.version());
        RoutingBook addressee = book;
        if (!isLost()) {
            later(() -> {
                if (book == addressee) {
                    received(process, report);
                }
            });
        }
    }

    private void received(int process, io.swell.shared.protocol.MetricsReport report) {
        book.reported(report, scene.directory(process), now);
        if (report.routingTerm().equals(term)) {
            underWay.get(process).headMap(report.routingVersion(), true).clear();
        }
        Set<DeploymentId> known = told.get(process);
        FakeDirectory directory = directories.get(process);
        for (DeploymentId deployment : deployments) {
            boolean interested = directory.handles.contains(deployment);
            if (interested ? known.add(deployment) : known.remove(deployment)) {
                begunInterests += interested ? 1 : 0;
                book.interest(process(process), deployment, interested);
            }
        }
    }

    private void advance(long micros) {
        runCycles();
        now += micros;
        while (!channel.isEmpty() && channel.peek().at() <= now) {
            channel.remove().what().run();
        }
        runCycles();
    }

    private void runCycles() {
        int cycles = 0;
        do {
            book.takeUpdates(now).forEach(this::send);
            assertThat(cycles++).as("cycles").isLessThan(1_000);
        } while (book.isUnfinished());
    }

    private void send(Outgoing outgoing) {
        int process = IntStream.range(0, PROCESSES)
                .filter(i -> scene.directory(i).equals(outgoing.directory()))
                .findFirst()
                .orElseThrow();
        RoutingUpdate update = outgoing.update();
        List<DeploymentRoutes> says = scene.read(update);
        complete += update.complete() ? 1 : 0;
        for (DeploymentRoutes routes : says) {
            assertThat(routes.availability() == Availability.UNKNOWN
                            && !routes.added().isEmpty())
                    .isFalse();
            boolean wasUnknown = unknown.get(process).remove(routes.deployment());
            lists += routes.complete() && !wasUnknown ? 1 : 0;
            if (routes.availability() == Availability.UNKNOWN) {
                unknown.get(process).add(routes.deployment());
            }
        }
        requireLimits(process, update);
        int copies = faults && !quiet && random.nextInt(6) == 0 ? 2 : 1;
        for (int i = 0; i < copies && !isLost(); i++) {
            later(() -> directories.get(process).receive(update, says));
        }
    }

    private void requireLimits(int process, RoutingUpdate update) {
        int bytes = RoutingScene.bytes(update);
        assertThat(bytes).isLessThan(FRAME);
        Map<Long, Integer> way = underWay.get(process);
        if (update.complete()) {
            way.clear();
        }
        way.put(update.version(), bytes);
        int sum = way.values().stream().mapToInt(Integer::intValue).sum();
        mostUnderWay = Math.max(mostUnderWay, sum);
        assertThat(sum).isLessThan(ProcessRoutes.WINDOW_WITH_CHANGES_BYTES + 2 * PartBuilder.MOST_BYTES);
    }

    private void later(Runnable what) {
        channel.add(new Delivery(now + (faults && !quiet ? random.nextInt(700) * MILLI : 0), ++deliveries, what));
    }

    private boolean isLost() {
        return faults && !quiet && random.nextInt(5) == 0;
    }
}

package io.swell.controller.fleet;

import static io.swell.controller.fleet.deployments.ReplicaTemplates.template;

import io.swell.controller.fleet.deployments.Question;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.deployments.ReplicaOperation.Drain;
import io.swell.controller.fleet.deployments.ReplicaOperation.Start;
import io.swell.controller.fleet.deployments.ReplicaOperation.Stop;
import io.swell.controller.fleet.deployments.ReplicaTemplate;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.shared.config.ControllerSettings;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A fleet, a few hosts, and a clock that tests advance. Orders are repeated after 2 s, starts back off from 1 s to 16
 * s, three failures make a deployment unhealthy, and a new fleet waits up to 10 s for its hosts.
 */
public final class Scene {

    static final DeploymentId ID = new DeploymentId("echo");
    static final ControllerSettings SETTINGS = new ControllerSettings(
            Duration.ofMillis(100),
            Duration.ofSeconds(1),
            Duration.ofSeconds(10),
            100,
            Duration.ofSeconds(2),
            Duration.ofSeconds(1),
            Duration.ofSeconds(16),
            3,
            Duration.ofMillis(100),
            "dispatcher",
            false);

    final Map<String, FakeHost> hosts = new LinkedHashMap<>();
    /** Every order of the last {@link #plan}. */
    List<ReplicaOperation> orders = List.of();

    ReplicaFleet fleet;
    long now;
    private int controllers;

    Scene() {
        this.fleet = newFleet();
    }

    /** A scene whose hosts have four cpus each and have all reported. */
    static Scene with(String... hostNames) {
        Scene scene = new Scene();
        for (String name : hostNames) {
            scene.addHost(name, cpu(4));
        }
        scene.expectAll();
        scene.hosts.values().forEach(scene::report);
        return scene;
    }

    public static ResourceAmounts cpu(double amount) {
        return new ResourceAmounts(Map.of("cpu", amount));
    }

    static ReplicaTemplate version(String version) {
        return template(version, cpu(1), Duration.ofSeconds(20));
    }

    private ReplicaFleet newFleet() {
        String prefix = "c" + ++controllers + "-";
        AtomicInteger counter = new AtomicInteger();
        return new ReplicaFleet(
                SETTINGS,
                Duration.ofSeconds(10),
                () -> prefix + counter.incrementAndGet(),
                new SplittableRandom(7),
                now);
    }

    /** Replaces the controller by a new one without state. */
    void replaceController() {
        fleet = newFleet();
        hosts.values().forEach(host -> host.unheard.tellEverything());
    }

    FakeHost addHost(String name, ResourceAmounts resources) {
        FakeHost host = new FakeHost(name, resources);
        hosts.put(name, host);
        return host;
    }

    FakeHost host(String name) {
        FakeHost host = hosts.get(name);
        if (host == null) {
            throw new IllegalArgumentException("no such host: " + name);
        }
        return host;
    }

    ProcessId process(String name) {
        return host(name).id;
    }

    void expectAll() {
        fleet.hostsExpected(
                Map.copyOf(hosts).values().stream().map(host -> host.id).collect(java.util.stream.Collectors.toSet()));
    }

    void report(FakeHost host) {
        HostChanges report = host.report();
        host.unheard.heard(FakeHost.answer(report, fleet.hostReported(report, now)));
    }

    void deploy(String version, int target) {
        fleet.deploy(ID, version(version));
        fleet.setTarget(ID, target);
    }

    Scene seconds(double later) {
        now += (long) (later * 1e6);
        return this;
    }

    /** Plans without delivering the orders. */
    List<ReplicaOperation> plan() {
        orders = fleet.plan(now);
        return orders;
    }

    /** Plans, lets hosts carry out the orders and report, and repeats this until there are no more orders. */
    void settle() {
        List<ReplicaOperation> all = new ArrayList<>();
        while (!plan().isEmpty() || answerQuestions()) {
            all.addAll(orders);
            orders.forEach(order -> hosts.values().stream()
                    .filter(host -> host.id.equals(order.host()))
                    .forEach(host -> host.obey(order)));
            hosts.values().forEach(this::report);
        }
        orders = all;
    }

    /** Lets hosts answer open questions about running requests; returns whether there were any. */
    boolean answerQuestions() {
        Set<Question> questions = fleet.takeQuestions();
        questions.forEach(question -> hosts.values().forEach(host -> host.answer(question)));
        hosts.values().forEach(this::report);
        return !questions.isEmpty();
    }

    /**
     * Like {@link #settle}, but starting replicas also begin to run and draining ones finish, until nothing changes.
     */
    void settleAndProgress() {
        List<ReplicaOperation> all = new ArrayList<>();
        boolean progressed = true;
        while (progressed) {
            settle();
            all.addAll(orders);
            boolean started = progress(ReplicaPhase.STARTING, ReplicaPhase.RUNNING);
            boolean drained = progress(ReplicaPhase.DRAINING, ReplicaPhase.DRAINED);
            progressed = started || drained;
        }
        orders = all;
    }

    /** Moves every replica in one phase to the other; returns whether there was any. */
    boolean progress(ReplicaPhase from, ReplicaPhase to) {
        return progress(from, to, "");
    }

    boolean progress(ReplicaPhase from, ReplicaPhase to, String detail) {
        boolean any = false;
        for (FakeHost host : hosts.values()) {
            for (ObservedReplica replica : List.copyOf(host.replicas.values())) {
                if (replica.phase() == from) {
                    host.show(replica.replica(), to, detail);
                    any = true;
                }
            }
            report(host);
        }
        return any;
    }

    List<ReplicaOperation> starts() {
        return orders.stream().filter(Start.class::isInstance).toList();
    }

    List<ReplicaOperation> drains() {
        return orders.stream().filter(Drain.class::isInstance).toList();
    }

    List<ReplicaOperation> stops() {
        return orders.stream().filter(Stop.class::isInstance).toList();
    }

    FleetView view() {
        return fleet.of(ID);
    }

    int running() {
        return fleet.running(ID);
    }

    List<ReplicaId> routable() {
        return fleet.routable(ID).stream().map(RoutableReplica::replica).toList();
    }

    List<ObservedReplica> on(String name) {
        return List.copyOf(host(name).replicas.values());
    }
}

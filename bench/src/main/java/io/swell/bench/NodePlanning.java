package io.swell.bench;

import com.typesafe.config.ConfigFactory;
import io.swell.bench.jvm.BenchFailure;
import io.swell.cli.text.TextTable;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.diagnosis.Diagnoses;
import io.swell.controller.diagnosis.Examination;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.controller.nodes.NodeScaler;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.nodes.machines.ProviderAnswer;
import io.swell.provider.NodeListing;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.hosts.HostNode;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Measures the CPU time of one plan of the node pools, with the snapshot of the fleet that it needs. */
final class NodePlanning implements Bench {

    private static final int NODES = 200;
    private static final int REPLICAS = 5_000;
    private static final long SECOND_MICROS = 1_000_000;

    /** Replicas take 0.5, 1 or 1.5 processors, 25 on each node in the mean. */
    private record Case(String name, int deployments, int nodeCpu, int demandFactor) {}

    private static final List<Case> CASES = List.of(
            new Case("full nodes", 500, 26, 1),
            new Case("half-empty nodes", 500, 52, 1),
            new Case("half-empty nodes, 5,000 deployments", 5_000, 52, 1),
            new Case("as many replicas missing", 500, 26, 2),
            new Case("as many missing, 5,000 deployments", 5_000, 26, 2));

    @Override
    public String question() {
        return "how long does it take to plan for 200 nodes and 5,000 replicas?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        BenchReport report = new BenchReport("node-planning");
        TextTable table = new TextTable("case", ">nodes wanted", ">CPU ms for a plan");
        for (Case each : CASES) {
            NodeScaler scaler = scaler(each);
            Samples millis = measure(scaler, call.quick() ? 40 : 300);
            PoolStatus pool = scaler.planner().status().orElseThrow().pools().get(0);
            if (pool.count() != NODES) {
                throw new BenchFailure("the planner saw " + pool.count() + " nodes");
            }
            table.row(each.name(), pool.wanted(), millis.text("%.1f"));
            report.variant(each.name()).put("planMillis", millis.median());
        }
        return report.table(table);
    }

    /** The first half warms up. The pool is at {@code max-nodes} and {@code keep-empty} never ends, so all plans are alike. */
    private static Samples measure(NodeScaler scaler, int plans) {
        NodeListing listing = new NodeListing(
                NODES,
                IntStream.range(0, NODES)
                        .mapToObj(i -> new NodeListing.Node("node-" + i, NodeListing.State.RUNNING))
                        .toList());
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Samples millis = new Samples();
        for (int i = 1; i <= plans; i++) {
            long began = threads.getCurrentThreadCpuTime();
            if (scaler.plan(i * SECOND_MICROS).stream().anyMatch(NodeCommand.Call.class::isInstance)) {
                scaler.answered(new ProviderAnswer("general", listing), i * SECOND_MICROS);
            }
            if (i > plans / 2) {
                millis.add((threads.getCurrentThreadCpuTime() - began) / 1e6);
            }
        }
        return millis;
    }

    private static NodeScaler scaler(Case of) {
        int each = REPLICAS / of.deployments();
        String deployments = IntStream.range(0, of.deployments())
                .mapToObj(i -> "d" + i + " { replicas = " + each * of.demandFactor() + ", resources.cpu = "
                        + (1 + i % 3) / 2.0 + " }")
                .collect(Collectors.joining("\n"));
        SwellSettings settings =
                SwellSettings.fromConfig(ConfigFactory.parseString("swell.node-pools.general { resources.cpu = "
                                + of.nodeCpu() + ", max-nodes = " + NODES + ", keep-empty = 1d }\n"
                                + "swell.deployment-defaults.autoscaling.share-when-quiet = false\n"
                                + "swell.deployments { " + deployments + " }")
                        .withFallback(ConfigFactory.defaultReference()));
        DeployedSpecs specs = new DeployedSpecs(settings.deployments(), List.of(), Map.of());
        Autoscaler autoscaler = new Autoscaler(settings.controller(), () -> 0);
        ReplicaFleet fleet =
                new ReplicaFleet(settings.controller(), Duration.ZERO, () -> "unused", new SplittableRandom(1), 0);
        NodeScaler scaler = new NodeScaler(
                settings.nodePools(),
                autoscaler,
                fleet,
                specs,
                new Diagnoses(new Examination(autoscaler, fleet, specs, 0)),
                0);
        List<ObservedReplica> replicas = new ArrayList<>();
        for (DeploymentConfig config : settings.deployments()) {
            autoscaler.deploy(config.id(), config.autoscaling(), config.maxOngoingRequests(), 0);
            fleet.deploy(config.id(), specs.template(config));
            fleet.setTarget(config.id(), autoscaler.target(config.id()));
            for (int i = 0; i < each; i++) {
                replicas.add(new ObservedReplica(
                        new ReplicaId(config.id(), "r" + i),
                        specs.template(config).version(),
                        ReplicaPhase.RUNNING,
                        "",
                        null,
                        OptionalInt.of(0),
                        0,
                        ""));
            }
        }
        for (int node = 0; node < NODES; node++) {
            fleet.hostReported(report(node, of.nodeCpu(), replicas), 0);
        }
        return scaler;
    }

    private static HostChanges report(int node, double cpu, List<ObservedReplica> all) {
        return new HostChanges(
                new ProcessId("node-" + node + ":25520", 1),
                HostChanges.EVERYTHING,
                1,
                new ResourceAmounts(Map.of("cpu", cpu, "memory", 8e9)),
                false,
                IntStream.range(0, REPLICAS / NODES)
                        .mapToObj(i -> all.get(i * NODES + node))
                        .toList(),
                List.of(),
                Optional.of(new HostNode("general", "node-" + node, false, false, 0)));
    }
}

package io.swell.bench.sender;

import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import java.util.stream.IntStream;

/**
 * The deployments of the bench {@code fleet}. They belong to applications of up to 2,000 each: one server, 5 % workers, and services.
 * Each JVM is a node of one pool, and runs one application: it calls all its services, and can read the backlogs of all its workers.
 *
 * @param takesTurns whether nodes measure their heaps, so that first starts take turns: about ten a second
 */
public record FleetPlan(int deployments, int jvms, boolean takesTurns) {

    public static final int PER_APPLICATION = 2_000;
    public static final String POOL = "general";

    /** Of a node. Only on a node that offers memory do first starts take turns. */
    static final int MEMORY_MIB = 3_000;

    /** Of each service and worker, from all JVMs. */
    static final double CALLS_PER_SECOND = 200;

    static final double CALL_SECONDS = 0.05;
    static final double CPU_PER_DEPLOYMENT = 2;

    /** Nodes have so many times the CPUs that the calls use. */
    private static final double RESERVE = 2.5;

    enum Kind {
        SERVER,
        WORKER,
        SERVICE
    }

    public FleetPlan {
        BenchFailure.unless(
                deployments > 0 && (deployments < PER_APPLICATION || deployments % PER_APPLICATION == 0),
                "--deployments must be from 1 to 2000 or a multiple of 2000, was: " + deployments);
        BenchFailure.unless(
                jvms >= 2 * Math.max(1, deployments / PER_APPLICATION),
                "--jvms must be at least 2 for each 2000 deployments, was: " + jvms);
    }

    int perApplication() {
        return Math.min(deployments, PER_APPLICATION);
    }

    int workersPerApplication() {
        return perApplication() / 20;
    }

    private Kind kindOf(int deployment) {
        int place = deployment % PER_APPLICATION;
        return place == 0 ? Kind.SERVER : place <= workersPerApplication() ? Kind.WORKER : Kind.SERVICE;
    }

    int firstDeploymentOf(int jvm) {
        return jvm % (deployments / perApplication()) * perApplication();
    }

    double jvmsPerApplication() {
        return (double) jvms * perApplication() / deployments;
    }

    double cpusPerNode() {
        return Math.ceil(RESERVE * CPU_PER_DEPLOYMENT * deployments / jvms);
    }

    /** The controller's. Services have the settings of the README. They begin near their size, since emulated calls never queue. */
    public String configuration() {
        StringBuilder text = new StringBuilder(
                """
                swell.node-pools.%s { provider = "%s", resources { cpu = %s, %s = 1, memory = %dMiB }, max-nodes = %d, keep-empty = 1h }
                swell.deployments {
                """.formatted(POOL, Machines.class.getName(), cpusPerNode(), ResourceAmounts.SERVER, MEMORY_MIB, jvms));
        for (int i = 0; i < deployments; i++) {
            String settings = switch (kindOf(i)) {
                case SERVER ->
                    "server = true, autoscaling { max-replicas = " + (int) jvmsPerApplication()
                            + ", slo.wait = 500ms }";
                case WORKER -> "autoscaling { policy = backlog, max-replicas = 10 }";
                case SERVICE ->
                    "max-ongoing-requests = auto, autoscaling { initial-replicas = 4, max-replicas = 10, slo.wait = 500ms }";
            };
            text.append(BenchNode.deployment(i)).append(" { ").append(settings).append(" }\n");
        }
        return text.append("}\n").toString();
    }

    /** Lists the emulated JVMs. The pool neither adds nor removes one: it has its most nodes, and keeps empty ones. */
    public record Machines(NodePoolConfig pool) implements NodeProvider {

        private static volatile boolean run;

        /** To be called once the cluster is formed. A node forms none while machines run that do not answer it. */
        public static void launch() {
            run = true;
        }

        @Override
        public NodeListing list() {
            int count = run ? pool.maxNodes() : 0;
            return new NodeListing(
                    count,
                    IntStream.range(0, count)
                            .mapToObj(jvm ->
                                    new NodeListing.Node(BenchNode.process(jvm).address(), NodeListing.State.RUNNING))
                            .toList());
        }

        @Override
        public void growTo(int count) {}

        @Override
        public void remove(String id) {}
    }
}

package io.swell.bench.nodes;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchNode;
import io.swell.cli.text.TextTable;
import io.swell.handle.DeploymentHandle;
import io.swell.node.demo.WorkDone;
import io.swell.node.demo.WorkRequest;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.Usage;
import io.swell.simulator.Conditions;
import io.swell.simulator.Trace;
import io.swell.simulator.swell.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Runs 200 quiet deployments on two real nodes, makes five of them busy for a while, and then simulates the same calls. It shows that
 * sharing processors harms no caller, and that the simulator predicts its cost.
 */
public final class QuietFleet implements Bench {

    private static final int DEPLOYMENTS = 200;
    private static final int BUSY = 5;
    private static final int NODE_CPU = 2;
    private static final int FEWEST_NODES = 2;

    private static final int BUSY_FROM_SECOND = 30;
    private static final int BUSY_UNTIL_SECOND = 150;
    private static final int SECONDS = 240;

    private static final double QUIET_GAP_SECONDS = 10;
    private static final Duration QUIET_WORK = Duration.ofMillis(50);

    /** With {@link #BUSY_WORK}, 6 of a replica's 10 slots. The calls only wait, so they need no further node. */
    private static final double BUSY_GAP_SECONDS = 1 / 6.0;

    private static final Duration BUSY_WORK = Duration.ofSeconds(1);

    /** An estimate for the simulation, which would otherwise take busy slots for busy CPUs. */
    private static final double CPU_SECONDS = 0.001;

    /** The one that {@link CountedCalls} judges by. */
    private static final Duration SLO_WAIT = Duration.ofSeconds(1);

    /** The demo's handler has nothing to load. */
    private static final Duration COLD_START = Duration.ofMillis(500);

    private record Arrival(double second, int deployment, Duration work) {}

    private final List<Arrival> arrivals = arrivals();
    private final CountedCalls quiet = new CountedCalls();
    private final CountedCalls busy = new CountedCalls();

    @Override
    public String question() {
        return "do 200 quiet deployments stay warm on two nodes, also while five get busy? does simulate agree?";
    }

    private static List<Arrival> arrivals() {
        List<Arrival> all = new ArrayList<>();
        for (int i = 0; i < DEPLOYMENTS; i++) {
            for (double at = QUIET_GAP_SECONDS * i / DEPLOYMENTS; at < SECONDS; at += QUIET_GAP_SECONDS) {
                all.add(new Arrival(at, i, QUIET_WORK));
            }
            for (double at = BUSY_FROM_SECOND; i < BUSY && at < BUSY_UNTIL_SECOND; at += BUSY_GAP_SECONDS) {
                all.add(new Arrival(at, i, BUSY_WORK));
            }
        }
        all.sort(Comparator.comparingDouble(Arrival::second));
        return all;
    }

    private static String name(int deployment) {
        return BenchNode.deployment(deployment).name();
    }

    private static String deployments() {
        return """
                swell.node-pools.general.min-nodes = %d
                swell.deployment-defaults {
                  max-ongoing-requests = 10
                  autoscaling { min-replicas = 1, max-replicas = 4, slo.wait = %dms, share-when-quiet = true }
                }
                """.formatted(FEWEST_NODES, SLO_WAIT.toMillis()) + BenchNode.deployments(DEPLOYMENTS);
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        FolderQueue queue = FolderQueue.create();
        int port = BenchNode.freePort();
        Config config = BenchNode.config(
                port, port, "controller, handle", PoolNode.configuration(queue.folder(), NODE_CPU, 6) + deployments());
        ActorSystem<Void> system = PoolNode.start(config);
        try (PoolProcesses processes = new PoolProcesses()) {
            Swell swell = Swell.get(system);
            long began = System.nanoTime();
            Duration step = Duration.ofSeconds(1);
            Rig.await("two processes", step, () -> processes.living() == FEWEST_NODES);
            Rig.await("the first replica", step, () -> warmDeployments(swell) > 0);
            Rig.await("all replicas", step, () -> warmDeployments(swell) == DEPLOYMENTS);
            processes.forgetMost();
            double before = processes.seconds();
            double age = (System.nanoTime() - began) / 1e9;
            makeCalls(swell);
            double paid = processes.seconds() - before;
            Rig.await("all calls to end", () -> quiet.open.get() + busy.open.get() == 0);
            return report(paid, processes.most(), simulate(config, pool(swell).startMillis(), age), age);
        } finally {
            system.terminate();
            queue.delete();
        }
    }

    private static long warmDeployments(Swell swell) {
        return NodeLoop.status(swell).deployments().stream()
                .filter(it -> it.running() > 0)
                .count();
    }

    private static PoolStatus pool(Swell swell) {
        return NodeLoop.status(swell).nodes().orElseThrow().pools().get(0);
    }

    private void makeCalls(Swell swell) {
        List<DeploymentHandle<WorkRequest, WorkDone>> handles = IntStream.range(0, DEPLOYMENTS)
                .mapToObj(i -> swell.handle(name(i), WorkRequest.class, WorkDone.class))
                .toList();
        long began = System.nanoTime();
        for (Arrival next : arrivals) {
            Rig.sleep(Duration.ofNanos(Math.max(0, began + (long) (next.second() * 1e9) - System.nanoTime())));
            (next.deployment() < BUSY ? busy : quiet).call(handles.get(next.deployment()), next.work());
        }
    }

    /**
     * The simulated deployments are as old as the real ones, since {@code adaptive} is more cautious in a deployment's first minutes.
     *
     * @param age seconds for which they existed before the first call
     */
    private Usage simulate(Config config, long nodeStartMillis, double age) {
        SwellSettings settings = SwellSettings.fromConfig(
                ConfigFactory.parseString("swell.node-pools.general.start-time = " + nodeStartMillis + "ms")
                        .withFallback(config));
        List<ClusterSimulation.Load> loads =
                settings.deployments().stream().map(it -> load(it, age)).toList();
        return Objects.requireNonNull(
                ClusterSimulation.run(settings, loads, 0, share -> {}).pools().get("general"));
    }

    private ClusterSimulation.Load load(DeploymentConfig deployment, double age) {
        int number = IntStream.range(0, DEPLOYMENTS)
                .filter(i -> name(i).equals(deployment.id().name()))
                .findFirst()
                .orElseThrow();
        Trace.Builder trace = new Trace.Builder();
        arrivals.stream()
                .filter(each -> each.deployment() == number)
                .forEach(each -> trace.add(age + each.second(), each.work().toMillis() / 1e3));
        int most = deployment.autoscaling().maxReplicas();
        return new ClusterSimulation.Load(
                deployment,
                trace.build().computing(CPU_SECONDS),
                new Conditions(deployment.maxOngoingRequests(), COLD_START, SLO_WAIT, 1, most, 1));
    }

    private BenchReport report(double paid, int mostNodes, Usage simulated, double age) {
        double predicted = simulated.paid().nodeSeconds() - FEWEST_NODES * age;
        BenchReport report = new BenchReport("quiet-fleet");
        report.variant("processes").put("nodeSeconds", paid);
        report.variant("simulate").put("nodeSeconds", predicted);
        TextTable table = new TextTable("", ">node-seconds", ">most nodes");
        table.row("processes", Math.round(paid), mostNodes);
        table.row("simulate", Math.round(predicted), simulated.peakNodes());
        return report.table(table)
                .line("")
                .line("quiet deployments: %d calls, %d late; busy ones: %d calls, %d late"
                        .formatted(quiet.sent.get(), quiet.late.get(), busy.sent.get(), busy.late.get()))
                .must(Must.atMost("nodes while five are busy", "", FEWEST_NODES, mostNodes))
                .must(Must.never("failed calls", quiet.failed.get() + busy.failed.get()))
                .must(Must.atMost(
                        "late calls of quiet deployments", "%", 1, 100.0 * quiet.late.get() / quiet.sent.get()))
                .must(Must.atMost("error of simulate", "%", 10, 100 * Math.abs(predicted / paid - 1)));
    }
}

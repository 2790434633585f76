package io.swell.bench.batches;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.simulator.Conditions;
import io.swell.simulator.Heap;
import io.swell.simulator.Trace;
import io.swell.simulator.swell.ClusterSimulation;
import io.swell.simulator.swell.PoolSimulation;
import java.time.Duration;

/** Plays a batch in virtual time, under the real controller. */
final class SimulatedBatch {

    /** Its start is that of a pod. */
    static final Platform PLATFORM = new Platform(PoolSimulation.usableCpu(Platform.CPU), 15, 3);

    private static final Duration REPLICA_START = Duration.ofMillis(100);

    /** The share of the heap that an idle node holds. */
    private static final double OWN_HEAP = 0.12;

    private SimulatedBatch() {}

    static Verdict play(BenchBatch batch, Timeline timeline) {
        SwellSettings settings = SwellSettings.fromConfig(
                ConfigFactory.parseString(Platform.settings(batch.sloWait()) + Platform.pool(PLATFORM.mostNodes()))
                        .withFallback(ConfigFactory.defaultReference()));
        PoolSimulation.Result result = new PoolSimulation(
                        settings,
                        load(batch, settings),
                        Platform.CPU,
                        Duration.ofMillis(Math.round(1e3 * PLATFORM.startSeconds())))
                .run(moment -> look(moment, timeline));
        for (PoolSimulation.Node node : result.nodes()) {
            timeline.note(node.ordered(), "ORDERED " + node.id());
            if (node.joined() < node.ended()) {
                timeline.note(node.joined(), "JOINED " + node.id());
            }
            if (Double.isFinite(node.ended())) {
                timeline.note(node.ended(), "ENDED " + node.id());
            }
        }
        return new Verdict(
                batch,
                PLATFORM,
                new BatchResult(
                        result.ends(),
                        result.nodes().stream()
                                .map(node -> BatchResult.Node.watched(node.ordered(), node.ended()))
                                .toList()));
    }

    private static ClusterSimulation.Load load(BenchBatch batch, SwellSettings settings) {
        Trace.Builder jobs = new Trace.Builder();
        batch.jobs().forEach(job -> jobs.add(job.at(), job.cpu() + job.waits()));
        Trace trace = jobs.build()
                .computing(job -> batch.jobs().get(job).cpu())
                .lasting(BenchBatch.HORIZON_SECONDS)
                .servedBy(
                        batch.way() == JobWay.SERVICE
                                ? ActorUse.NONE
                                : new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0, true, 1));
        DeploymentConfig deployment = settings.deployments().getFirst();
        Conditions conditions = Conditions.of(deployment, settings, trace, REPLICA_START, batch.sloWait())
                .withWarmReplicas(1)
                .withHeap(new Heap(OWN_HEAP, (double) batch.job().heapMib() / Platform.HEAP_MIB));
        return new ClusterSimulation.Load(deployment, trace, conditions, batch.way() == JobWay.HANDLE);
    }

    private static void look(PoolSimulation.Moment moment, Timeline timeline) {
        timeline.look(
                (double) moment.second(),
                moment.waiting()
                        + moment.nodes().stream()
                                .mapToLong(PoolSimulation.NodeUse::requests)
                                .sum(),
                moment.nodes().stream()
                        .map(node -> new Timeline.NodeUse(node.id(), node.replicas(), node.requests(), node.cpu()))
                        .toList(),
                Timeline.status(moment.status()));
    }
}

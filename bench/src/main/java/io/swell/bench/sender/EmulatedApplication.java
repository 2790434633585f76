package io.swell.bench.sender;

import io.swell.bench.jvm.BenchNode;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.BacklogChanges;
import io.swell.shared.protocol.BacklogCommand;
import io.swell.shared.protocol.BacklogOffer;
import io.swell.shared.protocol.ControllerCommand.BacklogReading;
import io.swell.shared.protocol.ControllerCommand.HostMetrics;
import io.swell.shared.protocol.ControllerCommand.ListenerState;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import io.swell.shared.protocol.ControllerCommand.WorkerHealth;
import io.swell.shared.report.EmulatedPusher;
import io.swell.shared.report.PendingReadings;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** What one JVM of a {@link FleetPlan} counts and measures. Calls, jobs and web requests exist only in real meters. */
final class EmulatedApplication {

    private static final double SERVER_UTILIZATION = 0.85;
    private static final BacklogReading EMPTY_QUEUE =
            new BacklogReading("", Integer.MAX_VALUE, 0, BacklogCommand.NO_SIZE, List.of(), "");

    private final ProcessId process;
    private final EmulatedNode node;
    private final double callsPerSecond;
    private final DeploymentId[] deployments;
    private final LoadMeter[] meters;
    private final int workers;
    private final Set<String> readBacklogs = new HashSet<>();
    private final RandomGenerator random;
    private long advancedNanos = System.nanoTime();
    private double unmeasuredSeconds;
    private long measurements;

    EmulatedApplication(FleetPlan plan, int jvm, EmulatedNode node) {
        this.process = BenchNode.process(jvm);
        this.node = node;
        this.deployments = new DeploymentId[plan.perApplication()];
        this.meters = new LoadMeter[plan.perApplication()];
        this.workers = plan.workersPerApplication();
        this.callsPerSecond = FleetPlan.CALLS_PER_SECOND / plan.jvmsPerApplication();
        this.random = new SplittableRandom(jvm);
        for (int i = 0; i < meters.length; i++) {
            deployments[i] = BenchNode.deployment(plan.firstDeploymentOf(jvm) + i);
            meters[i] = new LoadMeter(advancedNanos);
            // Each deployment has about one call that stays open, so that the controller's totals can be checked.
            if (random.nextDouble() * plan.jvmsPerApplication() < 1) {
                begin(meters[i], advancedNanos);
            }
        }
    }

    void registerWith(EmulatedPusher pusher) {
        for (int i = 0; i < meters.length; i++) {
            pusher.register(new HandleId(deployments[i], i + 1), meters[i]);
        }
    }

    int handles() {
        return meters.length;
    }

    long ongoing() {
        return Stream.of(meters).mapToLong(LoadMeter::ongoing).sum();
    }

    /** Counts the calls since the last report, and measures about once a second. */
    void advance(PendingReadings readings, long nowNanos) {
        long passedNanos = nowNanos - advancedNanos;
        advancedNanos = nowNanos;
        for (LoadMeter meter : meters) {
            int calls = (int) (callsPerSecond * passedNanos / 1e9 + random.nextDouble());
            long nanos = Math.min(passedNanos, (long) (1e9 * FleetPlan.CALL_SECONDS * random.nextDouble(0.5, 1.5)));
            for (int call = 0; call < calls; call++) {
                begin(meter, nowNanos - nanos);
            }
            for (int call = 0; call < calls; call++) {
                meter.completed(nowNanos);
            }
        }
        unmeasuredSeconds += passedNanos / 1e9;
        if (unmeasuredSeconds > 0.9) {
            unmeasuredSeconds = 0;
            measure(readings, nowNanos);
        }
    }

    /** A real host leaves out up to two of three readings while none of its deployments changes much. */
    private void measure(PendingReadings readings, long nowNanos) {
        readings.note(new HostMetrics(process, ++measurements, 0, 1, List.of(), Optional.of(node.use(random))));
        readings.note(
                new ServerUse(
                        deployments[0],
                        process,
                        true,
                        SERVER_UTILIZATION,
                        Part.CPU.words(),
                        callsPerSecond * FleetPlan.CALL_SECONDS,
                        0,
                        SERVER_UTILIZATION,
                        new ServerUse.Progress(callsPerSecond, 0, "", /* onPurpose= */ 0),
                        /* startSeconds= */ 0,
                        /* sizeUnknown= */ false,
                        Optional.empty()),
                nowNanos);
        for (int i = 1; i <= workers; i++) {
            DeploymentId worker = deployments[i];
            readings.note(
                    new BacklogOffer(
                            worker,
                            false,
                            false,
                            Optional.of(EMPTY_QUEUE).filter(_ -> readBacklogs.contains(worker.name())),
                            new WorkerHealth(node.replicas(worker), 0, ""),
                            Optional.of(new ListenerState(false, "")),
                            Optional.empty()),
                    nowNanos);
        }
    }

    void obey(BacklogChanges changes) {
        readBacklogs.addAll(changes.read().keySet());
        changes.standBy().forEach(readBacklogs::remove);
    }

    private static void begin(LoadMeter meter, long nanos) {
        meter.queued(nanos);
        meter.assigned(nanos, false);
    }
}

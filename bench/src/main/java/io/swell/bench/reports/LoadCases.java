package io.swell.bench.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.OnOff;
import io.swell.bench.OnOff.Block;
import io.swell.bench.Rig;
import io.swell.bench.Rig.Measured;
import io.swell.bench.Samples;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.sender.Way;
import java.time.Duration;

/**
 * Runs {@link LoadCase}s one after another on one rig. Each case has its own processes, which leave when it ends. Costs
 * are measured against {@link #off off blocks}, so run one before the first case, after the last, and between groups of
 * cases.
 */
final class LoadCases {

    private static final int FIRST_HOST = 100_000;
    private static final int HOSTS = 10;
    private static final long INTERVAL_MICROS = 1_000_000;

    /** Several intervals: long enough for the controller to assign each process its time within the interval. */
    private static final Duration SETTLES = Duration.ofMillis(3_500);

    /** Slightly longer than the look-back period. */
    private static final Duration OFF_SETTLES = Duration.ofMillis(6_500);

    final OnOff onOff = new OnOff();
    private final Samples senderIdleMicrosPerSecond = new Samples();
    private final Rig rig;
    private int nextProcess;

    LoadCases(Rig rig) {
        this.rig = rig;
        rig.site.admitHosts(FIRST_HOST, HOSTS, false);
    }

    static String configuration(int deployments) {
        return BenchNode.QUIET + "swell.deployment-defaults.autoscaling { min-replicas = 0, max-replicas = 10,"
                + " target-ongoing-requests = 100000, look-back-period = 6s, downscale-delay = 1h }\n"
                + BenchNode.deployments(deployments);
    }

    /**
     * Runs both ways to report until their code is compiled: Swell's at ten times the measured rate, then one message
     * per handle at the measured rate.
     *
     * @param quickly most seconds for the first
     * @param naively most seconds for the second
     */
    void warmUp(LoadCase largest, int quickly, int naively) {
        begin(largest);
        rig.site.drive(Way.SWELL.label(), 1, INTERVAL_MICROS / 10);
        rig.awaitCompiled(Duration.ofSeconds(quickly));
        rig.site.drive(Way.PER_HANDLE.label(), 1, INTERVAL_MICROS);
        rig.awaitCompiled(Duration.ofSeconds(naively));
        end();
    }

    /** Measures a block without reports. */
    void off(Duration length) {
        Rig.sleep(OFF_SETTLES);
        Measured nothing = rig.measure(length);
        onOff.addOff(Block.ofController(nothing));
        senderIdleMicrosPerSecond.add(nothing.perSecond(nothing.senderMicros()));
    }

    void measure(LoadCase one, Duration length) {
        begin(one);
        rig.site.drive(one.way.label(), 1, INTERVAL_MICROS);
        Rig.sleep(SETTLES);
        Measured measured = rig.measure(length);
        rig.pause();
        if (one.isSwell()) {
            rig.site.requireEqualTotals();
        }
        JsonNode look = rig.sender.ask("look");
        BenchFailure.unless(
                look.get("handles").asLong() == (long) one.processes * one.handles, "handles are missing: " + look);
        one.add(measured, onOff.offs() - 1);
        end();
    }

    double senderIdleMicrosPerSecond() {
        return senderIdleMicrosPerSecond.median();
    }

    private void begin(LoadCase one) {
        rig.site.admit(nextProcess, one.processes);
        rig.site.create(nextProcess, one.processes, one.handles, one.deployments);
        nextProcess += one.processes;
    }

    private void end() {
        rig.pause();
        rig.sender.ask("leave");
        Rig.await(
                "the processes to leave",
                () -> rig.controller.ask("status").get("handles").asLong() == 0);
    }
}

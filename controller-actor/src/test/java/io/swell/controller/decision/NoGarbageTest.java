package io.swell.controller.decision;

import static io.swell.controller.load.Reported.A;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import com.typesafe.config.ConfigFactory;
import io.swell.controller.load.Reported;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.MetricsReport;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The load of a thousand deployments changes with every report, but too little to change a target. */
class NoGarbageTest {

    private static final int DEPLOYMENTS = 1_000;
    private static final int REPORTS = 400;
    private static final long SECOND = 1_000_000;

    private final Autoscaler autoscaler =
            new Autoscaler(SwellSettings.fromConfig(ConfigFactory.load()).controller(), () -> 0);
    private final String[] names = new String[DEPLOYMENTS];
    private long runningMicros;

    @Test
    void applyingAReportEntryAllocatesAlmostNothing() {
        Arrays.setAll(names, number -> "d" + number);
        autoscaler.load().admit(A, true, true);
        for (String name : names) {
            DeploymentId id = new DeploymentId(name);
            autoscaler.deploy(id, Declared.deployment().bounds(3, 3).config(), Declared.SLOTS, 0);
            autoscaler.observeRunning(id, 3);
        }
        for (int i = 1; i <= REPORTS; i++) {
            reportAndDecide(i);
        }

        long garbage = 0;
        for (int i = REPORTS + 1; i <= 2 * REPORTS; i++) {
            garbage += reportAndDecide(i);
        }

        assertThat(garbage / ((double) REPORTS * DEPLOYMENTS))
                .as("allocated bytes per entry")
                .isLessThan(32);
        assertThat(autoscaler.of(new DeploymentId("d7")).explain().atMicros()).isEqualTo(2 * REPORTS * SECOND / 10);
    }

    /** Returns the bytes that were allocated while the report was applied. */
    private long reportAndDecide(int cycle) {
        MetricsReport report = report(cycle);
        long nowMicros = cycle * SECOND / 10;
        long before = allocated();
        autoscaler.load().record(report, nowMicros);
        long garbage = allocated() - before;
        assertThat(autoscaler.decide(nowMicros)).isEmpty();
        return garbage;
    }

    private MetricsReport report(int sequence) {
        int running = 5 + sequence % 2;
        runningMicros += running * SECOND / 10;
        Reported report = Reported.by(A, sequence).on(sequence - 1).names(0, sequence == 1 ? names : new String[0]);
        for (int number = 0; number < DEPLOYMENTS; number++) {
            report.row(number, 1, new LoadSnapshot(0, running, 0, runningMicros, sequence, 0, 0, 0, 0));
        }
        return report.build();
    }

    private static long allocated() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }
}

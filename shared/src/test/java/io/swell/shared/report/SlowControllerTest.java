package io.swell.shared.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.config.MetricsPusherSettings;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** One process stands for many: its controller needs seconds for a snapshot, and keeps up with other reports. */
class SlowControllerTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final long STEP_NANOS = SECOND.toNanos() / 10;

    private final ProcessReports reports = new ProcessReports(
            new ProcessId("10.0.0.1:25520", 1),
            new MetricsPusherSettings(SECOND, SECOND, Duration.ofMillis(100), 2, 65_536),
            0);
    private final Queue<MetricsReport> mailbox = new ArrayDeque<>();
    private long now;
    private int worked;

    @Test
    void aControllerThatIsBehindCatchesUp() {
        run(90, true);

        assertThat(mailbox).hasSizeLessThan(2);
        assertThat(run(10, true)).isEqualTo(10);
    }

    @Test
    void reportsComeAsUsualAgainIfTheSlowControllerIsGone() {
        run(12, true);
        run(25, false);

        assertThat(run(10, false)).isEqualTo(10);
    }

    /** Returns the number of reports. */
    private int run(int seconds, boolean hasController) {
        int sent = 0;
        for (long end = now + seconds * SECOND.toNanos(); now < end; now += STEP_NANOS) {
            if (reports.dueNanos() <= now) {
                mailbox.addAll(reports.collect(now));
                sent++;
            }
            if (hasController
                    && !mailbox.isEmpty()
                    && ++worked == (mailbox.element().isSnapshot() ? 30 : 5)) {
                worked = 0;
                reports.acknowledged(new Term(1, 1), mailbox.remove().sequence(), SECOND);
            }
        }
        return sent;
    }
}

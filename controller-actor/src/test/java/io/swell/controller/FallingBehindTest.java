package io.swell.controller;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.dispatch.Envelope;
import akka.dispatch.MessageQueue;
import akka.dispatch.UnboundedMailbox;
import io.swell.controller.load.ClusterLoad;
import io.swell.controller.load.Receipt;
import io.swell.shared.config.MetricsPusherSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Readings;
import io.swell.shared.protocol.Term;
import io.swell.shared.report.ProcessReports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/**
 * Real reports in virtual time. A new controller needs 12 s for the snapshots of all processes, which is longer than any of them waits,
 * and keeps up with other reports. The controls have a plain mailbox, or pushers that take no late answer.
 */
class FallingBehindTest {

    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final int PROCESSES = 20;
    private static final int DEPLOYMENTS = 200;
    private static final int SNAPSHOT_PARTS = 2;
    private static final int MILLIS_PER_NAME = 3;
    private static final int STEP_MILLIS = 10;
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final List<ProcessReports> pushers = new ArrayList<>();
    private final long[] lastSent = new long[PROCESSES];
    private final ClusterLoad load = new ClusterLoad((ordinal, micros) -> {});
    private MessageQueue mailbox = new ControllerMailbox.NewestReports();
    private boolean takeLateAnswers;
    private long millis;
    private long busyUntilMillis;
    private int mostWaiting;

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void withAPlainMailboxAndWithoutLateAnswersItNeverRecovers() {
        mailbox = new UnboundedMailbox.MessageQueue();
        startPushers(false);
        busyUntilMillis = 30_000;

        run(150);
        int waiting = mailbox.numberOfMessages();
        run(150);

        assertThat(mailbox.numberOfMessages()).isGreaterThan(waiting + 5 * PROCESSES);
    }

    @Test
    void catchesUpAfterAPause() {
        startPushers(true);
        busyUntilMillis = 30_000;

        run(60);

        assertThat(mostWaiting).isLessThanOrEqualTo((PROCESSES + 1) * SNAPSHOT_PARTS);
        assertIsOnTime();
    }

    @Test
    void catchesUpWithPushersThatTakeNoLateAnswer() {
        startPushers(false);
        busyUntilMillis = 30_000;

        run(60);

        assertThat(mostWaiting).isLessThanOrEqualTo((PROCESSES + 1) * SNAPSHOT_PARTS);
        assertIsOnTime();
    }

    @Test
    void lateAnswersLetAControllerWithAPlainMailboxCatchUpInTheEnd() {
        mailbox = new UnboundedMailbox.MessageQueue();
        startPushers(true);

        run(1_200);

        assertIsOnTime();
    }

    private void assertIsOnTime() {
        assertThat(run(10)).isEqualTo(10 * PROCESSES);
        assertThat(load.deployments()).hasSize(DEPLOYMENTS).allMatch(each -> each.queued() == PROCESSES);
    }

    /** Those that take no late answer begin with the longest timeout that late answers would give them. */
    private void startPushers(boolean takeLate) {
        takeLateAnswers = takeLate;
        var settings = new MetricsPusherSettings(SECOND, SECOND.multipliedBy(takeLate ? 1 : 8), SECOND, 2, 4_096);
        for (int i = 0; i < PROCESSES; i++) {
            ProcessId process = new ProcessId("127.0.0.1:25520", i);
            ProcessReports pusher = new ProcessReports(process, settings, 0);
            for (int number = 0; number < DEPLOYMENTS; number++) {
                LoadMeter meter = new LoadMeter(0);
                meter.queued(0);
                pusher.register(new HandleId(new DeploymentId("some-deployment-" + number), number + 1), meter);
            }
            pushers.add(pusher);
            load.admit(process, true, false);
        }
    }

    /** Returns how many reports were acknowledged in time. */
    private int run(int seconds) {
        int inTime = 0;
        for (long end = millis + 1_000L * seconds; millis < end; millis += STEP_MILLIS) {
            for (ProcessReports pusher : pushers) {
                if (pusher.dueNanos() <= millis * 1_000_000) {
                    pusher.collect(millis * 1_000_000).forEach(this::send);
                }
            }
            if (millis >= busyUntilMillis && mailbox.hasMessages()) {
                inTime += read(((PushMetrics) mailbox.dequeue().message()).report()) ? 1 : 0;
            }
        }
        return inTime;
    }

    private void send(MetricsReport part) {
        lastSent[(int) part.process().uid()] = part.sequence();
        var message =
                new PushMetrics(part, KIT.system().ignoreRef(), KIT.system().ignoreRef(), Readings.NONE);
        mailbox.enqueue(
                ActorRef.noSender(),
                Envelope.apply(message, ActorRef.noSender(), KIT.system().classicSystem()));
        mostWaiting = Math.max(mostWaiting, mailbox.numberOfMessages());
    }

    private boolean read(MetricsReport part) {
        busyUntilMillis = millis + (long) MILLIS_PER_NAME * part.names().length;
        Receipt.Filed filed = load.record(part, millis * 1_000);
        assertThat(filed.refused()).isEmpty();
        int sender = (int) part.process().uid();
        return filed.receipt() instanceof Receipt.Held
                && (takeLateAnswers || part.sequence() == lastSent[sender])
                && pushers.get(sender).acknowledged(new Term(1, 1), part.sequence(), SECOND);
    }
}

package io.swell.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.load.account.RecentMisses;
import io.swell.controller.status.diagnosis.Seen;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.Part;
import io.swell.shared.load.Unexplained;
import io.swell.shared.measure.RouteTimes;
import io.swell.shared.protocol.ClusterStatus.Lateness;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LatenessTextTest {

    private static final DeploymentId SHOP = new DeploymentId("shop");

    private final RecentMisses misses = new RecentMisses();
    private final Seen seen = new Seen();
    private long micros;
    private long ended;
    private long allLate;
    private int busySlots = 80;

    /** The numbers are of the 100 requests of each second. */
    private Lateness play(int seconds, int late, int unexplained, int lateAndSlow) {
        for (int i = 0; i < seconds; i++) {
            micros += 1_000_000;
            ended += 100;
            allLate += late;
            misses.watch(ended, allLate, busySlots * micros, micros);
            misses.take(new Unexplained(SHOP, unexplained, lateAndSlow, "pay", 1.2, 0.02), micros);
        }
        seen.misses = misses.counts(micros);
        return LatenessText.of(seen.diagnosis(), "request").orElseThrow();
    }

    @Test
    void unexplainedRequestsStandBesideLateOnesUntilBothHaveEnded() {
        assertThat(play(20, 10, 30, 0))
                .extracting(Lateness::missesGoal, Lateness::cause, Lateness::sentence)
                .containsExactly(
                        true,
                        "unknown",
                        "10 % of the requests are late: they wait over 500ms for a free slot (max-ongoing-requests);"
                                + " 30 % of the requests are slow, and no known wait explains it: pay takes 1.2 s instead of 20 ms");
        assertThat(play(20, 0, 0, 0).sentence()).isEqualTo("no request is late");
        assertThat(misses.counts(micros + 20_000_000)).as("nothing is measured").isEmpty();
    }

    @Test
    void oneBurstDoesNotMissTheGoal() {
        assertThat(play(4, 100, 0, 0).missesGoal()).isFalse();
    }

    @Test
    void slotsThatSlowRequestsHoldAreNotTheCause() {
        assertThat(play(20, 80, 0, 0).cause()).isEqualTo("limit");
        assertThat(play(20, 80, 0, 35).cause()).isEqualTo("unknown");
    }

    @Test
    void threadsAreNotTheCauseIfNearlyAllRequestsAreSlowThoughTheirQueueCountsAsWork() {
        seen.queuedAt = Part.THREADS;
        busySlots = 400;

        assertThat(play(20, 90, 0, 50).cause()).isEqualTo("threads");
        assertThat(play(20, 90, 0, 90).cause()).isEqualTo("unknown");
    }

    @Test
    void theHeapIsTheCauseOnlyIfItsPausesAccountForTheLateShare() {
        seen.hosts.add(1, new HostUse(1, 0.2, false, 0, 0, List.of()).withPauses(0.05, 0));

        assertThat(play(20, 4, 0, 0).cause()).isEqualTo("heap");
        assertThat(play(20, 60, 0, 0).cause()).isEqualTo("limit");
    }

    @Test
    void shortPausesDoNotExplainWhatAPoolMakesLate() {
        seen.queuedAt = Part.CONNECTIONS;
        seen.inside = Part.CONNECTIONS;
        seen.hosts.add(1, new HostUse(1, 0.2, false, 0, 0, List.of()).withPauses(0.04, 80));
        assertThat(play(20, 6, 0, 0).cause()).isEqualTo("connections");

        seen.hosts.add(1, new HostUse(1, 0.2, false, 0, 0, List.of()).withPauses(0.05, 900));
        assertThat(play(20, 6, 0, 0).cause()).isEqualTo("heap");
    }

    /** A minute of quick requests, and then 20 s with these, as a node judges them. */
    private Lateness afterSlowOnes(int slowOfTen, boolean arePacedByCaller) {
        RouteTimes times = new RouteTimes();
        for (int second = 0; second < 80; second++) {
            for (int request = 0; request < 10; request++) {
                long nanos = second >= 60 && request < slowOfTen ? 3_000_000_000L : 20_000_000;
                times.judge(new RouteTimes.Ended("POST /a", 0, nanos, true, arePacedByCaller), 500_000_000);
            }
            micros += 1_000_000;
            ended += 10;
            misses.watch(ended, 0, micros, micros);
            times.everySecond(SHOP).ifPresent(found -> misses.take(found, micros));
        }
        seen.misses = misses.counts(micros);
        return LatenessText.of(seen.diagnosis(), "request").orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"1, false, true", "3, false, true", "3, true, false", "10, true, false", "10, false, true"})
    void slowRequestsShowButMissTheGoalOnlyIfNoCallerCanHaveCausedThem(
            int slowOfTen, boolean arePacedByCaller, boolean missesGoal) {
        Lateness lateness = afterSlowOnes(slowOfTen, arePacedByCaller);

        assertThat(lateness.sentence()).contains("POST /a takes 3 s instead of 20 ms");
        assertThat(lateness.missesGoal()).isEqualTo(missesGoal);
    }
}

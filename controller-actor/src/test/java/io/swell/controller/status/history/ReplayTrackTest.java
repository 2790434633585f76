package io.swell.controller.status.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.ServiceTimes;
import io.swell.shared.protocol.history.ReplayHistory;
import io.swell.shared.protocol.hosts.ActorUse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplayTrackTest {

    private static final DeploymentId ECHO = new DeploymentId("echo");
    private static final long HOUR = 3_600_000;
    private static final long START = 1_000 * HOUR;

    private final StartSample starts = new StartSample();
    private final ReplayTrack track = new ReplayTrack(starts);

    private ReplayHistory hourFrom(long millis) {
        return track.between(ECHO, millis, millis + HOUR);
    }

    @Test
    void keepsEachSecondForAnHourInLessThanSixKilobytes() {
        track.arrived(START + 1_000, START + 2_000, 97, 1);
        track.arrived(START + 2_500, START + 4_000, 9, 1);
        track.arrived(START + HOUR - 1_000, START + HOUR, 1, 1);
        assertThat(hourFrom(START).arrivals()).startsWith(0, 97, 3, 6, 0).endsWith(0, 1);

        track.arrived(START + HOUR + 4_000, START + HOUR + 5_000, 2, 1);
        assertThat(hourFrom(START + HOUR).arrivals()).startsWith(0, 0, 0, 0, 2, 0);
        assertThat(ReplayTrack.MOST_BYTES).isLessThan(6_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {129, 133, 1_000, 77_777, 600_000})
    void roundingOfLargeCountsEvensOut(int rate) {
        track.arrived(START, START + HOUR, 3_600L * rate, 1);

        int[] counts = hourFrom(START).arrivals();
        assertThat(Arrays.stream(counts).average().orElseThrow()).isCloseTo(rate, withinPercentage(0.01));
        assertThat(Arrays.stream(counts)).allMatch(count -> Math.abs(count - rate) < 0.075 * rate);
    }

    @Test
    void manyStartsAtOnceDoNotDisplaceEarlierOnes() {
        starts.add(START / 1_000, 7);
        starts.add(START / 1_000 + 60, 8);
        IntStream.rangeClosed(101, 400).forEach(millis -> starts.add(START / 1_000 + 120, millis));

        assertThat(hourFrom(START).starts())
                .extracting(ReplayHistory.Start::millis)
                .hasSize(StartSample.MOST)
                .startsWith(7, 8, 101)
                .endsWith(400);
    }

    @Test
    void keepsAnActorsOwnTimeThoughANewHostKnowsLess() {
        ActorUse children = new ActorUse(ActorUse.Kind.INNER_QUEUE, 4, 0.125, true, 4);
        track.measured(children);
        track.measured(new ActorUse(ActorUse.Kind.UNKNOWN, 0, 0.001, true));
        track.served(START, START + 5_000, new ServiceTimes(ECHO, 9, new int[] {0, 8}));
        ReplayTrack copy = new ReplayTrack(new StartSample());
        copy.take(hourFrom(START));

        assertThat(hourFrom(START).serviceSeconds()).startsWith(4, 0);
        assertThat(copy.between(ECHO, START, START + HOUR).actor()).contains(children);
    }

    @Test
    void theTripCountsForAnActorThatGetsNoMessageAhead() {
        track.measured(new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.2, true, 1));
        track.worked(START + 2_000, new DeploymentSample.Work(8, 2_000_000));
        track.served(START, START + 5_000, new ServiceTimes(ECHO, 1.6, new int[] {0, 8}));

        assertThat(hourFrom(START).serviceSeconds()).startsWith(2, 0);
    }

    @Test
    void aCopyThatIsTakenTwiceHasTheSameValues() {
        track.arrived(START, START + 2_000, 900, 1);
        track.served(START + 15_000, START + 35_000, new ServiceTimes(ECHO, 2, new int[] {0, 8}));
        starts.add(START / 1_000, 3_000);
        ReplayTrack copy = new ReplayTrack(new StartSample());

        copy.take(hourFrom(START));
        copy.take(hourFrom(START));

        assertThat(hourFrom(START).ends()).startsWith(2, 6, 0);
        assertThat(copy.between(ECHO, START, START + HOUR))
                .usingRecursiveComparison()
                .isEqualTo(hourFrom(START));
    }

    @Test
    void periodsEndWithRoundsOfReportsAndWithUrgentReportsThatReplaceThem() {
        ArrivalPeriods periods = new ArrivalPeriods(START * 1_000 + 370_000, 0);
        List<Long> ends = new ArrayList<>();

        for (long millis : new long[] {400, 995, 1_010, 2_030, 2_800, 2_900, 4_000}) {
            if (periods.endsAt(millis * 1_000)) {
                periods.end(millis * 1_000);
                ends.add(periods.endMillis() - START);
            }
        }

        assertThat(ends).containsExactly(1_000L, 2_000L, 2_800L, 4_000L);
    }
}

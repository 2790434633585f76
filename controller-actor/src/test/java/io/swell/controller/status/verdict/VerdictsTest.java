package io.swell.controller.status.verdict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.controller.nodes.PoolTerms;
import io.swell.controller.status.cure.Relief;
import io.swell.controller.status.cure.Remedy;
import io.swell.controller.status.verdict.ServerSample.Condition;
import io.swell.controller.status.verdict.ServerSample.Requests;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.EarlyRequests;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.ServerStatus.Verdict;
import io.swell.shared.protocol.ServerStatus.VerdictTotals;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Ten requests a second fill a node. It starts in 40 s, and is kept for 60 s. */
class VerdictsTest {

    private static final DeploymentId SHOP = new DeploymentId("shop");
    private static final PoolTerms TERMS = new PoolTerms(1, 99, 0, 40, 60);
    private static final int DAY = 86_400;

    private Verdicts verdicts = new Verdicts();
    private Requests requests = new Requests(0, 0, 0, 0);
    private List<Remedy> cures = List.of();
    private Condition condition = Condition.SOUND;
    private long second = 1_800_000_000;

    private void run(int seconds, int nodes, int wanted, double load) {
        int step = seconds < DAY ? 1 : 15;
        long arrived = Math.round(10 * load * step);
        double busy = Math.min(load, nodes);
        for (long end = second + seconds; second < end; second += step) {
            requests = new Requests(
                    load > nodes ? 50 : 0,
                    requests.arrived() + arrived,
                    requests.ended() + Math.round(10 * busy * step),
                    requests.late() + (load > nodes ? arrived : 0));
            verdicts.observe(
                    SHOP,
                    new ServerSample(second * 1_000_000, second * 1_000, nodes, wanted, busy, requests, condition, 0.5),
                    TERMS);
        }
    }

    private void failOver(int seconds) {
        byte[] saved = verdicts.takeChanged().orElseThrow();
        verdicts = new Verdicts();
        assertThat(verdicts.restore(saved)).isTrue();
        requests = new Requests(0, 0, 0, 0);
        second += seconds;
    }

    private VerdictContext context() {
        return new VerdictContext(true, 0.01, true, cures);
    }

    private Verdict verdict() {
        return verdicts.of(SHOP, TERMS, context(), true).orElseThrow();
    }

    private VerdictTotals totals() {
        return verdict().totals();
    }

    @Test
    void requestsFromBeforeAFirstReportCountOnceAndAreLateForAll() {
        run(1, 2, 2, 1);
        verdicts.add(SHOP, new EarlyRequests(500, 200));
        run(100, 2, 2, 1);

        assertThat(totals().requests()).isEqualTo(1_500);
        assertThat(totals().late())
                .isEqualTo(totals().swellLate())
                .isEqualTo(totals().hpaLate())
                .isEqualTo(200);
    }

    @Test
    void comparesTheHoursWithTheController() {
        run(6 * DAY, 5, 3, 2);

        assertThat(verdict().sentence())
                .isEqualTo(
                        "Let Swell lead your autoscaler: that would cost less. In 6 days you ran 720 node-hours, and 0 % of the requests were late."
                                + " An autoscaler that follows Swell would have run 432 node-hours (40 % less), and an estimated 0 % would have been late."
                                + " In control, Swell would have run 576 node-hours,"
                                + " with its controller, and an estimated 0 % would have been late. Swell would cost 20 % less.");
    }

    @Test
    void saysWhenItIsTooEarlyAndWhenSwellWouldCostMore() {
        run(61, 2, 2, 1);
        assertThat(verdict().sentence()).startsWith("It is too early for a verdict: 60 s");

        run(540, 2, 2, 1);
        assertThat(verdict().sentence())
                .startsWith("Keep your set-up: Swell would bring no clear gain. In 10 minutes you ran 20 node-minutes")
                .endsWith("cost 50 % more.");
        assertThat(verdict().notes().get(0)).endsWith("Without it, Swell would cost the same.");
    }

    @Test
    void aNodeOfSwellIsPaidUntilItHasDrainedAndServesOnlyAfterItsStart() {
        run(1_001, 3, 1, 0.5);
        assertThat(totals().swellNodeSeconds()).isEqualTo(1_000 + 2 * (60 + 20));

        run(200, 3, 3, 2);
        // The queue of 40 s takes another 40 s to clear.
        assertThat(totals().swellLate()).isCloseTo(80 * 20, within(60L));
        assertThat(totals().late()).isZero();
    }

    @Test
    void anHpaRequestsItsNodesLaterAndKeepsThemForItsWindow() {
        run(1_001, 3, 1, 0.5);
        assertThat(totals().hpaNodeSeconds()).isEqualTo(1_000 + 2 * 67);

        run(201, 3, 3, 2);
        assertThat(totals().hpaNodeSeconds()).isEqualTo(1_201 + 2 * 67 + 2 * (200 - 22));
        assertThat(totals().hpaLate()).isCloseTo(2 * (22 + 40) * 20, within(100L));
    }

    @Test
    void continuesAVerdictWithoutFiguresForAnHpa() {
        ByteBuffer old = ByteBuffer.allocate(86).put((byte) 1).put((byte) 1);
        old.putChar((char) 4).put("shop".getBytes(UTF_8)).putChar((char) 2).putFloat(0.5f);
        old.putLong(10_000).putLong(0).putLong(9_000).putInt(1).putLong(0);
        IntStream.of(9, 27, 18, 90, 3, 5, 0, 0, 0).forEach(old::putFloat);

        assertThat(verdicts.restore(old.array())).isTrue();
        assertThat(totals()).isEqualTo(new VerdictTotals(9, 0, 0, 27, 18, 90, 3, 5, 18, 5));

        second = 10;
        run(1, 3, 2, 1);
        assertThat(verdicts.takeChanged().orElseThrow()).startsWith(old.array());
    }

    @Test
    void continuesAVerdictWithFiguresForAnHpa() {
        byte[] stored = HexFormat.of()
                .parseHex("0101000473686f7000023f000000" + "0000000000002710" + "0000000000000000" + "0000000000002328"
                        + "00000001" + "0000000000000000"
                        + "41100000" + "41d80000" + "41900000" + "42b40000" + "40400000" + "40a00000"
                        + "000000000000000000000000"
                        + "010002" + "41a80000" + "40800000");

        assertThat(verdicts.restore(stored)).isTrue();
        assertThat(totals()).isEqualTo(new VerdictTotals(9, 0, 0, 27, 18, 90, 3, 5, 21, 4));
    }

    @Test
    void theStartOfARealNodeIsPaidToo() {
        run(200, 1, 1, 0.5);
        run(101, 2, 1, 0.5);

        assertThat(totals().ranNodeSeconds()).isEqualTo(200 + 40 + 200);
    }

    @Test
    void swellBeginsWithTheNodesThatJoinInTheFirstMinutes() {
        run(30, 1, 1, 0.8);
        run(100, 3, 3, 2.4);

        assertThat(totals().swellLate()).isZero();
        assertThat(totals().swellNodeSeconds()).isEqualTo(totals().ranNodeSeconds());
    }

    @Test
    void aRolloutCostsBothSidesTheSame() {
        run(200, 2, 2, 1);
        run(5, 3, 2, 1);
        run(100, 2, 2, 1);

        assertThat(totals().hpaNodeSeconds()).isEqualTo(totals().ranNodeSeconds());
        assertThat(totals().swellNodeSeconds()).isEqualTo(totals().ranNodeSeconds());
    }

    @Test
    void nodesThatKeepLeavingAndRejoiningAreNoStarts() {
        run(201, 4, 4, 1);
        for (int i = 0; i < 50; i++) {
            run(5, 1, 4, 1);
            run(5, 4, 4, 1);
        }

        assertThat(totals().ranNodeSeconds()).isEqualTo(4 * 700);
        assertThat(totals().swellNodeSeconds()).isEqualTo(4 * 700);
    }

    @Test
    void aSettingComesBeforeAnyNodes() {
        run(200, 2, 2, 1);
        run(1_000, 2, 6, 3);
        assertThat(verdict().sentence())
                .startsWith("Let Swell lead your autoscaler: far fewer requests would be late.");

        cures = List.of(new Remedy.Worded(Part.CONNECTIONS, Relief.LIKELY, Map.of("size", "40"), 1, ""));
        assertThat(verdict().sentence()).startsWith("First set size to 40: then 1 node would do.");
    }

    @Test
    void promisesNothingBehindAFullDatabase() {
        run(200, 2, 2, 1);
        condition = Condition.STALLED;
        cures = List.of(new Remedy.Usual(Part.DATABASE, Relief.UNLIKELY));
        run(400, 2, 6, 3);

        assertThat(totals().swellLate()).isEqualTo(totals().late());
        assertThat(verdict().sentence()).startsWith("More nodes would probably not help");
    }

    @Test
    void anUnevenLoadGetsNoPromiseUnlessAnOverloadHasLeftIt() {
        run(200, 2, 6, 1);
        run(100, 2, 6, 3);
        condition = Condition.UNEVEN;
        run(100, 2, 6, 3);
        assertThat(totals().swellLate()).isZero();

        run(10, 2, 6, 1);
        run(100, 2, 6, 3);
        assertThat(totals().swellLate()).isEqualTo(100 * 30);
    }

    @Test
    void nodesThatFollowSwellGetNoPromiseOfFewerLateRequests() {
        run(30, 1, 1, 0.5);
        run(45, 1, 3, 0.9);
        run(25, 1, 3, 1.5);
        run(300, 3, 3, 2);

        assertThat(totals().late()).isPositive().isEqualTo(totals().swellLate()).isEqualTo(totals().hpaLate());
        assertThat(totals().hpaNodeSeconds()).isCloseTo(totals().ranNodeSeconds(), within(20.0));
        assertThat(verdict().sentence()).startsWith("Keep your set-up: your nodes follow");
    }

    @Test
    void nodesThatComeMinutesLaterDoNotFollowSwell() {
        run(30, 1, 1, 0.5);
        run(70, 1, 3, 0.9);
        run(120, 1, 3, 1.5);
        run(300, 3, 3, 2);

        assertThat(totals().hpaLate()).isZero();
        assertThat(verdict().sentence()).startsWith("Let Swell lead");
    }

    @Test
    void overloadedNodesMakeItAGuess() {
        run(200, 2, 2, 1);
        run(1_000, 2, 6, 3);

        assertThat(totals().guessedSeconds()).isEqualTo(1_000);
        assertThat(totals().swellLate()).isBetween(40 * 30L, 60 * 30L);
        assertThat(verdict().sentence()).endsWith("mostly a guess.");
        assertThat(verdict().timeline()).last().matches(step -> step.guessed() == 1 && step.late() == 1);
    }

    @Test
    void nodesForAQueueThatSwellWouldNotHaveHadDoNotCount() {
        run(200, 2, 5, 1.5);
        run(1_000, 2, 9, 3);

        assertThat(verdict().timeline()).allMatch(step -> step.swell() == 5);
    }

    @Test
    void aUtilizationThatNoNodeHasComeNearMakesItAGuess() {
        run(600, 10, 2, 1.5);

        assertThat(verdict().notes()).anyMatch(note -> note.contains("guess for 9 minutes in which its nodes"));
    }

    @Test
    void theNextControllerContinuesAndNamesTheGap() {
        run(601, 3, 1, 0.3);
        failOver(44);
        run(101, 3, 3, 0.3); // it holds the nodes that it finds

        assertThat(totals()).isEqualTo(new VerdictTotals(700, 45, 100, 2_100, 700 + 160, 2_100, 0, 0, 700 + 2 * 67, 0));
        assertThat(verdict().notes()).contains("Gaps of 45 s in all count on neither side.");
    }

    @Test
    void aClockThatIsBehindLosesNothing() {
        run(601, 3, 1, 0.3);
        failOver(-DAY);
        run(101, 3, 1, 0.3);

        assertThat(totals().ranNodeSeconds()).isEqualTo(2_100);
        assertThat(totals().gapSeconds()).isZero();
    }

    @Test
    void keepsThirtyDaysInAFewKilobytes() {
        run(40 * DAY, 9, 2, 1);
        run(31 * DAY, 2, 2, 1);

        assertThat(verdict().sentence()).contains("In 30 days", "50 % more");
        assertThat(verdict().timeline()).hasSizeBetween(250, 254);
        assertThat(verdicts.takeChanged().orElseThrow()).hasSizeLessThan(14_000);

        verdicts.pause(SHOP, 1_000 * (second + 31 * DAY));
        assertThat(verdicts.of(SHOP, TERMS, context(), false)).isEmpty();
    }

    @Test
    void refusesBytesThatAreCutOffOrOfALaterFormat() {
        run(30, 1, 1, 0.5);
        byte[] saved = verdicts.takeChanged().orElseThrow();

        assertThat(IntStream.range(0, saved.length)
                        .filter(length -> new Verdicts().restore(Arrays.copyOf(saved, length))))
                .as("only the length without the appendix")
                .hasSize(1);
        saved[0]++;
        assertThat(new Verdicts().restore(saved)).isFalse();
    }
}

package io.swell.controller.autoscaling.adaptive;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.adaptive.Interval.Pace;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The terms of the rule, on loads without chance. A replica has ten slots, starts in a minute, and needs no new node unless a test says so. */
class RuleTest {

    private AdaptiveSizing sizing = new AdaptiveSizing(0.5, 0.01, 10, 1_000, 1);
    private Facts facts = SampleFacts.ofReplicas(Facts.ofSlots(10).account(), 60, 0, false, false);
    private int target = 1;
    private double lateShare;
    private Pace pace = Pace.USUAL;

    /** Returns the highest target. */
    private int see(int seconds, double arrivals, double ended, double running, double waiting) {
        int highest = 0;
        for (int second = 0; second < seconds; second++) {
            target = sizing.observe(
                    new Interval(
                            1,
                            arrivals,
                            ended,
                            lateShare * ended,
                            waiting,
                            running,
                            running / 10,
                            10,
                            target,
                            false,
                            pace),
                    facts);
            highest = Math.max(highest, target);
        }
        return highest;
    }

    /** Requests of 200 ms that fill so many nodes. */
    private int load(int seconds, double nodes) {
        return see(seconds, 50 * nodes, 50 * nodes, 10 * nodes, 0);
    }

    @Test
    void aDecisionIsASum() {
        load(600, 1.6);

        assertThat(sizing.result("the load", "node")).isEqualTo("the load needs 3 nodes");
        assertThat(sizing.sum("request")).isEqualTo("80 requests/s need 1.6 busy + 0.5 reserve");
    }

    @Test
    void oneWaveIsHeldForThreeMinutes() {
        load(600, 0.3);
        load(300, 3);

        load(100, 0.3);
        assertThat(sizing.result("the load", "node"))
                .matches("the load needs 1 node, but 4 stay for another \\d+ s, after a peak");

        load(100, 0.3);
        assertThat(load(3_600, 0.3)).isOne();
    }

    @Test
    void aShorterHoldAlsoAppliesToTheWaveThatIsHeld() {
        load(600, 0.3);
        load(300, 3);
        load(100, 0.3);
        assertThat(target).isEqualTo(4);

        sizing.keepAfterPeak(10);

        assertThat(load(1, 0.3)).isOne();
    }

    @Test
    void burstsThatHaveComeBackKeepTheirReplicasThroughAFailOverUntilTheyAreOverdue() {
        for (int burst = 0; burst < 2; burst++) {
            load(840, 0.3);
            load(60, 3);
        }
        load(300, 0.3);
        byte[] saved = sizing.save(1.5);
        sizing = new AdaptiveSizing(0.5, 0.01, 10, 1_000, 1);
        sizing.restore(saved);

        load(900, 0.3);
        assertThat(sizing.result("the load", "node"))
                .matches(".*, but 4 stay for another \\d+ min, since bursts that need .* have recurred");
        assertThat(sizing.burstRate()).isBetween(135.0, 150.0);

        load(700, 0.3);
        assertThat(target).isOne();
    }

    @Test
    void aStaircaseIsOneWave() {
        for (double nodes : new double[] {0.3, 1, 2, 4, 8, 4, 2, 0.3}) {
            load(240, nodes);
        }

        assertThat(target).isOne();
    }

    @Test
    void codeThatWarmsUpBetweenTwoStagesMakesNoSecondWave() {
        load(300, 0.3);
        see(60, 100, 100, 50, 0);
        load(240, 2);
        load(240, 6);

        load(240, 0.3);

        assertThat(target).isOne();
    }

    @Test
    void requestsThatGetHeavierTwiceAtTheUsualRateAreWaves() {
        load(3 * 3_600, 2);
        for (int wave = 0; wave < 2; wave++) {
            see(180, 100, 100, 80, 0);
            load(600, 2);
        }

        assertThat(target).isGreaterThanOrEqualTo(8);
    }

    @Test
    void aNodeStaysAtALoadThatWouldNotStartIt() {
        facts = SampleFacts.ofReplicas(facts.account(), 0, 60, false, false);
        load(6 * 3_600, 4.4);
        load(600, 4.7);
        assertThat(target).isEqualTo(5);

        load(600, 5.2);
        load(600, 4.7);
        assertThat(sizing.result("the load", "node"))
                .endsWith("needs 5 nodes, but 6 stay, since it is close to needing them again");

        load(600, 4.4);
        assertThat(target).isEqualTo(5);
    }

    @Test
    void aShortQueueDoesNotProveALargeFleetFull() {
        load(600, 20);
        int before = target;
        lateShare = 0.001;

        for (int waiting = 10; waiting < 70; waiting++) {
            assertThat(see(1, 1_000, 1_000, 200, waiting)).isLessThanOrEqualTo(before);
        }
    }

    @Test
    void aStallAndItsBacklogAreReportedButBuyNoReserveEvenAfterAFailOver() {
        load(6 * 3_600, 19.5);
        lateShare = 1;
        pace = Pace.STALLED;
        load(1_200, 19.5);
        pace = Pace.USUAL;
        see(120, 975, 1_400, 280, 20_000);
        byte[] saved = sizing.save(1);
        sizing = new AdaptiveSizing(0.5, 0.01, 10, 1_000, 1);
        sizing.restore(saved);

        lateShare = 0;
        load(1_200, 19.5);

        assertThat(target).isEqualTo(20);
        assertThat(sizing.breach()).startsWith("misses its goal");
    }

    @Test
    void theWarmUpOutlastsAFailOver() {
        facts = SampleFacts.ofReplicas(facts.account(), 0, 60, false, false);
        facts.account().cold().warmedUp(Duration.ofSeconds(25));
        load(1, 1);
        byte[] saved = sizing.save(1);
        sizing = new AdaptiveSizing(0.5, 0.01, 10, 1_000, 1);
        sizing.restore(saved);
        facts = SampleFacts.ofReplicas(Facts.ofSlots(10).account(), 0, 60, false, false);

        load(1, 1);

        assertThat(sizing.startTime()).startsWith("a node starts in 85 s");
    }

    @Test
    void aQueueOfAnyLengthAddsHalfOfTheLoad() {
        load(600, 10);

        assertThat(see(600, 500, 500, 100, 1_000_000)).isEqualTo(17);
    }

    @Test
    void replicasStayUntilTheirBacklogIsGone() {
        load(600, 10);
        int before = target;

        see(600, 0, 50 * before, 10 * before, 1_000_000);

        assertThat(target).isBetween(before, 17);
    }

    @Test
    void aLateQueueKeepsItsReplicasAndGetsAnotherIfItGrows() {
        load(600, 1);
        lateShare = 1;
        see(600, 25, 25, 5, 30);
        assertThat(target).isEqualTo(2);

        for (int waiting = 30; waiting < 60; waiting++) {
            see(1, 60, 59, 12, waiting);
        }
        assertThat(target).isEqualTo(3);
    }

    @Test
    void theDiscountForAWarmUpDoesNotLowerTheCost() {
        load(600, 1.6);
        pace = Pace.WARMING;

        see(20, 80, 80, 4, 0);

        assertThat(sizing.sum("request")).startsWith("80 requests/s need 1.6 busy");
    }

    @Test
    void aStallAddsNothing() {
        load(600, 0.5);
        pace = Pace.STALLED;

        assertThat(see(60, 25, 0, 1_000, 1_000)).isOne();
    }

    @Test
    void requestsThatAPauseHasDelayedAreNoBurst() {
        see(600, 2_000, 2_000, 6, 0);
        see(3, 0, 0, 6, 0);

        assertThat(see(1, 8_000, 8_000, 10, 0)).isOne();
        assertThat(see(60, 2_000, 2_000, 6, 0)).isOne();
    }

    @Test
    void aCallerWithLimitedConnectionsGetsTimeToCatchUpAfterAPause() {
        see(600, 2_000, 2_000, 5, 0);
        see(3, 0, 0, 10, 1_000);
        lateShare = 0.5;

        assertThat(see(9, 2_800, 2_800, 7, 1_000)).isOne();
        assertThat(see(9, 2_800, 2_800, 7, 1_100)).as("if the queue stays").isEqualTo(2);
    }

    @Test
    void theFirstSlowRequestsAddNothingAndDoNotSetTheCostOfLaterOnes() {
        assertThat(see(3, 1, 1, 10, 0)).isOne();
        assertThat(see(60, 0, 0, 0, 0)).isOne();
        assertThat(see(60, 200, 200, 2, 0)).isOne();
    }

    @Test
    void slowerRequestsGetANodeWithinSecondsAfterACalmDay() {
        see(86_400, 40, 40, 4, 0);

        assertThat(see(18, 40, 17, 10, 200)).isGreaterThan(1);
    }

    @Test
    void contendedCallsKeepTheCostThatTheyHadWhenReplicasWereLastFull() {
        pace = Pace.CONTENDED;
        for (double replicas : new double[] {8, 4}) {
            for (int second = 0; second < 60; second++) {
                target = (int) replicas;
                see(1, 100, 100, 10 * replicas, 5);
            }
        }
        see(30, 100, 100, 0.5, 0); // calls fail instantly

        see(600, 100, 100, 10, 0);
        assertThat(target).isEqualTo(5);

        pace = Pace.USUAL;
        see(200, 100, 100, 10, 0);
        assertThat(target).isEqualTo(2);
    }

    @Test
    void chanceKeepsNoReplicasForALoadThatNeedsNoReserve() {
        load(6 * 3_600, 9.5);

        assertThat(see(1, 525, 525, 105, 0)).isEqualTo(10);
        assertThat(load(2, 12)).isGreaterThan(10);
    }

    @Test
    void theReserveAndTheWarningFollowTheLateRequests() {
        load(6 * 3_600, 19.5);
        assertThat(target).isEqualTo(20);
        assertThat(sizing.breach()).isEmpty();

        lateShare = 0.1;
        load(3_600, 19.5);
        assertThat(target).isEqualTo(23);
        assertThat(sizing.breach()).startsWith("misses its goal: 1.");

        lateShare = 0;
        load(6 * 3_600, 19.5);
        assertThat(sizing.breach()).isEmpty();
    }

    @Test
    void cheapReplicasAreAddedWhileTheGoalIsAtRisk() {
        lateShare = 0.01;
        assertThat(load(4_000, 0.3)).isOne();

        facts = SampleFacts.ofReplicas(facts.account(), 60, 0, false, true);
        assertThat(load(10, 0.3)).isEqualTo(3);

        lateShare = 0;
        load(4_000, 0.3);
        assertThat(target).isOne();
    }

    @Test
    void noNumberOfReplicasIsAdvisedForAStall() {
        load(4_000, 0.3);
        pace = Pace.STALLED;
        lateShare = 1;
        load(120, 0.3);

        assertThat(sizing.breach()).isNotEmpty();
        assertThat(sizing.replicasForGoal()).isEmpty();
    }
}

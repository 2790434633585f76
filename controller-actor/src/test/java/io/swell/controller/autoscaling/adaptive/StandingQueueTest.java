package io.swell.controller.autoscaling.adaptive;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.slots.ActorCounts;
import io.swell.controller.load.slots.ActorStates;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.load.slots.NodeRoom;
import io.swell.controller.load.slots.SlotConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

/** Nodes of one processor, which come 20 s after their order. Each does 40 messages a second. */
class StandingQueueTest {

    private static final int MOST_NODES = 40;
    private static final int START_SECONDS = 20;

    private final StandingQueue rule = new StandingQueue();
    private final LoadAccount account = new LoadAccount(SlotConfig.fixed(1));
    private double nodes = 1;
    private double cpuShare = 1;
    private double arrivalsPerEnd = 1;

    /** Returns the processors of each trial. */
    private List<Double> play(int seconds, IntSupplier open, DoubleUnaryOperator usefulNodes) {
        account.take(new ActorStates(true, 0, 0, true, ActorCounts.NONE), 1);
        ActorHosts hosts = new ActorHosts() {
            @Override
            public NodeRoom room() {
                return new NodeRoom(nodes, MOST_NODES - nodes, 1);
            }
        };
        List<Double> trials = new ArrayList<>();
        int orderedAt = 0;
        for (int second = 0; second < seconds; second++) {
            int messages = open.getAsInt();
            double busy = Math.min(nodes, messages);
            double ended = 40 * usefulNodes.applyAsDouble(busy);
            account.take(new CallUse(cpuShare * busy, busy, 0, 0, 0));
            Interval interval = new Interval(
                    1,
                    arrivalsPerEnd * ended,
                    ended,
                    0,
                    messages - busy,
                    busy,
                    busy,
                    1,
                    (int) nodes,
                    false,
                    Interval.Pace.USUAL);
            double tried = rule.observe(
                    interval, messages, new Facts(account, 0, START_SECONDS, false, false, hosts), START_SECONDS);
            if (tried > 0 && !trials.contains(tried)) {
                trials.add(tried);
                orderedAt = second;
            }
            nodes = tried > 0 && second == orderedAt + START_SECONDS ? tried : nodes;
        }
        return trials;
    }

    @Test
    void growsWhileTheThroughputRisesAndTheSendersCanUseIt() {
        assertThat(play(600, () -> 12, busy -> busy)).containsExactly(4.0, 8.0, 12.0);
    }

    @Test
    void stopsAfterATrialThatHasNotHelped() {
        assertThat(play(600, () -> 100, busy -> Math.min(4, busy))).containsExactly(4.0, 8.0);
    }

    @Test
    void aMomentOrdersNothing() {
        assertThat(play(9, () -> 8, busy -> busy)).isEmpty();
    }

    @Test
    void aQueueBeforeASlowDatabaseOrdersNothing() {
        cpuShare = 0.2;

        assertThat(play(600, () -> 100, busy -> busy)).isEmpty();
    }

    @Test
    void aQueueThatTimeoutsKeepLevelIsLeftToTheForecast() {
        arrivalsPerEnd = 1.3;

        assertThat(play(600, () -> 100, busy -> busy)).isEmpty();
    }

    @Test
    void soIsOneOfRandomArrivalsThatJustFillTheCpu() {
        SplittableRandom random = new SplittableRandom(1);
        double[] queue = {300};

        assertThat(play(300, () -> (int) (queue[0] += random.nextGaussian(0, Math.sqrt(80))), busy -> busy))
                .isEmpty();
    }
}

package io.swell.controller.status.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.controller.load.slots.CallUse;
import io.swell.controller.status.history.DeploymentSample.Levels;
import io.swell.controller.status.history.DeploymentSample.Requests;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.DeploymentHistory.Measure;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterHistoryTest {

    private static final DeploymentId ECHO = new DeploymentId("echo");
    private static final long HOUR = 3_600_000;
    private static final long START = 1_000 * HOUR;

    private final ClusterHistory history = new ClusterHistory();

    private void sample(long from, long to, DeploymentSample... changed) {
        history.add(new ClusterSample(from, to, List.of(changed), List.of(), Map.of()));
    }

    private static DeploymentSample echo(long arrivals, double ongoing, int running) {
        return new DeploymentSample(
                ECHO,
                new Requests(arrivals, 0, 0, 0),
                ongoing,
                new Levels((int) ongoing, 0, running, running, 0, 0, /* slots= */ 0, CallUse.NONE),
                new DeploymentSample.Work(0, 0));
    }

    private double total(Measure measure) {
        return history.all(ECHO).stream()
                .mapToDouble(part -> part.total(measure))
                .sum();
    }

    @Test
    void countsEveryRequestAndEverySecondOfTheLastHourOnce() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        double arrivals = 0;
        double replicaSeconds = 0;
        int running = 1;
        long now = START;
        sample(now, now + 1, echo(0, 0, running));
        now++;
        while (now < START + HOUR - 100_000) {
            long to = now + 1 + random.nextInt(5_000);
            int next = random.nextInt(4) == 0 ? random.nextInt(10) : running;
            int came = random.nextInt(3) * random.nextInt(50);
            if (next == running && came == 0) {
                sample(now, to);
            } else {
                sample(now, to, echo(came, 0, next));
            }
            arrivals += came;
            replicaSeconds += (running + next) / 2.0 * (to - now) / 1_000;
            running = next;
            now = to;
        }

        assertThat(total(Measure.ARRIVALS)).as("seed %d", seed).isCloseTo(arrivals, within(0.5));
        assertThat(total(Measure.RUNNING)).as("seed %d", seed).isCloseTo(replicaSeconds, within(1.0));
        assertThat(total(Measure.WATCHED)).as("seed %d", seed).isCloseTo((now - START) / 1e3, within(0.1));
        assertThat(history.steps(ECHO, 60_000, START, 60).total(Measure.ARRIVALS))
                .isCloseTo(arrivals, within(0.5));
    }

    @Test
    void returnsTheLastFiveMinutesInFinerSteps() {
        for (long now = START; now < START + 2 * HOUR; now += 2_000) {
            sample(now, now + 2_000, echo(now < START + 2 * HOUR - 100_000 ? 0 : 4, 0, 1));
        }

        List<DeploymentHistory> parts = history.all(ECHO);
        assertThat(parts).extracting(DeploymentHistory::stepMillis).containsExactly(20_000, 2_000);
        assertThat(parts.get(0).startMillis()).isEqualTo(START + HOUR);
        assertThat(parts.get(0).startMillis() + parts.get(0).steps() * 20_000L)
                .isEqualTo(parts.get(1).startMillis());
        assertThat(parts.get(1).steps()).isBetween(140, 150);
        assertThat(total(Measure.ARRIVALS)).isCloseTo(200, within(0.01));
    }

    @Test
    void showsASteadyRateAlthoughSamplesAreLongerThanSteps() {
        for (long now = START; now < START + 200_000; now += 2_150) {
            sample(
                    now,
                    now + 2_150,
                    new DeploymentSample(
                            ECHO,
                            new Requests(43, 43, 43, 43),
                            0,
                            new Levels(0, 0, 1, 1, 0, 0, /* slots= */ 0, CallUse.NONE),
                            new DeploymentSample.Work(0, 0)));
        }

        DeploymentHistory steps = history.steps(ECHO, 2_000, START, 90);
        for (int step = 0; step < steps.steps(); step++) {
            assertThat(steps.amount(step, Measure.ARRIVALS)).isCloseTo(40, within(0.1f));
            assertThat(steps.amount(step, Measure.REJECTIONS)).isCloseTo(40, within(0.1f));
        }
    }

    @Test
    void aQueueThatHasJustFormedDoesNotHideTheRunningRequests() {
        sample(START, START + 2_000, echo(1, 2, 1));
        sample(
                START + 2_000,
                START + 4_000,
                new DeploymentSample(
                        ECHO,
                        new Requests(80, 0, 0, 0),
                        10,
                        new Levels(56, 50, 1, 1, 0, 0, /* slots= */ 0, CallUse.NONE),
                        new DeploymentSample.Work(0, 0)));

        DeploymentHistory step = history.steps(ECHO, 2_000, START + 2_000, 1);

        assertThat(step.amount(0, Measure.ONGOING)).isEqualTo(2 * 10);
        assertThat(step.amount(0, Measure.QUEUED)).isEqualTo(2 * 6);
    }

    @Test
    void carriesUnchangedValuesForward() {
        sample(START, START + 2_000, echo(1, 3, 2));
        sample(START + 2_000, START + 600_000);

        DeploymentHistory minutes = history.steps(ECHO, 60_000, START, 10);
        assertThat(minutes.amount(5, Measure.ONGOING)).isEqualTo(3 * 60);
        assertThat(minutes.amount(5, Measure.RUNNING)).isEqualTo(2 * 60);
        assertThat(minutes.amount(5, Measure.ARRIVALS)).isZero();
    }

    @Test
    void countsTheMeanLoadOfTheVeryFirstSample() {
        sample(START, START + 2_000, echo(0, 2.5, 1));

        assertThat(total(Measure.ONGOING)).isEqualTo(5);
    }

    @Test
    void continuesAfterAnotherControllerAndMarksTheGap() {
        ClusterHistory before = new ClusterHistory();
        before.add(new ClusterSample(START, START + 2_000, List.of(echo(7, 3, 2)), List.of(), Map.of()));
        before.add(new ClusterSample(START + 2_000, START + 60_000, List.of(), List.of(), Map.of()));

        history.take(before.steps(ECHO, ClusterHistory.COPIED_MILLIS, START, 3));
        history.take(before.steps(ECHO, ClusterHistory.COPIED_MILLIS, START, 3));
        sample(START + 80_000, START + 100_000, echo(5, 1, 2));

        assertThat(total(Measure.ARRIVALS)).isCloseTo(12, within(0.01));
        assertThat(total(Measure.WATCHED)).isCloseTo(80, within(0.01));
        DeploymentHistory steps = history.steps(ECHO, 20_000, START, 5);
        assertThat(steps.amount(2, Measure.WATCHED)).isEqualTo(20);
        assertThat(steps.amount(3, Measure.WATCHED)).isZero();
        assertThat(steps.amount(4, Measure.RUNNING)).isEqualTo(40);
    }

    @Test
    void forgetsACopyThatEndedAnHourAgo() {
        DeploymentId other = new DeploymentId("other");
        history.take(sampleOf(ECHO, START));
        history.take(sampleOf(other, START + HOUR - 20_000));
        assertThat(history.deploymentsAfter("")).containsExactly(ECHO, other);

        history.take(sampleOf(other, START + HOUR));
        assertThat(history.deploymentsAfter("")).containsExactly(other);
    }

    /** Twenty seconds of another process's history. */
    private static DeploymentHistory sampleOf(DeploymentId deployment, long fromMillis) {
        ClusterHistory there = new ClusterHistory();
        there.add(new ClusterSample(
                fromMillis,
                fromMillis + 20_000,
                List.of(new DeploymentSample(
                        deployment,
                        new Requests(1, 0, 0, 0),
                        1,
                        new Levels(1, 0, 1, 1, 0, 0, /* slots= */ 0, CallUse.NONE),
                        new DeploymentSample.Work(0, 0))),
                List.of(),
                Map.of()));
        return there.steps(deployment, ClusterHistory.COPIED_MILLIS, fromMillis, 1);
    }

    @Test
    void forgetsRemovedDeployments() {
        sample(START, START + 2_000, echo(1, 3, 2));
        history.keepOnly(Set.of());

        assertThat(history.deploymentsAfter("")).isEmpty();
        assertThat(history.all(ECHO)).isEmpty();
    }
}

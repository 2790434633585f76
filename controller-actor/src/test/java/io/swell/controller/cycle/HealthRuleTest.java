package io.swell.controller.cycle;

import static io.swell.controller.cycle.PlayedActors.README;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.load.account.QueueAge;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What degrades a deployment and what does not, as status, metric and log read it. */
final class HealthRuleTest {

    @ParameterizedTest
    @CsvSource({"100, 0.07", "5, 0.9", "1, 0.12", "0.1, 1"})
    void failuresDegradeWithinAMinuteUntilTheyEnd(double rate, double share) {
        PlayedActors tax = calm(README, rate);
        tax.failing = share;

        assertThat(troubles(tax.play(60))).containsExactly("losses");
        assertThat(tax.status().detail()).matches("[\\d.]+ % of the messages in the last \\d+ s failed");
        assertThat(advice(tax)).contains("exception");
        tax.failing = 0;
        assertThat(troubles(tax.play(30))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"100, 0.02", "1, 0.04", "0.05, 0.1"})
    void rareFailuresStayQuiet(double rate, double share) {
        PlayedActors tax = calm(README, rate);
        tax.failing = share;

        staysHealthy(tax, 600);
    }

    @Test
    void aBurstOfFailuresDegradesOnlyIfItComesBack() {
        PlayedActors tax = calm(README, 10);
        tax.failing = 1;
        tax.play(4).failing = 0;
        staysHealthy(tax, 100);

        for (int i = 0; i < 4; i++) {
            tax.play(20).failing = 1;
            tax.play(4).failing = 0;
        }
        assertThat(troubles(tax.play(15))).containsExactly("losses");
    }

    @Test
    void errorsOnPurposeDegradeOnlyFarAboveTheirUsualShare() {
        PlayedActors tax = new PlayedActors(README);
        tax.failsOnPurpose = true;
        tax.failing = 0.3;
        staysHealthy(tax, 60);
        tax.failing = 0.4;
        staysHealthy(tax, 60);

        tax.failing = 0.95;
        assertThat(troubles(tax.play(30))).containsExactly("errors");
        assertThat(troubles(tax.play(600))).containsExactly("errors");
    }

    @Test
    void aFullDeploymentNamesItsDeadLettersAndWhatItNeeds() {
        PlayedActors tax = calm(README + ", autoscaling.max-replicas = 2", 10);
        tax.rate = 200;
        tax.mostQueued = 10;

        assertThat(troubles(tax.play(60))).containsExactly("losses");
        assertThat(tax.status().detail())
                .isEqualTo("60 % of the messages in the last 20 s became dead letters (timeout)");
        int wanted = tax.metrics().wanted();
        assertThat(wanted).isBetween(5, 7);
        assertThat(advice(tax)).isEqualTo("raise max-replicas from 2 to " + wanted);
        assertThat(tax.status().reason())
                .startsWith("holds 2: 10 messages wait, of 25 ms each, but max-replicas allows 2; sum: ");
    }

    @ParameterizedTest
    @CsvSource({"'autoscaling.slo.wait = 500ms', 20", "'', 70"})
    void aMessageThatStillWaitsIsLateAlready(String goal, int seconds) {
        PlayedActors tax = calm(goal, 0.3);
        tax.mostRate = 0;

        assertThat(troubles(tax.play(seconds))).contains("late");
        assertThat(tax.status().detail()).contains("queued, the oldest for");
    }

    @Test
    void aQueueDoesNotAgeBetweenReports() {
        QueueAge queue = new QueueAge();
        queue.watch(10, 100, 1_000_000);
        queue.watch(10, 100, 1_900_000);

        assertThat(queue.olderThan(0.5, 1_000_000)).isZero();
        assertThat(queue.olderThan(0.5, 2_000_000)).isEqualTo(10);
    }

    @Test
    void withoutAGoalAQueueAtTheMaximumDegrades() {
        PlayedActors tax = calm("autoscaling.max-replicas = 2", 10);
        tax.rate = 100;

        assertThat(troubles(tax.play(90))).containsExactly("late");
        assertThat(advice(tax)).isEqualTo("raise max-replicas from 2");
    }

    @ParameterizedTest
    @CsvSource({"replicas = 1, 1 replica, 10", "replicas = 6, 6 replicas, 12"})
    void withoutAutoscalingAnOldQueueNamesItAsTheCure(String settings, String fixed, int suggested) {
        PlayedActors tax = calm(settings, 10);
        tax.rate = 400;

        assertThat(troubles(tax.play(180))).containsExactly("late");
        assertThat(advice(tax))
                .isEqualTo("replace its fixed number of %s by autoscaling { max-replicas = %d, slo.wait = 500ms }"
                        .formatted(fixed, suggested));
    }

    @Test
    void waitsBeforeTheFirstReplicaAreNotJudged() {
        PlayedActors tax = new PlayedActors(README);
        tax.offeredCpu = 0.001;
        tax.play(10).offeredCpu = 100;
        tax.rate = 0;

        assertThat(tax.play(30).status().reason()).contains("; 0.00 % waited longer");
        assertThat(tax.account().firstWaits().late()).isPositive();
    }

    private static PlayedActors calm(String settings, double rate) {
        PlayedActors tax = new PlayedActors(settings);
        tax.rate = rate;
        return tax.play(120);
    }

    private static void staysHealthy(PlayedActors tax, int seconds) {
        for (int i = 0; i < seconds; i++) {
            assertThat(troubles(tax.play(1))).as(tax.status().detail()).isEmpty();
        }
    }

    private static List<String> troubles(PlayedActors tax) {
        List<String> troubles = tax.status().troubles();
        assertThat(List.of(
                        tax.status().degraded(),
                        tax.metrics().isDegraded(),
                        tax.logged().isPresent()))
                .containsOnly(!troubles.isEmpty());
        return troubles;
    }

    private static String advice(PlayedActors tax) {
        return tax.status().remedies().orElseThrow().cures().get(0).sentence();
    }
}

package io.swell.controller.status.cure;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.PoolReading;
import io.swell.shared.load.Unexplained;
import io.swell.shared.measure.RouteTimes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** A node judges ten requests a second, and reports to the controller's book. */
class UsualRoutesTest {

    private static final DeploymentId SHOP = new DeploymentId("shop");

    private CaseBook book = new CaseBook();
    private RouteTimes node = new RouteTimes();
    private long millis = 1;

    /** Returns the unexplained requests, by node and controller together. */
    private long play(int seconds, IntUnaryOperator millisOfRequest) {
        long found = 0;
        for (int second = 1; second <= seconds; second++) {
            for (int request = 0; request < 10; request++) {
                node.judge(
                        new RouteTimes.Ended("pay", 0, 1_000_000L * millisOfRequest.applyAsInt(request), true),
                        500_000_000);
            }
            millis += 1_000;
            found += node.everySecond(SHOP).map(Unexplained::requests).orElse(0L);
            if (second % PoolReading.SECONDS == 0) {
                PoolReading reading = new PoolReading(SHOP, 0, List.of(), node.takeBusiest());
                found += book.routes.judge(reading, 0.5, millis).stream()
                        .mapToLong(Unexplained::requests)
                        .sum();
            }
        }
        return found;
    }

    private void rollOut() throws IOException {
        node = new RouteTimes();
        book = SavedBooks.read(SavedBooks.write(Map.of(SHOP, book)))
                .values()
                .iterator()
                .next();
    }

    @Test
    void aRolloutDoesNotMakeASlowPartnerUsual() throws IOException {
        play(60, request -> 20);
        assertThat(play(60, request -> 900)).as("each counts once").isEqualTo(600);

        rollOut();
        assertThat(play(600, request -> 900)).isEqualTo(6_000);
        assertThat(play(60, request -> 20)).isZero();
        assertThat(play(60, request -> 900)).as("when it is slow again").isEqualTo(600);
    }

    @Test
    void aSlowerVersionIsUsualAfterAnHour() throws IOException {
        play(60, request -> 20);
        rollOut();
        play(3_610, request -> 900);

        assertThat(play(60, request -> 900)).isZero();
    }

    @Test
    void aVersionThatIsSlowerNowAndThenIsUsualAfterAnHourToo() throws IOException {
        play(60, request -> 20);
        rollOut();
        IntUnaryOperator inWaves = request -> millis % 4_000 < 2_000 ? 900 : 300;
        assertThat(play(3_610, inWaves)).isPositive();

        assertThat(play(60, inWaves)).isZero();
    }

    @Test
    void someSlowRequestsAtANewNodeSayNothingAboutTheOthers() throws IOException {
        play(60, request -> 20);
        rollOut();

        assertThat(play(60, request -> request < 4 ? 4_000 : 20)).isZero();
    }
}

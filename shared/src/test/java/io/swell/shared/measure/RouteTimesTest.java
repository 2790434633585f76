package io.swell.shared.measure;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.Unexplained;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class RouteTimesTest {

    private static final long MILLI = 1_000_000;
    private static final DeploymentId SHOP = new DeploymentId("shop");

    private final RouteTimes times = new RouteTimes();

    private boolean isUnexplained(String route, long waitedMillis, long ownMillis, boolean hasSucceeded) {
        return times.judge(
                new RouteTimes.Ended(route, waitedMillis * MILLI, (waitedMillis + ownMillis) * MILLI, hasSucceeded),
                500 * MILLI);
    }

    /** Ten requests a second. Returns the unexplained ones. */
    private int play(String route, int seconds, IntUnaryOperator millisOfRequest) {
        int found = 0;
        for (int request = 0; request < 10 * seconds; request++) {
            found += isUnexplained(route, 0, millisOfRequest.applyAsInt(request), true) ? 1 : 0;
            if (request % 10 == 9) {
                times.everySecond(SHOP);
            }
        }
        return found;
    }

    @Test
    void aSlowPartnerIsUnexplainedForAnHourAndThenUsual() {
        play("pay", 10, request -> request < 5 ? 3_000 : 20);

        assertThat(play("pay", 3_500, request -> 900)).isEqualTo(35_000);
        play("pay", 200, request -> 900);
        assertThat(play("pay", 60, request -> 900)).isZero();
    }

    @Test
    void aQueueThatGrowsAtALockDoesNotBecomeUsual() {
        play("stock", 60, request -> 50);

        assertThat(play("stock", 600, request -> 50 + 2 * request)).isEqualTo(6_000 - 251);
    }

    @Test
    void aChangingMixIsNotUnexplainedEvenWithinOneRoute() {
        assertThat(play("home", 60, request -> 20) + play("report", 60, request -> 2_000))
                .isZero();
        assertThat(play("search", 60, request -> request % 10 == 0 ? 2_000 : 20) + play("search", 60, request -> 2_000))
                .isZero();
    }

    @Test
    void waitsAndExcessAddUpAndNoRequestCountsTwice() {
        play("pay", 10, request -> 20);

        assertThat(isUnexplained("pay", 0, 400, true)).isFalse();
        assertThat(isUnexplained("pay", 200, 400, true)).isTrue();
        assertThat(isUnexplained("pay", 600, 400, true)).as("it is late").isFalse();
        assertThat(times.everySecond(SHOP)).contains(new Unexplained(SHOP, 1, 1, "pay", 0.4, 0.02));
        assertThat(times.everySecond(SHOP)).isEmpty();
    }

    @Test
    void failuresAreJudgedButNeverUsual() {
        play("report", 2, request -> 2_000);
        for (int second = 0; second < 600; second++) {
            isUnexplained("report", 0, 1, false);
            times.everySecond(SHOP);
        }

        assertThat(isUnexplained("report", 0, 2_000, true)).isFalse();
        assertThat(isUnexplained("report", 0, 30_000, false)).isTrue();
    }
}

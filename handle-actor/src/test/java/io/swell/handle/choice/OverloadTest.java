package io.swell.handle.choice;

import static io.swell.handle.routing.DrivenHandle.MILLI;
import static io.swell.handle.routing.DrivenHandle.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.routing.SimulatedCalls;
import io.swell.handle.routing.SimulatedCalls.Work;
import io.swell.shared.config.HandleSettings;
import io.swell.shared.protocol.RequestOutcome;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ten slots, and callers that try again three times. */
class OverloadTest {

    private final SimulatedCalls swell = new SimulatedCalls();
    private final SplittableRandom chance = new SplittableRandom(7);

    /** By second. */
    private final int[] answered = new int[1_000];

    private final int[] timedOut = new int[1_000];
    private int handles = 1;
    private long timeout = 3 * SECOND;
    private LongSupplier size = () -> SECOND;

    @ParameterizedTest(name = "{0} ms ± {1} %, {2} handles, handlers stop: {3}")
    @CsvSource({
        "1000, 0, 1, false",
        "1000, 0, 1, true",
        "1000, 0, 500, false",
        "500, 50, 1, false",
        "500, 50, 3, true",
        "500, 99, 1, false",
        "2000, 10, 1, false",
        "50, 50, 1, false"
    })
    void answersNearlyAsManyAsItCanAndRecovers(int millis, int percent, int handleCount, boolean handlersStop) {
        handles = handleCount;
        swell.handlersStop = handlersStop;
        size = () -> millis * MILLI * (100 + chance.nextInt(-percent, percent + 1)) / 100;
        double capacity = 10_000.0 / millis;
        calls(0, 60, 2 * capacity);
        calls(60, 150, 0.8 * capacity);
        play();

        assertThat(sum(answered, 10, 60)).isGreaterThan((int) (0.9 * 50 * capacity));
        assertThat(sum(timedOut, 120, 150)).isZero();
    }

    @Test
    void followsRequestsThatBecomeSlowerDuringTheOverload() {
        size = () -> swell.clock.now < 30 * SECOND ? 100 * MILLI : SECOND;
        calls(0, 90, 150);
        play();

        assertThat(sum(answered, 50, 90)).isGreaterThan(360);
    }

    @Test
    void inOrderOfArrivalAnOverloadOutlastsItsCause() {
        Duration any = Duration.ofSeconds(1);
        swell.settings = new HandleSettings(any, any, any, any, any, false);
        calls(0, 20, 20);
        calls(20, 150, 8);
        play();

        assertThat(sum(answered, 120, 150)).isZero();
    }

    @Test
    void aPoolWithALongQueueIsNotHarmedByRequestsThatHangOrByImpatientCallers() {
        swell.handlersStop = true;
        timeout = 12 * SECOND;
        size = () -> 500 * MILLI;
        pool(150);
        for (int second = 10; second < 100; second += 10) {
            swell.clock.after(second * SECOND, () -> swell.call(0, new Work(99 * SECOND, false), 0, timeout, it -> {}));
        }
        for (int i = 0; i < 100; i++) {
            long impatient = chance.nextLong(SECOND, 9 * SECOND);
            swell.clock.after(i * SECOND, () -> swell.call(0, new Work(500 * MILLI, false), 0, impatient, it -> {}));
        }
        play();

        assertThat(sum(timedOut, 0, 200)).isZero();
    }

    @Test
    void aPoolWithALongQueueRecoversFromASlowSpell() {
        timeout = 12 * SECOND;
        size = () -> swell.clock.now / (20 * SECOND) == 1 ? 6 * SECOND : 500 * MILLI;
        pool(150);
        play();

        assertThat(sum(timedOut, 20, 50)).isPositive();
        assertThat(sum(timedOut, 60, 200)).isZero();
    }

    private void play() {
        swell.run(2, 5);
        swell.clock.run();
    }

    private void calls(int fromSecond, int toSecond, double perSecond) {
        for (long at = fromSecond * SECOND; at < toSecond * SECOND; at += (long) (SECOND / perSecond)) {
            swell.clock.after(at, () -> call(3, () -> {}));
        }
    }

    private void pool(int clients) {
        for (int i = 0; i < clients; i++) {
            swell.clock.after(chance.nextLong(SECOND), this::client);
        }
    }

    private void client() {
        if (swell.clock.now < 100 * SECOND) {
            call(0, this::client);
        }
    }

    private void call(int retries, Runnable ended) {
        swell.call(chance.nextInt(handles), new Work(size.getAsLong(), false), 0, timeout, outcome -> {
            boolean failed = outcome instanceof RequestOutcome.Failure;
            (failed ? timedOut : answered)[(int) (swell.clock.now / SECOND)]++;
            if (failed && retries > 0) {
                call(retries - 1, ended);
            } else {
                ended.run();
            }
        });
    }

    private static int sum(int[] bySecond, int from, int to) {
        return Arrays.stream(bySecond, from, to).sum();
    }
}

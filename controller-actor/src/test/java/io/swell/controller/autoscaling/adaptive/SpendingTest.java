package io.swell.controller.autoscaling.adaptive;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A steady load of 100 requests at once, on replicas of one slot. 1 % may be late. */
class SpendingTest {

    private AdaptiveSizing sizing = fresh();
    private int replicas = 100;

    private static AdaptiveSizing fresh() {
        return new AdaptiveSizing(1, 0.01, 1, 1_000, 100);
    }

    private void play(double hours, double lateShare) {
        for (int step = 0; step < hours * 720; step++) {
            replicas = sizing.observe(new Interval(5, 0, 100, 500, 500, 500 * lateShare, 0, replicas, false));
        }
    }

    @Test
    void aBrokenPromiseIsNamedUntilItIsKeptAgain() {
        play(12, 0.005);
        assertThat(sizing.breach()).isEmpty();

        play(2, 0.1);
        assertThat(sizing.breach()).startsWith("misses its goal: 2.").endsWith("in about the last day, 1.00 % may");

        play(24, 0);
        assertThat(sizing.breach()).isEmpty();
    }

    @Test
    void theSpentAllowanceSurvivesAFailOver() {
        play(3, 0.05);
        AdaptiveSizing successor = fresh();

        assertThat(successor.restore(sizing.save())).isTrue();

        assertThat(successor.breach()).isNotEmpty().isEqualTo(sizing.breach());
    }

    @Test
    void theSmallReserveSurvivesAFailOverAfterFiveMinutesWithTheAdoptedReplicas() {
        play(12, 0);
        int lean = replicas;
        byte[] saved = sizing.save();
        sizing = fresh();
        sizing.restore(saved);
        sizing.continueFrom(lean + 5);

        play(4 / 60.0, 0);
        assertThat(replicas).isEqualTo(lean + 5);

        play(4 / 60.0, 0);
        assertThat(replicas).isLessThanOrEqualTo(lean);
    }

    @Test
    void continuesFromTheStateOfFormat3() {
        play(3, 0.05);
        byte[] old = inFormat(3, SmallReserve.SUSPENSION_BYTES);
        AdaptiveSizing successor = fresh();

        assertThat(successor.restore(old)).isTrue();

        assertThat(successor.breach()).isNotEmpty().isEqualTo(sizing.breach());
    }

    /** Older formats lack bytes at the end, and have their own number in the checksum. */
    private byte[] inFormat(int format, int missingBytes) {
        byte[] saved = sizing.save();
        byte[] old = Arrays.copyOf(saved, saved.length - missingBytes);
        int content = Arrays.hashCode(Arrays.copyOfRange(old, Integer.BYTES, old.length));
        ByteBuffer.wrap(old).putInt(31 * Objects.hash(format, 1.0, 0.01, 1, 1_000) + content);
        return old;
    }

    @Test
    void continuesFromTheStateOfVersion03() {
        play(3, 0.05);
        byte[] old = inFormat(2, Allowance.SAVED_BYTES + SmallReserve.SUSPENSION_BYTES);
        sizing = fresh();

        assertThat(sizing.restore(old)).isTrue();

        assertThat(sizing.sentence()).contains("5.0 % waited longer");
        assertThat(sizing.breach()).isEmpty();
    }

    @Test
    void spendsWhileNoneIsLateAndIsCautiousAfterAnHourOfLateRequests() {
        for (int step = 0; step < 12 * 720; step++) {
            observeNoisy(step, 0);
        }
        assertThat(sizing.sentence()).contains("the load of the last 2 min");
        int lean = replicas;

        for (int step = 0; step < 720; step++) {
            observeNoisy(step, 0.03);
        }
        assertThat(sizing.sentence()).doesNotContain("the load of the last 2 min");
        assertThat(replicas).isGreaterThan(lean);
    }

    private void observeNoisy(int step, double lateShare) {
        double running = step / 6 % 2 == 0 ? 70 : 130;
        replicas = sizing.observe(new Interval(5, 0, running, 500, 500, 500 * lateShare, 0, replicas, false));
    }
}

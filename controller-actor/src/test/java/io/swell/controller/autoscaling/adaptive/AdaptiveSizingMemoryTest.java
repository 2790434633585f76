package io.swell.controller.autoscaling.adaptive;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Another instance continues from saved state. */
class AdaptiveSizingMemoryTest {

    private static final double WAIT = 0.5;
    private static final double LATE = 0.01;
    private static final int SLOTS = 5;
    private static final int MOST = 100;

    /** Bursts of 30 s every five minutes. Only learned state keeps replicas ready for them. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void keepsTheSloAfterAFailOver(long seed) {
        Played moved = new Played(WAIT, LATE, SLOTS, 1, 45, seed).play(3_600, AdaptiveSizingMemoryTest::bursts);
        int lateBefore = moved.late;
        AdaptiveSizing successor = new AdaptiveSizing(WAIT, LATE, SLOTS, MOST, 1);

        assertThat(successor.restore(moved.sizing.save(1.5))).isTrue();
        successor.continueFrom(moved.targets.get(moved.targets.size() - 1));
        moved.sizing = successor;
        moved.play(3_600, AdaptiveSizingMemoryTest::bursts);

        assertThat(moved.late - lateBefore).as("of 10,800 requests").isLessThan(300);
    }

    private static double bursts(double now) {
        return now % 300 < 30 ? 30 : 0;
    }

    @Test
    void savesRestoredStateUnchanged() {
        byte[] learned = learned();
        AdaptiveSizing successor = fresh();

        assertThat(successor.restore(learned)).isTrue();
        assertThat(successor.save(1.5)).isEqualTo(learned).hasSizeLessThan(200);
        assertThat(successor.restoredHeadroom()).isEqualTo(1.5);
    }

    @ParameterizedTest(name = "wait {0} s, {1} late, {2} slots, {3} replicas")
    @CsvSource({"0.4, 0.01, 5, 100", "0.5, 0.02, 5, 100", "0.5, 0.01, 4, 100", "0.5, 0.01, 5, 99"})
    void keepsStateOfOtherSettings(double wait, double late, int slots, int most) {
        assertThat(new AdaptiveSizing(wait, late, slots, most, 3).restore(learned()))
                .isTrue();
    }

    /** Format 4, after three hours with 5 % late requests, and a start of 20 s. Older formats are shorter. */
    @ParameterizedTest(name = "format {0}")
    @CsvSource({"4, 190", "3, 177", "2, 161"})
    void continuesFromOlderFormats(int format, int length) {
        byte[] old = Arrays.copyOf(
                Base64.getDecoder()
                        .decode(
                                "h/7yREYowAACRVYJGkcFxbBE1gkaQaAAAEcFxbBHBcWwP4AAAEEgAABBIAAAQSAAAAAAAABBIAAAQSAAAEEgAABB"
                                        + "IAAAQSAAAEEgAABBIAAAQSAAAEEgAABBIAAAQSAAAEEgAAAAAAAAAAAAAEXWH5sAAAAAAAAAAEYghtMAAAAAAAAA"
                                        + "AEZWCRoAAAAAAAAAAEXWH5sAAAAAAAAAAEYghtNHxkuwRZ6i80eFYydFVWtyAAAAAAAAAABGVgkaAQ=="),
                length);
        if (format < 4) {
            ByteBuffer.wrap(old)
                    .putInt(31 * Objects.hash(format, WAIT, LATE, SLOTS, MOST)
                            + Arrays.hashCode(Arrays.copyOfRange(old, 4, length)));
        }
        AdaptiveSizing successor = fresh();

        assertThat(successor.restore(old)).isTrue();

        assertThat(successor.startTime()).startsWith("a replica starts in 20 s");
        assertThat(successor.breach()).startsWith("misses its goal: 5.00 %");
    }

    /** Saved in that format after four bursts, with 5 % late requests and a start of 20 s. */
    @Test
    void continuesFromFormat5() {
        byte[] old = Base64.getDecoder()
                .decode(
                        "9U1YYUV6AABBoAAAP8AAAEdF2LlFHkb6Qsgjm0P6LIJD+iujAAAAAEAAHUXFQSAAQTTPvAAAAAAAAAAAAAAAAMTsQADFCOAAQTTPvEE0z7xC"
                                + "YoBWAAAADsPDAADEoUAAQTTPvEE0z7xCYoBWAAAADkP/AADDwwAAQTTPvEE0z7xCYoBWAAAADkSwQADFegAAAAAAAAAAAAAAAAAAAAAAAMV6AAA=");
        AdaptiveSizing successor = fresh();

        assertThat(successor.restore(old)).isTrue();

        assertThat(successor.startTime()).isEqualTo("a replica starts in 20 s");
        assertThat(successor.lateShare()).startsWith("5.00 %");
        assertThat(successor.burstRate()).isBetween(56.0, 57.0);
    }

    @Test
    void continuesFromFormat6() {
        byte[] stored = Base64.getDecoder()
                .decode(
                        "0J5VfEMQxHk+v3zuP4AAAAAAAAA/f56TReNNI0M+uXhBlfUMQzvGfETT7vQ8TxCaAAAAAMHn6xA/LxX1AAAAAAAAAAAAAAAARJJgVA==");
        AdaptiveSizing successor = fresh();

        assertThat(successor.restore(stored)).isTrue();

        assertThat(successor.startTime()).isEqualTo("a replica starts in 1 s");
        assertThat(successor.save(successor.restoredHeadroom())).isEqualTo(stored);
    }

    @Test
    void refusesDamagedState() {
        byte[] learned = learned();
        for (int i = 0; i < learned.length; i++) {
            byte[] damaged = learned.clone();
            damaged[i]++;
            refuses(fresh(), damaged);
        }
        refuses(fresh(), new byte[0]);
        refuses(fresh(), new byte[learned.length + 1]);
    }

    private static void refuses(AdaptiveSizing sizing, byte[] saved) {
        byte[] before = sizing.save(1.5);

        assertThat(sizing.restore(saved)).isFalse();
        assertThat(sizing.save(1.5)).isEqualTo(before);
    }

    private static byte[] learned() {
        return new Played(WAIT, LATE, SLOTS, 5, 10, 1)
                .play(300, now -> 15)
                .sizing
                .save(1.5);
    }

    private static AdaptiveSizing fresh() {
        return new AdaptiveSizing(WAIT, LATE, SLOTS, MOST, 3);
    }
}

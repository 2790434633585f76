package io.swell.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.HttpSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BodyMemoryTest {

    private static final int FOR_LARGE = 768 * 1_024;

    private BodyMemory memory = memoryWith("max-buffered-size = 1MiB");

    private static BodyMemory memoryWith(String settings) {
        return new BodyMemory(
                HttpSettings.fromConfig(
                        ConfigFactory.parseString(settings).atPath("swell.http").withFallback(ConfigFactory.load())),
                0);
    }

    /** An upload that sends whenever it may. */
    private final class Sender {
        final int size;
        final boolean isAnnounced;
        final BodyMemory.Claim claim;
        int sent;
        boolean isAwake = true;

        Sender(int size, boolean isAnnounced) {
            this.size = size;
            this.isAnnounced = isAnnounced;
            this.claim = memory.new Claim(isAnnounced ? size : memory.largestBody(), () -> isAwake = true);
        }

        boolean send(int most) {
            int more = Math.min(most, size - sent);
            isAwake = claim.take(more, isAnnounced ? size : sent + more);
            sent += isAwake ? more : 0;
            return isAwake;
        }
    }

    @Test
    void allBodiesArriveInAnyOrderWithinTheLimit() {
        long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        for (int round = 0; round < 200; round++) {
            int mebibytes = 1 + round % 4;
            memory = memoryWith("max-request-size = 768KiB, max-buffered-size = " + mebibytes + "MiB");
            List<Sender> open = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                open.add(new Sender(
                        1 + random.nextInt(random.nextBoolean() ? FOR_LARGE : 20_000), random.nextBoolean()));
            }
            while (!open.isEmpty()) {
                List<Sender> awake = open.stream().filter(it -> it.isAwake).toList();
                assertThat(awake).as("one can go on, seed %d", seed).isNotEmpty();
                Sender next = awake.get(random.nextInt(awake.size()));
                if (next.sent == next.size || random.nextInt(200) == 0) {
                    next.claim.keep(0);
                    open.remove(next);
                } else if (next.send(1 + random.nextInt(100_000)) && random.nextBoolean()) {
                    next.claim.expectAtMost(0);
                }
                assertThat(memory.used()).isLessThanOrEqualTo((long) mebibytes << 20);
            }
            assertThat(memory.used()).isZero();
            assertThat(memory.waiting()).isZero();
        }
    }

    @Test
    void aLaterBodyWaitsForOneUnderWayUnlessThatHasStalled() {
        Sender first = new Sender(500_000, true);
        Sender second = new Sender(500_000, true);
        assertThat(first.send(1_000)).isTrue();
        assertThat(second.send(1_000)).isFalse();
        assertThat(new Sender(100, true).send(100)).as("a small one").isTrue();

        first.claim.expectAtMost(0);

        assertThat(second.isAwake).isTrue();
        assertThat(second.send(500_000)).isTrue();
    }

    @Test
    void bodiesOfUnknownSizeArriveTogether() {
        memory = memoryWith("max-buffered-size = 32MiB");
        List<Sender> all =
                Stream.generate(() -> new Sender(200_000, false)).limit(80).toList();
        for (int piece = 0; piece < 10; piece++) {
            assertThat(all).allMatch(sender -> sender.send(20_000));
        }
    }

    @Test
    void smallAndModestBodiesPassAnyNumberOfWaitingOnes() {
        memory = memoryWith("max-buffered-size = 32MiB");
        for (int i = 0; i < 3_000; i++) {
            new Sender(5_000_000, false).send(16_384);
        }
        assertThat(memory.waiting()).isPositive();
        assertThat(new Sender(300_000, true).send(300_000)).isTrue();
        assertThat(new Sender(100, true).send(100)).isTrue();
    }
}

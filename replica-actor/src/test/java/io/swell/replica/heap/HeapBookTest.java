package io.swell.replica.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.replica.heap.HeapBook.Collected;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostHeap;
import io.swell.testsupport.Seeds;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The heap has 1,000 MiB, of which the node itself uses 30. */
class HeapBookTest {

    private static final long MIB = HostHeap.MIB;
    private static final DeploymentId MODEL = new DeploymentId("model");

    private final HeapBook book = new HeapBook(1_000 * MIB, 30 * MIB);

    private HostHeap report(int replicas) {
        return book.report(any -> replicas, false, "");
    }

    private void start(long allocatedMib, long afterMib) {
        book.starting(Map.of(MODEL, allocatedMib * MIB, new DeploymentId("waiting"), 0L), allocatedMib * MIB);
        book.measured(new Collected(afterMib * MIB, true));
    }

    @Test
    void aReplicaCountsWithWhatItKeepsAndNotWithItsGarbage() {
        start(600, 150);
        assertThat(report(1).replicaMib()).isEqualTo(Map.of("model", 120));

        book.ended(MODEL, 0);
        assertThat(report(0).liveMib()).isEqualTo(30);
    }

    @Test
    void whatActorsKeepAfterTheirFirstMessageCountsLikeTheirStart() {
        start(20, 50);
        Collected heap = new Collected(250 * MIB, false);
        book.measured(heap);
        assertThat(book.unexplained(heap, MODEL)).isBetween(200 * MIB, 220 * MIB);

        book.keeps(MODEL, 100 * MIB, 200 * MIB);

        assertThat(report(2).replicaMib()).isEqualTo(Map.of("model", 110));
        assertThat(report(2).liveMib()).isEqualTo(250);
        assertThat(book.mostKept()).isEqualTo(750 * MIB);
        book.keeps(MODEL, 0, 0);
        assertThat(report(2).liveMib()).isEqualTo(50);
    }

    @Test
    void replicasThatShareAModelShareItsSize() {
        start(120, 150);

        assertThat(report(4).replicaMib()).isEqualTo(Map.of("model", 30));
    }

    @Test
    void startsThatAreNotMeasuredYetDoNotShrinkTheSize() {
        start(120, 150);
        book.starting(Map.of(MODEL, 240 * MIB), 240 * MIB);
        book.started(MODEL);
        book.started(MODEL);
        assertThat(report(3).replicaMib()).isEqualTo(Map.of("model", 120));

        book.measured(new Collected(390 * MIB, true));
        assertThat(report(3).replicaMib()).isEqualTo(Map.of("model", 120));
    }

    @Test
    void aNodeThatIsFullOfModelsDoesNotLeak() {
        for (int mib = 60; mib <= 900; mib += 30) {
            start(30, mib);
        }

        assertThat(report(1).spareBytes()).isNegative();
        assertThat(report(1).leak()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeakIsFoundBeforeNineTenths(boolean hasFullCollections) {
        for (int mib = 30; mib < 900; mib += 3) {
            book.observe(new Collected(mib * MIB, hasFullCollections));
        }

        assertThat(report(1).leak()).contains("heap keeps growing");
    }

    /** The leak is all that the node allocates, so the JVM collects only each time it has filled the young generation. */
    @Test
    void aLeakIsFoundBetweenRareCollections() {
        Seeds.check(100, random -> {
            HeapBook quiet = new HeapBook(1_000 * MIB, 30 * MIB);
            int young = Seeds.between(random, 100, 300);
            int collectedAt = 30;
            for (int mib = 30; mib < 840; mib += 2) {
                if (mib - collectedAt >= young) {
                    quiet.observe(new Collected(mib * MIB, false));
                    collectedAt = mib;
                }
                if (quiet.isCollectionDue(true)) {
                    quiet.measured(new Collected(mib * MIB, true));
                    collectedAt = mib;
                }
            }
            assertThat(quiet.report(any -> 1, false, "").leak()).contains("heap keeps growing");
        });
    }

    /** The heap grows steadily, and the JVM collects every second. Returns the MiB at the first report of a leak. */
    private OptionalInt grow(int fromMib, int toMib, double mibPerSecond) {
        for (double mib = fromMib; mib <= toMib; mib += mibPerSecond) {
            if (leaksAfterASecondAt((int) mib)) {
                return OptionalInt.of((int) mib);
            }
        }
        return OptionalInt.empty();
    }

    private boolean leaksAfterASecondAt(int mib) {
        book.observe(new Collected(mib * MIB, false));
        if (book.isCollectionDue(true)) {
            book.measured(new Collected(mib * MIB, true));
        }
        return !report(1).leak().isEmpty();
    }

    /** A collector stalls at about nine tenths. */
    @ParameterizedTest
    @ValueSource(doubles = {0.1, 1, 2, 2.5})
    void aLeakIsReportedAMinuteBeforeTheCollectorStalls(double mibPerSecond) {
        int reportedAt = grow(30, 900, mibPerSecond).orElseThrow();

        assertThat((900 - reportedAt) / mibPerSecond).isGreaterThan(60);
    }

    @ParameterizedTest
    @CsvSource({"715, 2", "790, 0.2", "790, 15"})
    void aCacheIsNoLeakIfItIsSmallOrFillsSlowlyOrAtOnce(int mib, double mibPerSecond) {
        assertThat(grow(30, mib, mibPerSecond)).isEmpty();
    }

    @Test
    void anEarlyReportEndsWhenTheHeapHasStoppedGrowingForTenMinutes() {
        int reportedAt = grow(30, 790, 2).orElseThrow();

        assertThat(IntStream.range(0, 3_600).filter(second -> leaksAfterASecondAt(reportedAt)))
                .hasSizeBetween(590, 600);
    }

    @Test
    void aNodeThatFallsQuietAfterABurstIsCollectedOnce() {
        book.observe(new Collected(300 * MIB, false));
        int collections = 0;
        for (int second = 0; second < 3_600; second++) {
            if (book.isCollectionDue(true)) {
                book.measured(new Collected(30 * MIB, true));
                collections++;
            }
        }

        assertThat(collections).isOne();
    }

    @Test
    void aCacheWithOldGarbageIsNoLeakAndIsSeldomCollected() {
        Seeds.check(100, random -> {
            HeapBook cached = new HeapBook(1_000 * MIB, 30 * MIB);
            int live = Seeds.between(random, 300, 700);
            int garbage = 0;
            int collections = 0;
            for (int second = 0; second < 3_600; second++) {
                garbage = live + garbage > 950 ? 0 : garbage + Seeds.between(random, 10, 40);
                cached.observe(new Collected((live + garbage) * MIB, false));
                if (cached.isCollectionDue(true)) {
                    cached.measured(new Collected(live * MIB, true));
                    garbage = 0;
                    collections++;
                }
                assertThat(cached.report(any -> 1, false, "").leak()).isEmpty();
            }
            assertThat(collections).isLessThan(40);
        });
    }

    @Test
    void aCollectorThatFallsBehindIsNoLeak() {
        int collections = 0;
        for (int second = 0; second < 600; second++) {
            book.observe(new Collected((810 + second / 4) * MIB, false));
            if (book.isCollectionDue(true)) {
                book.measured(new Collected(600 * MIB, true));
                collections++;
            }
            assertThat(report(1).leak()).isEmpty();
            assertThat(report(1).liveMib()).isLessThanOrEqualTo(600);
        }
        assertThat(collections).isLessThan(60);
    }

    private void startSmall(int tenants) {
        for (int each = 0; each < tenants; each++) {
            DeploymentId tenant = new DeploymentId("tenant-" + each);
            book.starting(Map.of(tenant, 0L), 0);
            book.started(tenant);
            book.starting(Map.of(tenant, MIB / 2), 3 * MIB / 4);
        }
    }

    @Test
    void smallStartsCauseNoCollectionAndCountAfterTheNextOne() {
        startSmall(1_000);
        assertThat(book.hasLargeStarts()).isFalse();
        assertThat(book.isCollectionDue(true)).isFalse();

        book.observe(new Collected(430 * MIB, false));
        assertThat(report(1).liveMib()).isEqualTo(430);
    }

    @Test
    void smallStartsDoNotHideOneThatLoadsOnOtherThreads() {
        startSmall(1_000);
        book.starting(Map.of(MODEL, 0L), 0);
        book.started(MODEL);
        book.starting(Map.of(MODEL, 0L), 100 * MIB);
        assertThat(book.hasLargeStarts()).isTrue();

        book.measured(new Collected(130 * MIB, true));
        assertThat(report(1).replicaMib()).isEqualTo(Map.of("model", 100));
    }
}

package io.swell.controller.saved.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class EntryTimeTest {

    private static final long TODAY = 1_766_000_000_000L;

    /** An entry: the number of the operator's command that it follows, and its time. */
    private record Entry(int command, long time) {

        static final Entry NONE = new Entry(0, 0);

        Entry merge(Entry other) {
            return other.time > time ? other : this;
        }
    }

    @Test
    void aLaterCommandOutranksAnyNumberOfDecisions() {
        long lonely = EntryTime.ofCommand(0, TODAY);
        for (int i = 0; i < 1_000_000; i++) {
            lonely = EntryTime.ofDecision(lonely);
        }

        assertThat(EntryTime.ofCommand(0, TODAY + 1)).isGreaterThan(lonely);
    }

    /** The first version took the number of the controller's term, times 2^32. */
    @Test
    void aCommandOutranksEntriesOfTheFirstVersion() {
        assertThat(EntryTime.ofCommand(0, TODAY)).isGreaterThan(100_000_000L << 32);
    }

    @Test
    void aWrongClockNeverLowersATime() {
        long future = EntryTime.ofCommand(0, Long.MAX_VALUE);

        assertThat(future).isPositive();
        assertThat(EntryTime.ofCommand(TODAY, -1)).isEqualTo(TODAY + 1);
        assertThat(EntryTime.ofCommand(EntryTime.ofCommand(0, TODAY), 0)).isGreaterThan(EntryTime.ofCommand(0, TODAY));
    }

    /** Groups of nodes start alone, decide, take commands and meet again, in any order. */
    @Test
    void theLatestCommandCountsAfterAllNodesHaveMet() {
        long seed = System.nanoTime();
        System.out.println("seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        for (int run = 0; run < 2_000; run++) {
            List<Entry> nodes = new ArrayList<>(List.of(Entry.NONE, Entry.NONE, Entry.NONE));
            int command = 0;
            for (int step = 1; step <= 30; step++) {
                int node = random.nextInt(nodes.size());
                Entry entry = nodes.get(node);
                switch (random.nextInt(4)) {
                    case 0 -> nodes.set(node, new Entry(++command, EntryTime.ofCommand(entry.time(), TODAY + step)));
                    case 1, 2 -> nodes.set(node, new Entry(entry.command(), EntryTime.ofDecision(entry.time())));
                    default -> nodes.set(node, entry.merge(nodes.get(random.nextInt(nodes.size()))));
                }
            }
            Entry all = nodes.stream().reduce(Entry.NONE, Entry::merge);
            assertThat(all.command()).as("run " + run + " of seed " + seed).isEqualTo(command);
        }
    }
}

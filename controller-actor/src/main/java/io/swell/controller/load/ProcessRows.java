package io.swell.controller.load;

import static io.swell.shared.load.LoadCounters.ARRIVALS;
import static io.swell.shared.load.LoadCounters.COMPLETIONS;
import static io.swell.shared.load.LoadCounters.QUEUED;
import static io.swell.shared.load.LoadCounters.QUEUED_MICROS;
import static io.swell.shared.load.LoadCounters.RUNNING;
import static io.swell.shared.load.LoadCounters.RUNNING_MICROS;

import io.swell.shared.load.LoadCounters;
import io.swell.shared.protocol.columns.LoadColumns;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * The last entry of each deployment of one process, in columns of primitives. An entry takes some 70 bytes; there are
 * as many as deployments times processes.
 *
 * <p>A process numbers its deployments itself. A snapshot may change these numbers; entries that it does not name are
 * removed when it is complete.
 *
 * <p>Of some counters only the lower 32 bits are kept: enough for their growth if that is less than 2^31 between two
 * reports. A larger fall looks like growth. These counters are checked and added a column at a time, since most of them
 * do not change, and a tight loop passes those quickly.
 */
final class ProcessRows {

    static final int NONE = -1;

    /** In place of the row of an entry that is refused. */
    static final int INVALID = -2;

    /** Number of counters, from {@link LoadCounters#COMPLETIONS} on, of which 32 bits are kept. */
    private static final int SHORT = LoadCounters.REPORTED - COMPLETIONS;

    /** Row of each of the process's numbers, plus one; 0 for none. */
    private int[] rowOf = {};

    private int[] ordinal = {};
    private int[] handles = {};
    private int[] queued = {};
    private int[] ongoing = {};
    private long[] integral = {};
    private long[] worked = {};
    private long[] arrived = {};
    private long[] arrivals = {};

    /** {@link #SHORT} values for each row. */
    private int[] counters = {};

    private final BitSet known = new BitSet();
    private final BitSet mentioned = new BitSet();
    private final BitSet used = new BitSet();
    /** All lower rows are used. */
    private int firstFree;

    /** Rows that the present snapshot has not named yet. */
    private final BitSet unnumbered = new BitSet();
    /** The same by ordinal. */
    private Map<Integer, Integer> unnumberedRows = Map.of();

    void forEach(IntConsumer each) {
        for (int row = used.nextSetBit(0); row >= 0; row = used.nextSetBit(row + 1)) {
            each.accept(row);
        }
    }

    /** The row with the process's number; {@link #NONE} if it has not been named. */
    int row(int number) {
        return number >= 0 && number < rowOf.length ? rowOf[number] - 1 : NONE;
    }

    /** Ordinal of the row's deployment. */
    int ordinal(int row) {
        return ordinal[row];
    }

    /** A snapshot begins, which numbers all deployments again. */
    void numberAnew() {
        Arrays.fill(rowOf, 0);
        unnumbered.clear();
        unnumbered.or(used);
        unnumberedRows = new HashMap<>();
        forEach(row -> unnumberedRows.put(ordinal[row], row));
    }

    /** Passes on the rows without a number after a snapshot. Each may be removed. */
    void forEachUnnumbered(IntConsumer each) {
        for (int row = unnumbered.nextSetBit(0); row >= 0; row = unnumbered.nextSetBit(row + 1)) {
            each.accept(row);
        }
        unnumberedRows = Map.of();
    }

    /**
     * Assigns a row to a number: the one that the deployment had, or a new one. Needs {@link #reserve} before.
     *
     * @return whether it is new
     */
    boolean name(int number, int deploymentOrdinal) {
        Integer had = unnumberedRows.isEmpty() ? null : unnumberedRows.remove(deploymentOrdinal);
        firstFree = used.nextClearBit(firstFree);
        int row = had == null ? firstFree : had;
        if (row >= handles.length) {
            grow(row + 1 + row / 4);
        }
        rowOf[number] = row + 1;
        ordinal[row] = deploymentOrdinal;
        used.set(row);
        unnumbered.clear(row);
        return had == null;
    }

    void remove(int row) {
        firstFree = Math.min(firstFree, row);
        used.clear(row);
        unnumbered.clear(row);
        known.clear(row);
        mentioned.clear(row);
        integral[row] = 0;
        worked[row] = 0;
        arrivals[row] = 0;
        Arrays.fill(counters, row * SHORT, (row + 1) * SHORT, 0);
    }

    int handles(int row) {
        return handles[row];
    }

    int queued(int row) {
        return queued[row];
    }

    int ongoing(int row) {
        return ongoing[row];
    }

    long arrived(int row) {
        return arrived[row];
    }

    long integral(int row) {
        return integral[row];
    }

    /** Whether an entry has arrived. */
    boolean isKnown(int row) {
        return known.get(row);
    }

    /** Whether an entry has arrived since {@link #forgetMentions}. */
    boolean isMentioned(int row) {
        return mentioned.get(row);
    }

    void forgetMentions() {
        mentioned.clear();
    }

    /** The row of each entry: {@link #NONE}, or {@link #INVALID} if one of its 32-bit counters is negative or falls. */
    int[] rowsOf(LoadColumns columns) {
        int[] rows = new int[columns.rows()];
        int[] numbers = columns.deployment();
        for (int entry = 0; entry < rows.length; entry++) {
            rows[entry] = row(numbers[entry]);
        }
        for (int i = 0; i < SHORT; i++) {
            long[] reported = columns.column(COMPLETIONS + i);
            for (int entry = 0; entry < rows.length; entry++) {
                int row = rows[entry];
                if (row >= 0 && (reported[entry] < 0 || (growth(reported[entry], row, i) < 0 && known.get(row)))) {
                    rows[entry] = INVALID;
                }
            }
        }
        return rows;
    }

    private int growth(long reported, int row, int counter) {
        return (int) reported - counters[row * SHORT + counter];
    }

    /** Whether the entry's other values may follow the held ones: none is negative, and no counter falls. */
    boolean admits(LoadColumns columns, int entry, int row) {
        return columns.handles()[entry] >= 0
                && columns.column(QUEUED)[entry] >= 0
                && columns.column(RUNNING)[entry] >= 0
                && columns.column(QUEUED)[entry] + columns.column(RUNNING)[entry] <= Integer.MAX_VALUE
                && columns.column(QUEUED_MICROS)[entry] >= 0
                && columns.column(RUNNING_MICROS)[entry] >= 0
                && columns.column(QUEUED_MICROS)[entry] + columns.column(RUNNING_MICROS)[entry] >= integral[row]
                && columns.column(ARRIVALS)[entry] >= arrivals[row];
    }

    /** Adds the growth of the 64-bit counters since the held entry to the deployment's. */
    void count(LoadColumns columns, int entry, int row, DeploymentLoads loads) {
        loads.count(ordinal[row], ARRIVALS, columns.column(ARRIVALS)[entry] - arrivals[row]);
        long growth = columns.column(QUEUED_MICROS)[entry] + columns.column(RUNNING_MICROS)[entry] - integral[row];
        long workedGrowth = Math.max(0, Math.min(growth, columns.column(RUNNING_MICROS)[entry] - worked[row]));
        loads.count(ordinal[row], QUEUED_MICROS, growth - workedGrowth);
        loads.count(ordinal[row], RUNNING_MICROS, workedGrowth);
    }

    /** Takes the 32-bit counters of a row's first entry, and adds them to the deployment's unless they are of the past. */
    void begin(LoadColumns columns, int entry, int row, boolean isPast, DeploymentLoads loads) {
        for (int i = 0; i < SHORT; i++) {
            long reported = columns.column(COMPLETIONS + i)[entry];
            loads.count(ordinal[row], COMPLETIONS + i, isPast ? 0 : reported);
            counters[row * SHORT + i] = (int) reported;
        }
        known.set(row);
    }

    /** Adds and keeps the growth of the 32-bit counters of all entries that have a row. */
    void countAll(LoadColumns columns, int[] rows, DeploymentLoads loads) {
        for (int i = 0; i < SHORT; i++) {
            long[] reported = columns.column(COMPLETIONS + i);
            for (int entry = 0; entry < rows.length; entry++) {
                int row = rows[entry];
                int growth = row < 0 ? 0 : growth(reported[entry], row, i);
                if (growth > 0) {
                    counters[row * SHORT + i] += growth;
                    loads.count(ordinal[row], COMPLETIONS + i, growth);
                }
            }
        }
    }

    void keep(LoadColumns columns, int entry, int row, long nowMicros) {
        handles[row] = columns.handles()[entry];
        queued[row] = (int) columns.column(QUEUED)[entry];
        ongoing[row] = queued[row] + (int) columns.column(RUNNING)[entry];
        integral[row] = columns.column(QUEUED_MICROS)[entry] + columns.column(RUNNING_MICROS)[entry];
        worked[row] = columns.column(RUNNING_MICROS)[entry];
        arrived[row] = nowMicros;
        arrivals[row] = columns.column(ARRIVALS)[entry];

        mentioned.set(row);
    }

    /** Ends the row's load; its counters stay, so that a later report does not seem to fall. */
    void clearCounts(int row, long nowMicros) {
        handles[row] = 0;
        queued[row] = 0;
        ongoing[row] = 0;
        arrived[row] = nowMicros;
    }

    /** Makes room for numbers below {@code numbers}: exactly, since a process names most of them at once. */
    void reserve(int numbers) {
        if (numbers > rowOf.length) {
            rowOf = Arrays.copyOf(rowOf, Math.max(numbers, rowOf.length + rowOf.length / 4));
        }
        if (numbers > handles.length) {
            grow(Math.max(numbers, handles.length + handles.length / 4));
        }
    }

    private void grow(int capacity) {
        ordinal = Arrays.copyOf(ordinal, capacity);
        handles = Arrays.copyOf(handles, capacity);
        queued = Arrays.copyOf(queued, capacity);
        ongoing = Arrays.copyOf(ongoing, capacity);
        integral = Arrays.copyOf(integral, capacity);
        worked = Arrays.copyOf(worked, capacity);
        arrived = Arrays.copyOf(arrived, capacity);
        arrivals = Arrays.copyOf(arrivals, capacity);
        counters = Arrays.copyOf(counters, capacity * SHORT);
    }
}

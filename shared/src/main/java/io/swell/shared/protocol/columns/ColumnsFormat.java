package io.swell.shared.protocol.columns;

import static io.swell.shared.load.LoadCounters.ARRIVALS;
import static io.swell.shared.load.LoadCounters.COMPLETIONS;
import static io.swell.shared.load.LoadCounters.FAILURES;
import static io.swell.shared.load.LoadCounters.QUEUED;
import static io.swell.shared.load.LoadCounters.REJECTIONS;
import static io.swell.shared.load.LoadCounters.RUNNING;

import io.swell.shared.load.LoadCounters;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Encodes the rows of a report, one {@link PackedColumn} after the other. Two columns are encoded as differences: a
 * deployment's number as the step from the previous row, and completions as the error of {@code arrivals = completions
 * + failures + rejections + queued + running}, which is 0 except for requests lost with their handle.
 *
 * <p>A step takes at least a byte, so that no message can claim more rows than it has bytes.
 */
final class ColumnsFormat {

    /** The counters that are written as they are, after the steps and the handles and before the completions. */
    private static final int[] PLAIN = IntStream.range(0, LoadCounters.REPORTED)
            .filter(counter -> counter != COMPLETIONS)
            .toArray();

    private ColumnsFormat() {}

    static byte[] write(LoadColumns load) {
        int[] size = {0};
        forEachColumn(load, column -> size[0] += column.bytes());
        byte[] bytes = new byte[size[0]];
        ByteBuffer out = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        forEachColumn(load, column -> column.write(out));
        return bytes;
    }

    private static void forEachColumn(LoadColumns load, Consumer<PackedColumn> each) {
        int rows = load.rows();
        long[] cells = load.cells();
        for (int row = 0; row < rows; row++) {
            cells[row] = load.deployment()[row] - (row == 0 ? -1L : load.deployment()[row - 1]);
        }
        each.accept(new PackedColumn(cells, rows).measure(1));
        for (int row = 0; row < rows; row++) {
            cells[row] = load.handles()[row];
        }
        each.accept(new PackedColumn(cells, rows).measure(0));
        for (int counter : PLAIN) {
            each.accept(new PackedColumn(load.column(counter), rows).measure(0));
        }
        for (int row = 0; row < rows; row++) {
            cells[row] = unexplained(load, row) - load.column(COMPLETIONS)[row];
        }
        each.accept(new PackedColumn(cells, rows).measure(0));
    }

    /** Reads into the existing rows. */
    static void read(ByteBuffer in, LoadColumns load) {
        int rows = load.rows();
        long[] cells = load.cells();
        PackedColumn.read(in, 1, cells, rows);
        addUp(cells, load.deployment(), rows);
        PackedColumn.read(in, 0, cells, rows);
        for (int row = 0; row < rows; row++) {
            load.handles()[row] = asInt(cells[row]);
        }
        for (int counter : PLAIN) {
            PackedColumn.read(in, 0, load.column(counter), rows);
        }
        PackedColumn.read(in, 0, cells, rows);
        for (int row = 0; row < rows; row++) {
            load.column(COMPLETIONS)[row] = unexplained(load, row) - cells[row];
        }
    }

    /** Arrivals that did not fail, were not refused and have ended. */
    private static long unexplained(LoadColumns load, int row) {
        return load.column(ARRIVALS)[row]
                - load.column(FAILURES)[row]
                - load.column(REJECTIONS)[row]
                - asInt(load.column(QUEUED)[row])
                - asInt(load.column(RUNNING)[row]);
    }

    private static void addUp(long[] steps, int[] numbers, int rows) {
        long before = -1;
        for (int row = 0; row < rows; row++) {
            before += steps[row];
            numbers[row] = asInt(before);
        }
    }

    private static int asInt(long value) {
        if (value != (int) value) {
            throw new IllegalArgumentException("a number or count must be a 32-bit integer, was: " + value);
        }
        return (int) value;
    }
}

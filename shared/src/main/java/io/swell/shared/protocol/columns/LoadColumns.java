package io.swell.shared.protocol.columns;

import io.swell.shared.load.LoadCounters;
import io.swell.shared.load.LoadSnapshot;
import java.util.Arrays;

/**
 * The unpacked entries of a report: one column per value, one row per deployment of the sending process. Values are
 * absolute or cumulative, as in {@link LoadSnapshot}, so that lost and repeated rows do no harm. The receiver checks
 * each row.
 *
 * <p>One object serves many reports ({@link #resize}), so a column may be longer than the number of rows. Messages
 * contain {@link PackedLoad}.
 */
public final class LoadColumns {

    private int rows;
    private int[] deployment = {};
    private int[] handles = {};
    private long[][] counters = new long[LoadCounters.REPORTED][0];
    private long[] cells = {};

    /** Creates rows of zeros. */
    public static LoadColumns ofSize(int rows) {
        LoadColumns columns = new LoadColumns();
        columns.resize(rows);
        return columns;
    }

    /** Sets the number of rows. Their values are undefined until they are set. */
    public void resize(int size) {
        if (size > deployment.length) {
            deployment = new int[size];
            handles = new int[size];
            counters = new long[LoadCounters.REPORTED][size];
        }
        rows = size;
    }

    public int rows() {
        return rows;
    }

    /** Number of each row's deployment in the sender's dictionary. */
    public int[] deployment() {
        return deployment;
    }

    /** Handles of the process for the deployment; at 0 the process needs no routes any more. */
    public int[] handles() {
        return handles;
    }

    /** The column of one of the reported {@link LoadCounters}. */
    public long[] column(int counter) {
        return counters[counter];
    }

    public void set(int row, int deploymentNumber, int handleCount, LoadSnapshot load) {
        deployment[row] = deploymentNumber;
        handles[row] = handleCount;
        for (int counter = 0; counter < LoadCounters.REPORTED; counter++) {
            counters[counter][row] = load.get(counter);
        }
    }

    /** Buffer for a column that is encoded or decoded; at least as long as the rows. */
    long[] cells() {
        if (rows > cells.length) {
            cells = Arrays.copyOf(cells, deployment.length);
        }
        return cells;
    }
}

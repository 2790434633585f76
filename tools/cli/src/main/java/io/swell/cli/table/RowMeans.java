package io.swell.cli.table;

import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;

/** The mean times beside the counts of a dashboard's table. A row without one takes that of the row before it, or else the first. */
final class RowMeans {

    private final DoubleSupplier cell;
    private final TimedNumbers means;
    private boolean isComplete;

    /** @param cell of the present row, in seconds; NaN for none */
    RowMeans(DoubleSupplier cell, long mostRows) {
        this.cell = cell;
        this.means = new TimedNumbers(mostRows);
    }

    /** Reads the present row, which has this time. */
    void read(long nanos) {
        means.add(nanos, cell.getAsDouble());
    }

    /**
     * The mean for one of the counts, in seconds. All rows must have been read.
     *
     * @param counts the sorted rows, or the increases between them
     */
    double of(TimedNumbers counts, int row) {
        complete();
        if (row < means.size() && means.nanos(row) == counts.nanos(row)) {
            return means.number(row);
        }
        int low = 0;
        for (int high = means.size() - 1; low < high; ) {
            int middle = (low + high + 1) >>> 1;
            if (means.nanos(middle) <= counts.nanos(row)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return means.number(low);
    }

    private void complete() {
        if (!isComplete) {
            isComplete = true;
            means.sorted();
            double known = IntStream.range(0, means.size())
                    .mapToDouble(means::number)
                    .filter(Double::isFinite)
                    .findFirst()
                    .orElse(0);
            for (int row = 0; row < means.size(); row++) {
                known = Double.isNaN(means.number(row)) ? known : means.number(row);
                means.set(row, means.nanos(row), known);
            }
        }
    }
}

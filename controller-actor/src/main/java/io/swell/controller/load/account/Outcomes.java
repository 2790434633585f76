package io.swell.controller.load.account;

import io.swell.controller.load.throughput.Totals;
import io.swell.shared.load.ErrorCounts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * How a deployment's latest requests have ended, in steps of 4 s. Only steps with requests are kept, so at a low rate they reach further
 * back. One thread only.
 */
public final class Outcomes {

    private static final long STEP_MICROS = 1_000_000L * OutcomeStep.SECONDS;
    private static final int STEPS = 16;
    /** Ten minutes. Older requests say nothing about the present. */
    private static final int OLDEST_STEP = 150;

    /** The columns of a step: its number, the counts of the load reports, and the {@link ErrorCounts}. */
    private static final int NUMBER = 0;

    private static final int ENDED = 1;
    private static final int LATE = 2;
    private static final int FAILED = 3;
    private static final int REJECTED = 4;
    private static final int FAULTS = 5;
    private static final int TIMEOUTS = 6;
    private static final int DELIBERATE = 7;
    private static final int EXPECTED = 8;
    private static final int COLUMNS = 9;

    private final long[] totals = new long[REJECTED + 1];
    private final UsualErrors usual = new UsualErrors();
    /** The newest step first. Empty until the first request, since most of thousands of deployments are idle. */
    private int[] cells = {};

    private int steps;

    /** Takes in the totals of the load reports. */
    public void watch(Totals now, long rejected, long late) {
        follow(ENDED, now.answers() + now.failures() + rejected, now.atMicros());
        follow(LATE, late, now.atMicros());
        follow(FAILED, now.failures(), now.atMicros());
        follow(REJECTED, rejected, now.atMicros());
    }

    public void take(ErrorCounts counts, long nowMicros) {
        add(FAULTS, counts.faults(), nowMicros);
        add(TIMEOUTS, counts.timeouts(), nowMicros);
        add(DELIBERATE, counts.deliberate(), nowMicros);
        add(EXPECTED, counts.expected(), nowMicros);
    }

    private void follow(int column, long total, long nowMicros) {
        add(column, total - totals[column], nowMicros);
        totals[column] = total;
    }

    private void add(int column, long requests, long nowMicros) {
        if (requests <= 0) {
            return;
        }
        if (steps == 0 || cells[NUMBER] != number(nowMicros)) {
            beginStep(nowMicros);
        }
        cells[column] += (int) Math.min(requests, Integer.MAX_VALUE - cells[column]);
    }

    private void beginStep(long nowMicros) {
        cells = steps == 0 ? new int[STEPS * COLUMNS] : cells;
        usual.learn(cells[ENDED], (double) cells[DELIBERATE] + cells[EXPECTED]);
        System.arraycopy(cells, 0, cells, COLUMNS, cells.length - COLUMNS);
        Arrays.fill(cells, 0, COLUMNS, 0);
        cells[NUMBER] = number(nowMicros);
        steps = Math.min(STEPS, steps + 1);
    }

    /** It may overflow, which leaves differences right. */
    private static int number(long micros) {
        return (int) Math.floorDiv(micros, STEP_MICROS);
    }

    /** The newest first. */
    public List<OutcomeStep> recent(long nowMicros) {
        List<OutcomeStep> recent = new ArrayList<>(steps);
        for (int step = 0; step < steps; step++) {
            int at = step * COLUMNS;
            int age = number(nowMicros) - cells[at + NUMBER];
            double timeouts = cells[at + FAILED] * share(step, TIMEOUTS);
            double deliberate = cells[at + FAILED] * share(step, DELIBERATE);
            if (age <= OLDEST_STEP) {
                recent.add(new OutcomeStep(
                        age * OutcomeStep.SECONDS,
                        cells[at + ENDED],
                        cells[at + LATE],
                        new OutcomeStep.Lost(
                                cells[at + FAILED] - timeouts - deliberate, timeouts, cells[at + REJECTED]),
                        deliberate + cells[at + EXPECTED]));
            }
        }
        return recent;
    }

    /**
     * Of a step's failures. The kinds arrive a little later and may get lost, so they only give a proportion, together with
     * those of the steps beside it. Workers report none.
     */
    private double share(int step, int kind) {
        double ofKind = 0;
        double all = 0;
        for (int near = Math.max(0, step - 1); near < Math.min(steps, step + 2); near++) {
            int at = near * COLUMNS;
            ofKind += cells[at + kind];
            all += (double) cells[at + FAULTS] + cells[at + TIMEOUTS] + cells[at + DELIBERATE];
        }
        return all == 0 ? 0 : ofKind / all;
    }

    /** Of the latest failures. */
    public double timeoutShare() {
        return share(0, TIMEOUTS);
    }

    public UsualErrors usualErrors() {
        return usual;
    }
}

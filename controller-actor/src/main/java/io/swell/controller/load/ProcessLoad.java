package io.swell.controller.load;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.columns.LoadColumns;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The load of one process, from its reports.
 *
 * <p>Parts of a report are applied as they arrive, since every entry is absolute; the report is acknowledged when all
 * parts have arrived. An older part never overwrites a newer one.
 */
final class ProcessLoad {

    static final long NEVER = Long.MIN_VALUE;

    /** Most deployments of a process; limits the memory that a broken sender can use. */
    private static final int MAX_DEPLOYMENTS = 100_000;

    private final ProcessId id;
    private final boolean expected;
    private final boolean isNew;
    private final ProcessRows rows = new ProcessRows();
    private final BitSet partsSeen = new BitSet();

    private int handles;
    private long held;
    private long receiving;
    private long firstReportMicros = NEVER;
    private long lastReportMicros = NEVER;
    private long ownMicros;
    private boolean hasMissedBase;
    private boolean silent;
    private boolean unreachable;

    ProcessLoad(ProcessId id, boolean expected, boolean isNew) {
        this.id = id;
        this.expected = expected;
        this.isNew = isNew;
    }

    ProcessId id() {
        return id;
    }

    /** Returns how far the process's own clock has gone since its previous report. */
    long advanceClock(long processMicros) {
        long passed = processMicros - ownMicros;
        ownMicros = processMicros;
        return passed;
    }

    long lastReportMicros() {
        return lastReportMicros;
    }

    boolean isMissing() {
        return silent || unreachable || lastReportMicros == NEVER;
    }

    /** Whether it has reported to an earlier controller, and this one waits for its snapshot. */
    boolean owesSnapshot() {
        return hasMissedBase && held == 0;
    }

    boolean isUnreachable() {
        return unreachable;
    }

    int handles() {
        return handles;
    }

    Receipt receive(MetricsReport report, long nowMicros, Ledger ledger) {
        if (report.sequence() < receiving || report.sequence() <= held) {
            return report.sequence() == held ? new Receipt.Held(held) : new Receipt.Outdated();
        }
        if (!report.isSnapshot() && held < report.baseSequence()) {
            hasMissedBase = true;
            return new Receipt.BaseMissing(report.sequence());
        }
        try {
            report.load().unpack(ledger.columns());
        } catch (IllegalArgumentException e) {
            return new Receipt.Unreadable(String.valueOf(e.getMessage()));
        }
        setSilent(false, ledger.loads());
        if (report.sequence() > receiving) {
            receiving = report.sequence();
            partsSeen.clear();
            rows.forgetMentions();
            if (report.isSnapshot()) {
                rows.numberAnew();
            }
        }
        boolean first = firstReportMicros == NEVER || held == 0;
        lastReportMicros = nowMicros;
        if (firstReportMicros == NEVER) {
            firstReportMicros = nowMicros;
        }
        apply(report, nowMicros, first, ledger);
        partsSeen.set(report.part());
        return partsSeen.cardinality() == report.parts() ? complete(report, nowMicros, ledger) : new Receipt.Partial();
    }

    void loseQueued(DeploymentLoads loads) {
        rows.forEach(row -> loads.at(rows.ordinal(row)).lose(rows.queued(row)));
    }

    /** The process is gone: its load ends now; counted requests stay counted. */
    void end(long nowMicros, Ledger ledger) {
        setSilent(false, ledger.loads());
        setUnreachable(false, ledger.loads());
        // its last load counts until now
        rows.forEach(row -> {
            clear(row, nowMicros, nowMicros - rows.arrived(row), ledger);
            ledger.loads().rowRemoved(rows.ordinal(row));
        });
    }

    void setSilent(boolean value, DeploymentLoads loads) {
        if (silent != value) {
            countMissing(-1, loads);
            silent = value;
            countMissing(1, loads);
        }
    }

    void setUnreachable(boolean value, DeploymentLoads loads) {
        if (unreachable != value) {
            countMissing(-1, loads);
            unreachable = value;
            countMissing(1, loads);
        }
    }

    /** Whether it is expected to report: it should have handles, or has reported before. */
    boolean isKnown() {
        return expected || lastReportMicros != NEVER;
    }

    /** Since when all its load is known; {@link Long#MAX_VALUE} if not yet, {@link Long#MIN_VALUE} if always. */
    long watchedSinceMicros() {
        if (isNew) {
            return Long.MIN_VALUE;
        }
        return firstReportMicros == NEVER ? Long.MAX_VALUE : firstReportMicros;
    }

    boolean isSilent() {
        return silent;
    }

    private void apply(MetricsReport report, long nowMicros, boolean first, Ledger ledger) {
        learnNames(report, ledger);
        LoadColumns columns = ledger.columns();
        int[] rowOfEntry = rows.rowsOf(columns);
        for (int entry = 0; entry < rowOfEntry.length; entry++) {
            int number = columns.deployment()[entry];
            int row = rowOfEntry[entry];
            if (row == ProcessRows.NONE) {
                ledger.refused("number " + number, "must have been named before it is used");
            } else if (row == ProcessRows.INVALID || !rows.admits(columns, entry, row)) {
                rowOfEntry[entry] = ProcessRows.INVALID;
                ledger.refused(
                        ledger.loads().id(rows.ordinal(rows.row(number))).name(),
                        "must have no negative value and no counter that falls");
            } else {
                fold(columns, entry, row, nowMicros, first, ledger);
            }
        }
        rows.countAll(columns, rowOfEntry, ledger.loads());
    }

    private void learnNames(MetricsReport report, Ledger ledger) {
        long first = report.firstName();
        long end = Math.min(MAX_DEPLOYMENTS, first + report.names().length);
        for (int i = 0; i < report.names().length; i++) {
            learnName(report.names()[i], first + i, end, ledger);
        }
    }

    /** @param end numbers below this are named next */
    private void learnName(@Nullable String name, long number, long end, Ledger ledger) {
        DeploymentLoad named = name == null ? null : ledger.loads().named(name);
        if (name == null || (named == null && !DeploymentId.isLegal(name))) {
            ledger.refused(String.valueOf(name), DeploymentId.RULE);
            return;
        }
        if (number >= MAX_DEPLOYMENTS) {
            ledger.refused(name, "must have a number below " + MAX_DEPLOYMENTS);
            return;
        }
        int known = rows.row((int) number);
        if (known == ProcessRows.NONE) {
            rows.reserve((int) end);
            DeploymentLoad load = named == null ? ledger.loads().of(new DeploymentId(name)) : named;
            if (rows.name((int) number, load.ordinal())) {
                ledger.loads().rowAdded(load.ordinal());
            }
        } else if (!ledger.loads().id(rows.ordinal(known)).name().equals(name)) {
            ledger.refused(
                    name,
                    "must keep its number, which is that of " + ledger.loads().id(rows.ordinal(known)));
        }
    }

    /**
     * Replaces the held row by the reported one. Counters of the first report are not added: this may be a new
     * controller, and years of earlier requests must not look like present load.
     */
    private void fold(LoadColumns columns, int entry, int row, long nowMicros, boolean first, Ledger ledger) {
        DeploymentLoads loads = ledger.loads();
        int ordinal = rows.ordinal(row);
        ledger.changing(ordinal, nowMicros);
        countMissing(row, -1, loads);
        int handlesBefore = rows.handles(row);
        int queuedBefore = rows.queued(row);
        int ongoingBefore = rows.ongoing(row);
        long arrivedBefore = rows.arrived(row);
        long integralBefore = rows.integral(row);
        boolean hasPast = first && !rows.isKnown(row);
        if (!rows.isKnown(row)) {
            rows.begin(columns, entry, row, hasPast, loads);
        }
        if (!hasPast) {
            rows.count(columns, entry, row, loads);
        }
        rows.keep(columns, entry, row, nowMicros);
        loads.replace(
                ordinal,
                rows.queued(row) - queuedBefore,
                ongoingBefore,
                rows.ongoing(row),
                arrivedBefore,
                nowMicros,
                hasPast ? 0 : rows.integral(row) - integralBefore);
        handlesChanged(ordinal, handlesBefore, rows.handles(row), ledger);
        countMissing(row, 1, loads);
    }

    private Receipt complete(MetricsReport report, long nowMicros, Ledger ledger) {
        held = report.sequence();
        if (report.isSnapshot()) {
            rows.forEach(row -> {
                if (!rows.isMentioned(row)) {
                    clear(row, nowMicros, 0, ledger);
                }
            });
            rows.forEachUnnumbered(row -> {
                ledger.loads().rowRemoved(rows.ordinal(row));
                rows.remove(row);
            });
        }
        return new Receipt.Held(held);
    }

    private void clear(int row, long nowMicros, long heldMicros, Ledger ledger) {
        int ordinal = rows.ordinal(row);
        DeploymentLoads loads = ledger.loads();
        ledger.changing(ordinal, nowMicros);
        countMissing(row, -1, loads);
        int ongoing = rows.ongoing(row);
        loads.release(ordinal, rows.queued(row), ongoing, rows.arrived(row));
        loads.settle(ordinal, ongoing * heldMicros);
        handlesChanged(ordinal, rows.handles(row), 0, ledger);
        rows.clearCounts(row, nowMicros);
    }

    private void handlesChanged(int ordinal, int before, int after, Ledger ledger) {
        if (before != after) {
            handles += after - before;
            ledger.loads().handlesChanged(ordinal, before, after);
            if (before == 0 || after == 0) {
                ledger.interest(id, ledger.loads().id(ordinal), after > 0);
            }
        }
    }

    private void countMissing(int sign, DeploymentLoads loads) {
        if (silent || unreachable) {
            rows.forEach(row -> countMissing(row, sign, loads));
        }
    }

    private void countMissing(int row, int sign, DeploymentLoads loads) {
        if (silent || unreachable) {
            loads.missing(rows.ordinal(row), sign * rows.ongoing(row));
        }
    }
}

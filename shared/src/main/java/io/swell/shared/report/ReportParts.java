package io.swell.shared.report;

import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.protocol.columns.ReportFormat;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a report so that each part fits into a frame of Artery, which drops larger messages. A report that is too
 * large is halved until its parts fit.
 */
final class ReportParts {

    /** Most bytes of the numbers, the process and two actor refs with host names of up to 253 characters. */
    private static final int ENVELOPE_BYTES = 1_280;

    private final int maxPartBytes;
    private final LoadColumns columns = new LoadColumns();

    ReportParts(int maxPartBytes) {
        this.maxPartBytes = maxPartBytes;
    }

    /** The common values of all parts. */
    record Header(ProcessId process, long sequence, long base, long nowMicros, RoutingState routing, boolean urgent) {}

    /** The rows of a part, in order of number, and the names that the controller does not know yet. */
    private record Piece(int firstName, String[] names, PackedLoad load) {}

    /**
     * The parts, at least one.
     *
     * @param rows in order of number
     * @param namesKnown the controller knows the names of lower numbers
     */
    List<MetricsReport> split(Header header, List<ReportedRow> rows, int namesKnown) {
        List<Piece> pieces = new ArrayList<>(1);
        cut(rows, namesKnown, pieces);
        List<MetricsReport> parts = new ArrayList<>(pieces.size());
        for (int part = 0; part < pieces.size(); part++) {
            parts.add(part(header, part, pieces.size(), pieces.get(part)));
        }
        return parts;
    }

    private void cut(List<ReportedRow> rows, int namesKnown, List<Piece> into) {
        Piece whole = piece(rows, namesKnown);
        if (rows.size() <= 1 || ENVELOPE_BYTES + ReportFormat.bytes(whole.names(), whole.load()) <= maxPartBytes) {
            into.add(whole);
        } else {
            int half = rows.size() / 2;
            cut(rows.subList(0, half), namesKnown, into);
            cut(rows.subList(half, rows.size()), namesKnown, into);
        }
    }

    private Piece piece(List<ReportedRow> rows, int namesKnown) {
        columns.resize(rows.size());
        List<String> names = new ArrayList<>(0);
        int firstName = namesKnown;
        for (int i = 0; i < rows.size(); i++) {
            ReportedRow row = rows.get(i);
            columns.set(i, row.number(), row.handles(), row.load());
            if (row.number() >= namesKnown) {
                if (names.isEmpty()) {
                    firstName = row.number();
                }
                names.add(row.id().name());
            }
        }
        return new Piece(firstName, names.toArray(String[]::new), PackedLoad.of(columns));
    }

    private static MetricsReport part(Header header, int part, int parts, Piece piece) {
        return new MetricsReport(
                header.process(),
                header.sequence(),
                header.base(),
                part,
                parts,
                header.nowMicros(),
                header.routing().term(),
                header.routing().version(),
                header.urgent(),
                piece.firstName(),
                piece.names(),
                piece.load());
    }
}

package io.swell.controller.cure;

import io.swell.controller.cure.Diagnosis.Relief;
import io.swell.shared.load.Part;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** For each cause and key, the diagnosis of the last day's highest load. Times are milliseconds since 1970. */
final class DayPeaks {

    private static final long DAY_MILLIS = 86_400_000;

    /** A later load replaces a peak from this share of it on. It tells more about today's nodes, and the reserve covers the rest. */
    private static final double AS_HIGH = 0.9;

    /** @param highest load of the peaks that it has replaced */
    private record Entry(Peak peak, double highest, long atMillis) {

        boolean isLike(Peak other) {
            return peak.key().equals(other.key())
                    && peak.diagnosis().cause() == other.diagnosis().cause();
        }
    }

    /** Oldest first. Of those that are alike, each is lower than the one before, and takes over when that expires. */
    private final List<Entry> entries = new ArrayList<>();

    /** Returns the highest of its kind. */
    Peak add(Peak peak, long nowMillis) {
        Predicate<Entry> isReplaced = entry -> entry.isLike(peak) && peak.load() >= AS_HIGH * entry.highest();
        double highest =
                entries.stream().filter(isReplaced).mapToDouble(Entry::highest).reduce(peak.load(), Math::max);
        entries.removeIf(isReplaced);
        entries.add(new Entry(peak, highest, nowMillis));
        return firstLike(peak).peak();
    }

    private Entry firstLike(Peak peak) {
        return entries.stream().filter(entry -> entry.isLike(peak)).findFirst().orElseThrow();
    }

    void expire(Predicate<Peak> isOutdated, long nowMillis) {
        entries.removeIf(entry -> nowMillis - entry.atMillis() > DAY_MILLIS || isOutdated.test(entry.peak()));
    }

    private List<Entry> highest() {
        return entries.stream()
                .filter(entry -> entry.equals(firstLike(entry.peak())))
                .toList();
    }

    /** No pool is to grow while a database seems full. */
    List<Diagnosis> diagnoses() {
        List<Diagnosis> all =
                highest().stream().map(entry -> entry.peak().diagnosis()).toList();
        boolean isDatabaseFull = all.stream().anyMatch(each -> each.cause() == Part.DATABASE);
        return all.stream()
                .filter(each -> !isDatabaseFull || each.byNodes() == Relief.UNLIKELY)
                .toList();
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(highest().size());
        for (Entry entry : highest()) {
            Diagnosis diagnosis = entry.peak().diagnosis();
            out.writeInt(diagnosis.settings().size());
            for (Map.Entry<String, String> setting : diagnosis.settings().entrySet()) {
                out.writeUTF(setting.getKey());
                out.writeUTF(setting.getValue());
            }
            out.writeUTF(diagnosis.cause().words());
            out.writeUTF(diagnosis.byNodes().name());
            out.writeInt(diagnosis.nodes());
            out.writeUTF(diagnosis.sentence());
            out.writeUTF(entry.peak().key());
            out.writeInt(entry.peak().size());
            out.writeDouble(entry.peak().load());
            out.writeLong(entry.atMillis());
        }
    }

    void read(DataInputStream in) throws IOException {
        for (int peaks = in.readInt(); peaks > 0; peaks--) {
            Map<String, String> settings = new LinkedHashMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                settings.put(in.readUTF(), in.readUTF());
            }
            Diagnosis diagnosis = new Diagnosis(
                    Part.ofWords(in.readUTF()), Relief.valueOf(in.readUTF()), settings, in.readInt(), in.readUTF());
            add(new Peak(in.readUTF(), in.readInt(), in.readDouble(), diagnosis), in.readLong());
        }
    }
}

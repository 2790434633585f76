package io.swell.shared.recording;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.WaitHistogram;
import io.swell.shared.protocol.columns.Varint;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.ActorUse.Kind;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;

/**
 * Encodes samples as the body of a block: the length of what follows before it was compressed, as a varint, then
 * DEFLATE without a header. Inside, all numbers are varints: for each sample the milliseconds from the end of the one
 * before, with sign, or in a block's first from the start of the recording; its length in milliseconds; and how many
 * rows follow. For each row the step from the number of the row before, with sign, and its values. A deployment
 * gets the next number with its first row since the header; its name, length first, stands there once.
 *
 * <p>Format 1 has the first six values of a {@link LoadRow}. Format 2 adds late requests, replicas with sign, and the counts
 * of service times, their number first. Format 3 adds the three times of {@link LoadRow.Hosted}. Format 4 adds its actor: the
 * nanoseconds of a request, and unless those are 0, the index of its kind, its slots, 1 or 0 for a window, and its lanes.
 */
final class SampleEncoder {

    /** Most rows of a sample; the others go into a further one of the same period. */
    static final int MOST_ROWS = 1_024;

    /** Their order is part of the format. */
    static final List<Kind> KINDS =
            List.of(Kind.ONE_SO_FAR, Kind.UNKNOWN, Kind.LONG_TURNS, Kind.MANY, Kind.INNER_QUEUE);

    /** Size of a full block, in bytes before compression. */
    private static final int FULL = 64 * 1024;

    /** Most bytes of a row: nineteen numbers, a name and a histogram. */
    private static final int LONGEST_ROW = 19 * 10 + 63 + 5 * WaitHistogram.BUCKETS;

    private static final int LONGEST_HEAD = 3 * 10;

    private final Map<DeploymentId, Integer> numbers = new HashMap<>();
    private ByteBuffer plain = ByteBuffer.allocate(2 * FULL);
    private long position;

    boolean isFull() {
        return plain.position() >= FULL;
    }

    /** Adds a sample of at most {@link #MOST_ROWS} rows. */
    void add(LoadSample sample) {
        List<LoadRow> rows = sample.rows();
        reserve(LONGEST_HEAD + rows.size() * LONGEST_ROW);
        Varint.writeSigned(sample.fromMillis() - position, plain);
        Varint.write(sample.toMillis() - sample.fromMillis(), plain);
        Varint.write(rows.size(), plain);
        int before = 0;
        for (LoadRow row : rows) {
            before = add(row, before);
        }
        position = sample.toMillis();
    }

    private int add(LoadRow row, int before) {
        int next = numbers.size();
        int number = numbers.computeIfAbsent(row.deployment(), id -> next);
        Varint.writeSigned(number - before, plain);
        if (number == next) {
            byte[] name = row.deployment().name().getBytes(StandardCharsets.US_ASCII);
            Varint.write(name.length, plain);
            plain.put(name);
        }
        Varint.write(row.arrivals(), plain);
        Varint.write(row.completions(), plain);
        Varint.write(row.failures(), plain);
        Varint.write(row.rejections(), plain);
        Varint.write(row.runningMicros(), plain);
        Varint.write(row.queuedMicros(), plain);
        Varint.write(row.lateWaits(), plain);
        Varint.writeSigned(row.replicas(), plain);
        Varint.write(row.serviceCounts().size(), plain);
        row.serviceCounts().forEach(count -> Varint.write(count, plain));
        Varint.write(row.hosted().millis(), plain);
        Varint.write(row.hosted().cpuMillis(), plain);
        Varint.write(row.hosted().cpuWaitMillis(), plain);
        addActor(row.hosted().actor());
        return number;
    }

    private void addActor(ActorUse actor) {
        long nanos = Math.round(actor.seconds() * 1e9);
        Varint.write(nanos, plain);
        if (nanos > 0) {
            Varint.write(KINDS.indexOf(actor.kind()), plain);
            Varint.write(actor.slots(), plain);
            Varint.write(actor.hasWindow() ? 1 : 0, plain);
            Varint.write(actor.lanes(), plain);
        }
    }

    private void reserve(int bytes) {
        if (plain.remaining() < bytes) {
            ByteBuffer larger = ByteBuffer.allocate(plain.position() + bytes);
            larger.put(plain.flip());
            plain = larger;
        }
    }

    /** The block of all samples since the last block; at least one. */
    byte[] take() {
        ByteBuffer length = ByteBuffer.allocate(10);
        Varint.write(plain.position(), length);
        ByteArrayOutputStream body = new ByteArrayOutputStream(plain.position() / 2 + 64);
        body.write(length.array(), 0, length.position());
        Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
        try {
            deflater.setInput(plain.array(), 0, plain.position());
            deflater.finish();
            byte[] piece = new byte[8 * 1024];
            while (!deflater.finished()) {
                body.write(piece, 0, deflater.deflate(piece));
            }
        } finally {
            deflater.end();
        }
        plain.clear();
        position = 0;
        return RecordingFrames.block(body.toByteArray());
    }

    /** A new header follows: names are defined again. */
    void begin() {
        numbers.clear();
    }
}

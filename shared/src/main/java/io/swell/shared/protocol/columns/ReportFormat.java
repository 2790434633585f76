package io.swell.shared.protocol.columns;

import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Encodes a {@link MetricsReport}. Buffers are little-endian.
 *
 * <pre>
 * process       address as text, uid in 8 bytes
 * order         sequence, base, part, parts
 * time          signed
 * routing       term number (signed), term holder in 8 bytes, version (signed)
 * urgent        1 byte, 0 or 1
 * names         first number, count, each as text
 * rows          count, then {@link ColumnsFormat}
 * </pre>
 *
 * Other numbers are {@link Varint}s; text is its length in bytes, then UTF-8.
 */
public final class ReportFormat {

    private ReportFormat() {}

    /** Size of the names and rows of a report, in bytes, without its header and envelope. */
    public static int bytes(String[] names, PackedLoad load) {
        int bytes = Varint.bytes(names.length);
        for (String name : names) {
            int length = name.getBytes(StandardCharsets.UTF_8).length;
            bytes += Varint.bytes(length) + length;
        }
        return bytes + load.wireBytes();
    }

    public static void write(MetricsReport report, ByteBuffer out) {
        writeText(report.process().address(), out);
        out.putLong(report.process().uid());
        Varint.write(report.sequence(), out);
        Varint.write(report.baseSequence(), out);
        Varint.write(report.part(), out);
        Varint.write(report.parts(), out);
        Varint.writeSigned(report.processMicros(), out);
        Varint.writeSigned(report.routingTerm().number(), out);
        out.putLong(report.routingTerm().holder());
        Varint.writeSigned(report.routingVersion(), out);
        out.put((byte) (report.urgent() ? 1 : 0));
        Varint.write(report.firstName(), out);
        Varint.write(report.names().length, out);
        for (String name : report.names()) {
            writeText(name, out);
        }
        report.load().write(out);
    }

    /** Reads all remaining bytes as a report. Its rows are checked when they are unpacked. */
    public static MetricsReport read(ByteBuffer in) {
        return new MetricsReport(
                new ProcessId(readText(in), in.getLong()),
                Varint.read(in),
                Varint.read(in),
                Math.toIntExact(Varint.read(in)),
                Math.toIntExact(Varint.read(in)),
                Varint.readSigned(in),
                new Term(Varint.readSigned(in), in.getLong()),
                Varint.readSigned(in),
                readFlag(in),
                Math.toIntExact(Varint.read(in)),
                readNames(in),
                PackedLoad.read(in));
    }

    public static void writeText(String text, ByteBuffer out) {
        writeBytes(text.getBytes(StandardCharsets.UTF_8), out);
    }

    public static void writeBytes(byte[] bytes, ByteBuffer out) {
        Varint.write(bytes.length, out);
        out.put(bytes);
    }

    public static String readText(ByteBuffer in) {
        return new String(readBytes(in, "bytes of a text"), StandardCharsets.UTF_8);
    }

    /** Reads a length and so many bytes. An error calls them {@code what}. */
    public static byte[] readBytes(ByteBuffer in, String what) {
        byte[] bytes = new byte[Varint.readCount(in, what)];
        in.get(bytes);
        return bytes;
    }

    private static String[] readNames(ByteBuffer in) {
        String[] names = new String[Varint.readCount(in, "names")];
        for (int i = 0; i < names.length; i++) {
            names[i] = readText(in);
        }
        return names;
    }

    private static boolean readFlag(ByteBuffer in) {
        byte flag = in.get();
        if (flag < 0 || flag > 1) {
            throw new IllegalArgumentException("a flag must be 0 or 1, was: " + flag);
        }
        return flag == 1;
    }
}

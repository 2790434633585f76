package io.swell.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.zip.GZIPInputStream;

/** The bytes of a request's body. It takes memory as they arrive, not as they are announced, and keeps it until it is released. */
final class Body {

    private static final byte[] NONE = new byte[0];

    /** Memory is kept free for what a client will send within this time, at its pace so far. */
    private static final long EXPECTED_NANOS = Duration.ofMinutes(1).toNanos();

    /** By this factor the array of an announced body grows: each step costs a copy, and takes memory before its bytes are there. */
    private static final int GROWTH = 4;

    /** A gzip file ends with the size of its content, in four bytes. */
    private static final int GZIP_SIZE_BYTES = 4;

    private final BodyMemory memory;
    private final BodyMemory.Claim claim;
    private final long announced;
    private boolean isGzip;
    private byte[] bytes = NONE;
    private int size;
    private long taken;
    private long beganNanos;

    /**
     * An empty body.
     *
     * @param wake runs on any thread when memory may be free, after {@link #add} or {@link #finish} had none
     * @throws Problem if the headers announce a body that cannot be read
     */
    Body(HttpRequest request, BodyMemory memory, Runnable wake) {
        HttpHeaders headers = request.headers();
        List<String> transfer = headers.getAll(HttpHeaderNames.TRANSFER_ENCODING);
        if (transfer.size() > 1 || (transfer.size() == 1 && !transfer.getFirst().equalsIgnoreCase("chunked"))) {
            throw Problem.refusal(400, "Transfer-Encoding", "must be chunked", String.join(", ", transfer));
        }
        this.memory = memory;
        this.isGzip = isGzip(headers.get(HttpHeaderNames.CONTENT_ENCODING, ""));
        this.announced = HttpUtil.getContentLength(request, 0L);
        memory.checkSize(announced);
        this.claim = memory.new Claim(isGzip || !transfer.isEmpty() ? memory.largestBody() : announced, wake);
    }

    private static boolean isGzip(String encoding) {
        return switch (encoding.toLowerCase(Locale.ROOT)) {
            case "", "identity" -> false;
            case "gzip", "x-gzip" -> true;
            default ->
                throw Problem.refusal(415, "Content-Encoding", "must be gzip", encoding)
                        .with(HttpHeaderNames.ACCEPT_ENCODING, "gzip");
        };
    }

    /**
     * Reads a piece; false if it must wait for memory, and has not read it.
     *
     * @throws Problem if the body is too large
     */
    boolean add(ByteBuf piece) {
        int more = piece.readableBytes();
        int needed = size + more;
        memory.checkSize(needed);
        if (!takeUpTo(needed)) {
            return false;
        } else if (size == 0) {
            beganNanos = System.nanoTime();
        }
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, (int) capacityFor(needed));
        }
        piece.readBytes(bytes, size, more);
        size = needed;
        return true;
    }

    /** The last step ends at the announced size, so that the array need not be trimmed. */
    private long capacityFor(int needed) {
        if (needed > announced) {
            return Math.max(needed, 2L * size);
        }
        long capacity = announced;
        while (capacity / GROWTH >= needed && needed > 0) {
            capacity /= GROWTH;
        }
        return capacity;
    }

    private boolean takeUpTo(long all) {
        if (all > taken && !claim.take(all - taken, Math.max(announced, all))) {
            return false;
        }
        taken = Math.max(taken, all);
        return true;
    }

    /** Called regularly while it arrives. */
    void checkPace(long now) {
        claim.expectAtMost((long) ((double) size * EXPECTED_NANOS / Math.max(1, now - beganNanos)));
    }

    /**
     * Ends the body after its last piece; false if it must wait for memory to decompress it.
     *
     * @throws Problem if it is not valid gzip, or too large after decompression
     */
    boolean finish() {
        // The size at the end is only a hint: it is wrong if several files are joined.
        if (isGzip && size > 0 && !(decompress(hintedSize()) && (!isGzip || decompress(memory.largestBody())))) {
            return false;
        }
        claim.keep(size);
        return true;
    }

    private long hintedSize() {
        return size < GZIP_SIZE_BYTES
                ? 0
                : Math.min(
                        memory.largestBody(), Unpooled.wrappedBuffer(bytes).getUnsignedIntLE(size - GZIP_SIZE_BYTES));
    }

    /** False without memory. The body stays compressed if it has more bytes than these. */
    private boolean decompress(long most) {
        if (!takeUpTo(most)) {
            return false;
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes, 0, size))) {
            byte[] plain = in.readNBytes((int) most + 1);
            memory.checkSize(plain.length);
            if (plain.length <= most) {
                bytes = plain;
                size = plain.length;
                isGzip = false;
            }
            return true;
        } catch (IOException _) {
            throw Problem.refusal(400, "the body is not valid gzip, although Content-Encoding says so");
        }
    }

    int size() {
        return size;
    }

    /** An array that begins with the body. It can be taken once; its memory still counts. */
    byte[] takeBytes() {
        byte[] all = bytes;
        bytes = NONE;
        return all;
    }

    /** Gives the memory back. */
    void release() {
        claim.keep(0);
        bytes = NONE;
    }
}

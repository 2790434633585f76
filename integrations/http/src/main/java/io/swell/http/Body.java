package io.swell.http;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** The body of a request. It takes memory as its bytes arrive, not as they are announced, and keeps it until it is released. */
final class Body {

    /** JSON arrives as a form from {@code curl -d}, and as text from {@code fetch}. */
    private static final Set<String> TYPES =
            Set.of("", "application/json", "text/json", "text/plain", "application/x-www-form-urlencoded");

    private static final Pattern CHARSET = Pattern.compile("(?i);\\s*charset=\"?([^\";\\s]*)");
    private static final byte[] NONE = new byte[0];
    private static final int PIECE_BYTES = 8 * 1_024;

    private final BodyMemory memory;
    private final Charset charset;
    private final boolean isGzip;
    private final long announced;
    private byte[] bytes = NONE;
    private int size;
    private long taken;

    /** @throws Problem if the headers announce a body that cannot be read */
    Body(HttpRequest request, BodyMemory memory) {
        HttpHeaders headers = request.headers();
        List<String> transfer = headers.getAll(HttpHeaderNames.TRANSFER_ENCODING);
        if (transfer.size() > 1 || (transfer.size() == 1 && !transfer.get(0).equalsIgnoreCase("chunked"))) {
            throw Problem.refusal(400, "Transfer-Encoding", "must be chunked", String.join(", ", transfer));
        }
        this.memory = memory;
        this.charset = charset(headers.get(HttpHeaderNames.CONTENT_TYPE, ""));
        this.isGzip = isGzip(headers.get(HttpHeaderNames.CONTENT_ENCODING, ""));
        this.announced = HttpUtil.getContentLength(request, 0L);
        memory.checkSize(announced);
    }

    private static Charset charset(String contentType) {
        int end = contentType.indexOf(';');
        String type =
                (end < 0 ? contentType : contentType.substring(0, end)).strip().toLowerCase(Locale.ROOT);
        if (!TYPES.contains(type) && !type.endsWith("+json")) {
            throw Problem.refusal(415, "Content-Type", "must be application/json", type);
        }
        if (end < 0) {
            return UTF_8;
        }
        Matcher named = CHARSET.matcher(contentType);
        try {
            return named.find() ? Charset.forName(named.group(1)) : UTF_8;
        } catch (IllegalArgumentException e) {
            throw Problem.refusal(415, "the charset", "must be a known one, such as UTF-8", named.group(1));
        }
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

    /** @throws Problem if the body is too large, alone or with the others */
    void add(ByteBuf piece) {
        int more = piece.readableBytes();
        if (more == 0) {
            return;
        }
        int needed = size + more;
        memory.takeForRequest(more, Math.max(announced, needed));
        taken += more;
        if (needed > bytes.length) {
            long doubled = Math.max(needed, 2L * size);
            bytes = Arrays.copyOf(bytes, (int) (needed <= announced ? Math.min(doubled, announced) : doubled));
        }
        piece.readBytes(bytes, size, more);
        size = needed;
    }

    /**
     * The text, once all pieces are added. It can be taken once.
     *
     * @throws Problem if it is not what the headers say, or too large after decompression
     */
    String text() {
        if (isGzip && size > 0) {
            decompress();
        }
        Charset actual = hasMarkOfUtf16() && charset.equals(UTF_8) ? UTF_16 : charset;
        String text = new String(bytes, 0, size, actual);
        if (text.indexOf('\uFFFD') >= 0) { // replaces malformed bytes, or was sent
            try {
                actual.newDecoder().decode(ByteBuffer.wrap(bytes, 0, size));
            } catch (CharacterCodingException e) {
                throw Problem.refusal(400, "the body is not valid " + actual + "; name its charset in Content-Type");
            }
        }
        bytes = NONE;
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** As in the files that Windows PowerShell writes. */
    private boolean hasMarkOfUtf16() {
        return size >= 2 && ((bytes[0] == -1 && bytes[1] == -2) || (bytes[0] == -2 && bytes[1] == -1));
    }

    private void decompress() {
        InputStream compressed = new ByteArrayInputStream(bytes, 0, size);
        release();
        try (InputStream plain = new GZIPInputStream(compressed, PIECE_BYTES)) {
            byte[] piece = new byte[PIECE_BYTES];
            for (int read = plain.read(piece); read >= 0; read = plain.read(piece)) {
                add(Unpooled.wrappedBuffer(piece, 0, read));
            }
        } catch (IOException e) {
            throw Problem.refusal(400, "the body is not valid gzip, although Content-Encoding says so");
        }
    }

    /** Gives the memory back. */
    void release() {
        memory.releaseRequest(taken);
        taken = 0;
        size = 0;
        bytes = NONE;
    }
}

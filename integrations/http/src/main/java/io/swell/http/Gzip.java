package io.swell.http;

import io.swell.service.outside.HeaderValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Compresses one response, at the fastest level: the CPU belongs to the methods. It must be finished, since it has native memory. */
final class Gzip {

    /** A shorter response fits one packet anyway. */
    static final int SHORTEST = 1_024;

    private final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    private final GZIPOutputStream out;

    Gzip() {
        try {
            this.out = new GZIPOutputStream(compressed, 8 * 1_024, true) {
                {
                    def.setLevel(Deflater.BEST_SPEED);
                }
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Images, archives and PDF are compressed already. Events must arrive one by one, which some proxies spoil for gzip. */
    static boolean helps(String mediaType) {
        String type = HeaderValue.parse(mediaType).value();
        return type.endsWith("json")
                || type.endsWith("xml")
                || (type.startsWith("text/") && !type.equals("text/event-stream"));
    }

    /** The output for these bytes, from which a reader can restore all input so far. */
    byte[] add(List<byte[]> plain, boolean isLast) {
        try {
            for (byte[] bytes : plain) {
                out.write(bytes);
            }
            if (isLast) {
                out.close();
            } else {
                out.flush();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] output = compressed.toByteArray();
        compressed.reset();
        return output;
    }

    /** Frees its memory without a last output. */
    void abandon() {
        add(List.of(), true);
    }
}

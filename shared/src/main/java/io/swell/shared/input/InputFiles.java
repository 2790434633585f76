package io.swell.shared.input;

import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/** Opens tables and recordings of load: files and pipes, compressed with gzip or not. */
public final class InputFiles {

    private static final int BUFFER = 1 << 16;

    private InputFiles() {}

    /** A pipe can be read only once. The stream supports {@code mark}. */
    public static InputStream open(Path file) throws IOException {
        // The stream of Files fails for pipes.
        InputStream bytes = new BufferedInputStream(new FileInputStream(file.toFile()), BUFFER);
        bytes.mark(2);
        boolean isZipped = (bytes.read() | bytes.read() << 8) == GZIPInputStream.GZIP_MAGIC;
        bytes.reset();
        return isZipped ? new BufferedInputStream(new GZIPInputStream(bytes, BUFFER), BUFFER) : bytes;
    }
}

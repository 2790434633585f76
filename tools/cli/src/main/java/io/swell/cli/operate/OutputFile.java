package io.swell.cli.operate;

import io.swell.shared.text.LogText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The file for the answer of {@code swell call}. An existing one is replaced only once there is an answer, and no half is left. */
final class OutputFile implements AutoCloseable {

    private final Path path;
    private @Nullable OutputStream out;
    private boolean isComplete;

    OutputFile(Path path) {
        this.path = path;
    }

    void write(byte[] bytes) throws NotDone {
        try {
            if (out == null) {
                out = Files.newOutputStream(path);
            }
            out.write(bytes);
        } catch (IOException e) {
            throw new NotDone("--output cannot be written: " + LogText.oneLine(e.toString()));
        }
    }

    void complete() throws NotDone {
        write(new byte[0]);
        isComplete = true;
    }

    @Override
    public void close() throws IOException {
        if (out != null) {
            out.close();
            if (!isComplete && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
                Files.delete(path);
            }
        }
    }
}

package io.swell.controller.saved.file;

import io.swell.shared.input.PrivateFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Says which node uses a state file: a file beside it has the node's address, and is locked while the node runs. Where locks do
 * not work, as on some network file systems, the latest node to start has the claim, and the one before learns it from the
 * address.
 *
 * <p>The file is open as long as it is locked: on Linux, a process that closes a file loses its locks on it, also if it opened
 * the file twice.
 */
public final class FileClaim implements Closeable {

    /** Beyond the address: on some systems, a locked part of a file cannot be read. */
    private static final long LOCKED_BYTE = 1L << 30;

    private static final int LONGEST_ADDRESS = 1_000;

    private final Path file;
    private final String self;
    private @Nullable FileChannel locked;

    /** @param self address of this node */
    public FileClaim(Path file, String self) {
        this.file = file;
        this.self = self;
    }

    /** Address of the node that has the claim, which may have ended; empty if there was none. */
    public String holder() {
        if (locked != null) {
            return read(locked);
        }
        try (FileChannel channel = FileChannel.open(file)) {
            return read(channel);
        } catch (IOException _) {
            return "";
        }
    }

    private static String read(FileChannel channel) {
        ByteBuffer bytes = ByteBuffer.allocate(LONGEST_ADDRESS);
        try {
            channel.read(bytes, 0);
        } catch (IOException _) {
            return "";
        }
        return StandardCharsets.UTF_8.decode(bytes.flip()).toString().strip();
    }

    /** Takes the claim unless another node that runs has it. */
    public boolean take() {
        if (locked == null) {
            try {
                locked = lock();
            } catch (IOException _) {
                return true; // nothing can be saved here either, which the log will say
            }
        }
        String holder = holder();
        if (locked == null) {
            return holder.equals(self); // a former process of this node is about to end
        }
        if (!holder.equals(self)) {
            try {
                locked.truncate(0);
                locked.write(StandardCharsets.UTF_8.encode(self + "\n"), 0);
            } catch (IOException _) {
                return true; // as above
            }
        }
        return true;
    }

    /** Null if another node has the lock. Where files cannot be locked, none has. */
    private @Nullable FileChannel lock() throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null) {
            PrivateFiles.createFolder(folder);
        }
        FileChannel channel =
                PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock(LOCKED_BYTE, 1, false) != null) {
                return channel;
            }
        } catch (OverlappingFileLockException _) {
            // another node in this process has it
        } catch (IOException _) {
            return channel;
        }
        channel.close();
        return null;
    }

    /** Releases the lock. The address stays: the node may start again. */
    @Override
    public void close() {
        if (locked != null) {
            try {
                locked.close();
            } catch (IOException _) {
                // nothing is lost
            }
            locked = null;
        }
    }
}

package io.swell.http;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.swell.shared.input.PrivateFiles;
import io.swell.shared.text.ShortText;
import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes a line of JSON for each request, on a thread of its own, so that a slow disk delays no response. The fields are named as in
 * nginx, whose logs {@code swell simulate} reads. The file is opened for each batch of lines, so it can be rotated by renaming it.
 */
final class AccessLogFile implements AutoCloseable {

    /**
     * A request that has ended.
     *
     * @param isComplete whether its whole response was sent
     */
    record Entry(
            Instant time,
            long nanos,
            String client,
            String caller,
            String method,
            String path,
            int status,
            long requestBytes,
            long responseBytes,
            String requestId,
            boolean isComplete) {}

    private static final int MOST_WAITING = 16_384;
    private static final int LONGEST_TEXT = 256;
    private static final long BATCH_MILLIS = 100;

    /** Text from clients cannot end a line or control a terminal. */
    private static final ObjectWriter JSON = new ObjectMapper().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

    private final Path file;
    private final BlockingQueue<Entry> waiting = new ArrayBlockingQueue<>(MOST_WAITING);
    private final AtomicLong dropped = new AtomicLong();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("swell-http-access-log", true));
    private boolean isFailing;

    AccessLogFile(Path file) {
        this.file = file;
        PrivateFiles.restrict(file);
        var _ = thread.scheduleWithFixedDelay(this::write, BATCH_MILLIS, BATCH_MILLIS, MILLISECONDS);
    }

    /** @throws InvalidConfiguration if it cannot be written */
    static void check(Path file) {
        Path folder = Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file);
        if (Files.isDirectory(file) || !Files.isWritable(Files.exists(file) ? file : folder)) {
            throw ServerProvider.invalid(
                    "access-log", "must be a file that can be written, in a folder that exists", file);
        }
    }

    void add(Entry entry) {
        if (!waiting.offer(entry)) {
            dropped.incrementAndGet();
        }
    }

    private synchronized void write() {
        List<Entry> batch = new ArrayList<>();
        if (waiting.drainTo(batch) == 0) {
            return;
        }
        try (Writer out = PrivateFiles.writer(file, StandardOpenOption.APPEND)) {
            for (Entry entry : batch) {
                out.append(line(entry)).append('\n');
            }
            isFailing = false;
        } catch (IOException e) {
            dropped.addAndGet(batch.size());
            if (!isFailing) {
                Server.LOG.warn(
                        "The access log cannot be written; check its folder and disk file={} cause={}",
                        file,
                        e.toString());
            }
            isFailing = true;
        }
        if (!isFailing && dropped.get() > 0) {
            Server.LOG.warn(
                    "The access log lacks lines, since its disk was slow or full file={} lines={}",
                    file,
                    dropped.getAndSet(0));
        }
    }

    private static String line(Entry entry) throws IOException {
        return JSON.writeValueAsString(JsonNodeFactory.instance
                .objectNode()
                .put("time", entry.time().truncatedTo(ChronoUnit.MILLIS).toString())
                .put("request_time", BigDecimal.valueOf(entry.nanos() / 1_000, 6))
                .put("remote_addr", entry.client())
                .put("remote_user", entry.caller())
                .put("request_method", ShortText.of(entry.method(), LONGEST_TEXT))
                .put("uri", ShortText.of(entry.path(), LONGEST_TEXT))
                .put("status", entry.status())
                .put("body_bytes_received", entry.requestBytes())
                .put("body_bytes_sent", entry.responseBytes())
                .put("request_id", entry.requestId())
                .put("complete", entry.isComplete()));
    }

    @Override
    public void close() {
        thread.shutdown();
        write();
    }
}

package io.swell.bench.batches;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The process of a {@link JobNode} in its control group, as the operating system sees it. Times are of {@code nanoTime}. */
final class LimitedNode {

    final String name;
    final long orderedNanos;
    private final ProcessHandle process;
    private final Path folder;
    private final CompletableFuture<Long> joined = new CompletableFuture<>();
    private final CompletableFuture<Long> ended = new CompletableFuture<>();
    private long readNanos;
    private long cpuNanos;

    LimitedNode(String name, ProcessHandle process, long orderedNanos, Path folder) {
        this.name = name;
        this.process = process;
        this.orderedNanos = orderedNanos;
        this.folder = folder;
        this.readNanos = orderedNanos;
    }

    /** To be called many times a second. */
    void check() {
        if (!joined.isDone()) {
            read(JobNode.JOINED).map(Long::valueOf).ifPresent(joined::complete);
        }
        if (!ended.isDone() && !process.isAlive()) {
            ended.complete(System.nanoTime());
        }
    }

    Optional<Long> joinedNanos() {
        return Optional.ofNullable(joined.getNow(null));
    }

    /** When it began its first job. */
    Optional<Long> workedNanos() {
        return read(JobNode.WORKED).map(Long::valueOf);
    }

    double cpuSeconds() {
        return process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }

    Optional<Long> endedNanos() {
        return Optional.ofNullable(ended.getNow(null));
    }

    /** With its CPU use since the last call, as a share of {@link Platform#CPU}. */
    Timeline.NodeUse use() {
        long now = System.nanoTime();
        long used = process.info().totalCpuDuration().map(Duration::toNanos).orElse(cpuNanos);
        double share = (double) (used - cpuNanos) / (double) (now - readNanos) / Platform.CPU;
        readNanos = now;
        cpuNanos = used;
        String[] counts = read(JobNode.USE).orElse("0 0").split(" ", -1);
        return new Timeline.NodeUse(name, Integer.parseInt(counts[0]), Integer.parseInt(counts[1]), share);
    }

    private Optional<String> read(String ending) {
        Path file = folder.resolve(process.pid() + ending);
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.swell.bench.nodes;

import io.swell.worker.Backlog;
import io.swell.worker.JobQueue;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A queue that processes share. A job is a file whose name has its duration, and moves through the folders of its states. */
final class FolderQueue implements JobQueue<String> {

    private static final List<String> STATES = List.of("waiting", "running", "done", "cut");

    private final Path folder;
    private int added;

    FolderQueue(Path folder) {
        this.folder = folder;
    }

    static FolderQueue create() {
        try {
            Path folder = Files.createTempDirectory("swell-bench-queue-");
            for (String state : STATES) {
                Files.createDirectory(folder.resolve(state));
            }
            return new FolderQueue(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path folder() {
        return folder;
    }

    void add(Duration work) {
        try {
            Files.createFile(folder.resolve("waiting").resolve("%05d-%d".formatted(added++, work.toMillis())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int added() {
        return added;
    }

    int finished() {
        return jobs("done").size();
    }

    /** Jobs that were interrupted. They do not run again. */
    int cutOff() {
        return jobs("cut").size();
    }

    void run(String job) throws InterruptedException {
        try {
            Thread.sleep(Long.parseLong(job.substring(job.indexOf('-') + 1)));
        } catch (InterruptedException e) {
            move(job, "running", "cut");
            throw e;
        }
    }

    void delete() {
        for (String state : STATES) {
            jobs(state).forEach(job -> file(state, job).delete());
            file(state, "").delete();
        }
        folder.toFile().delete();
    }

    @Override
    public Backlog backlog() {
        return Backlog.of(jobs("waiting").size());
    }

    @Override
    public List<String> take(int most) {
        List<String> taken = new ArrayList<>();
        for (String job : jobs("waiting")) {
            if (taken.size() < most && move(job, "waiting", "running")) {
                taken.add(job);
            }
        }
        return taken;
    }

    @Override
    public void done(String job) {
        move(job, "running", "done");
    }

    @Override
    public void failed(String job, Throwable cause) {
        move(job, "running", "cut");
    }

    @Override
    public void release(String job) {
        move(job, "running", "waiting");
    }

    private List<String> jobs(String state) {
        return Stream.of(Objects.requireNonNull(file(state, "").list()))
                .sorted()
                .toList();
    }

    /** False if another process was faster. */
    private boolean move(String job, String from, String to) {
        return file(from, job).renameTo(file(to, job));
    }

    private File file(String state, String job) {
        return folder.resolve(state).resolve(job).toFile();
    }
}

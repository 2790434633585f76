package io.swell.replica.host;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.input.PrivateFiles;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.hosts.AbruptEnd;
import io.swell.shared.protocol.hosts.AbruptEnd.CutOff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes each start of a replica in a file before its code runs, and deletes the file when the host stops. A node that finds the file
 * knows what its last process was doing, even if that took all controllers with it. The operating system keeps what a crashed
 * process has written, so nothing waits for the disk.
 *
 * <pre>
 * swell-replicas 1 UID PID
 * starts DEPLOYMENT SUFFIX VERSION MILLIS
 * runs DEPLOYMENT SUFFIX VERSION MILLIS
 * ended DEPLOYMENT SUFFIX VERSION MILLIS
 * </pre>
 */
final class ReplicaJournal {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaJournal.class);
    private static final String FORMAT = "swell-replicas 1 ";
    private static final Pattern HEADER = Pattern.compile(FORMAT + "(-?[0-9]+) ([0-9]+)");
    private static final Pattern LINE = Pattern.compile("(starts|runs|ended) ([^ ]+) ([^ ]+) ([^ ]+) ([0-9]+)");

    /** Keeps a report within a frame. */
    private static final int MOST_REPORTED = 500;

    private static final int MOST_STALE_LINES = 1_000;

    /** @param millis when its start began, since 1970 */
    private record Noted(ReplicaId replica, String state, String version, long millis) {

        boolean isStarting() {
            return state.equals("starts");
        }

        String line() {
            return String.join(
                    " ", state, replica.deployment().name(), replica.suffix(), version, Long.toString(millis));
        }

        void applyTo(Map<ReplicaId, Noted> replicas) {
            replicas.compute(replica, (same, before) -> state.equals("ended") ? null : this);
        }
    }

    private final ProcessId process;
    private final Map<ReplicaId, Noted> replicas = new LinkedHashMap<>();
    private @Nullable Path file;
    private Optional<AbruptEnd> previous;
    private int lines;

    /** @param folder empty to note nothing */
    ReplicaJournal(Optional<Path> folder, ProcessId process) {
        this.process = process;
        this.file = folder.map(
                        it -> it.resolve("node-" + process.address().replaceAll("[^A-Za-z0-9.]", "-") + ".replicas"))
                .orElse(null);
        this.previous = Optional.ofNullable(file).flatMap(found -> read(found, process.address()));
    }

    private static Optional<AbruptEnd> read(Path file, String address) {
        try {
            List<String> lines = Files.readAllLines(file);
            Matcher header = HEADER.matcher(lines.isEmpty() ? "" : lines.getFirst());
            Map<ReplicaId, Noted> left = new LinkedHashMap<>();
            lines.stream()
                    .map(LINE::matcher)
                    .filter(Matcher::matches)
                    .map(line -> new Noted(
                            new ReplicaId(new DeploymentId(line.group(2)), line.group(3)),
                            line.group(1),
                            line.group(4),
                            Long.parseLong(line.group(5))))
                    .forEach(noted -> noted.applyTo(left));
            if (!header.matches() || left.isEmpty()) {
                return Optional.empty();
            }
            long now = System.currentTimeMillis();
            List<CutOff> cutOff = left.values().stream()
                    .sorted(Comparator.comparing(noted -> !noted.isStarting()))
                    .limit(MOST_REPORTED)
                    .map(noted -> new CutOff(
                            noted.replica().deployment(),
                            noted.version(),
                            noted.isStarting(),
                            Math.max(0, now - noted.millis())))
                    .toList();
            return Optional.of(new AbruptEnd(
                    new ProcessId(address, Long.parseLong(header.group(1))), evidence(file, header.group(2)), cutOff));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty(); // there is none, or the machine lost power while it was written
        }
    }

    /**
     * HotSpot writes its report of a fatal error to the working directory. In a container each process has the same id. An end
     * without one may as well be {@code kill -9} or a power cut.
     */
    private static String evidence(Path file, String pid) throws IOException {
        Path report = Path.of("hs_err_pid" + pid + ".log");
        if (Files.exists(report) && Files.getLastModifiedTime(report).compareTo(Files.getLastModifiedTime(file)) >= 0) {
            return "the JVM wrote " + report;
        }
        return "";
    }

    /** How the last process at this address ended, if that was abrupt and no controller knows it yet. */
    Optional<AbruptEnd> previous() {
        return previous;
    }

    void previousIsReported() {
        if (previous.isPresent() && lines == 0) {
            delete();
        }
        previous = Optional.empty();
    }

    void starts(ReplicaId replica, String version) {
        note(new Noted(replica, "starts", version, System.currentTimeMillis()));
    }

    void changed(ReplicaId replica, ReplicaPhase phase, String version) {
        Noted known = replicas.get(replica);
        if (known != null && phase != ReplicaPhase.STARTING) {
            note(new Noted(replica, "runs", version, known.millis()));
        }
    }

    void ended(ReplicaId replica) {
        Noted known = replicas.get(replica);
        if (known != null) {
            note(new Noted(replica, "ended", known.version(), known.millis()));
        }
    }

    private void note(Noted noted) {
        Path to = file;
        if (to == null || noted.equals(replicas.get(noted.replica()))) {
            return;
        }
        noted.applyTo(replicas);
        try {
            if (lines == 0 || lines > 2 * replicas.size() + MOST_STALE_LINES) {
                PrivateFiles.createFolder(
                        Objects.requireNonNull(to.toAbsolutePath().getParent()));
                String header =
                        FORMAT + process.uid() + " " + ProcessHandle.current().pid();
                PrivateFiles.write(
                        to,
                        Stream.concat(
                                        Stream.of(header),
                                        replicas.values().stream().map(Noted::line))
                                .toList());
                lines = replicas.size();
            } else {
                Files.write(to, List.of(noted.line()), StandardOpenOption.APPEND);
            }
            lines++;
        } catch (IOException e) {
            LOG.info(
                    "This node cannot note its replicas in swell.cluster.state-folder, so after a crash it cannot say which was starting. why={}",
                    e.toString());
            close(); // it could name a start that has long ended
        }
    }

    /** Deletes the file, and notes nothing more. */
    void close() {
        delete();
        file = null;
    }

    private void delete() {
        if (file != null) {
            file.toFile().delete();
        }
    }
}

package io.swell.cli.table;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.load.WaitHistogram;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.recording.DamagedRecording;
import io.swell.shared.recording.LoadRow;
import io.swell.shared.recording.LoadSample;
import io.swell.shared.recording.RecordingHeader;
import io.swell.shared.recording.RecordingReader;
import io.swell.shared.recording.RecordingReader.Entry;
import io.swell.simulator.trace.LoadedTrace;
import io.swell.simulator.trace.RealRun;
import io.swell.simulator.trace.RecordedActor;
import io.swell.simulator.trace.RecordedCpu;
import io.swell.simulator.trace.RecordedLoad;
import io.swell.simulator.trace.RecordedSpan;
import io.swell.simulator.trace.RequestLimit;
import io.swell.simulator.trace.ServiceLaw;
import io.swell.simulator.trace.ServiceShape;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Collects one deployment's load from several recordings. */
final class RecordingFiles {

    /** On wall-clock time, in milliseconds since 1970. */
    private record Found(long fromMillis, long toMillis, LoadRow row) {}

    private final DeploymentId deployment;
    private final Consumer<String> warnings;

    /** By process. */
    private final Map<Long, List<Found>> found = new TreeMap<>();

    private final Map<RecordingHeader, Path> parts = new HashMap<>();
    private final Set<DeploymentId> recorded = new TreeSet<>();
    private final Set<DeploymentId> requested = new TreeSet<>();
    private long earliestMillis = Long.MAX_VALUE;

    /** The latest end mark. */
    private long endMillis = Long.MIN_VALUE;

    RecordingFiles(DeploymentId deployment, Consumer<String> warnings) {
        this.deployment = deployment;
        this.warnings = warnings;
    }

    /**
     * Adds the valid part of a recording.
     *
     * @param file name for messages
     * @throws BadInput if no part is valid, or it was added before
     */
    void read(Path file, InputStream bytes) throws IOException {
        @Nullable RecordingHeader part = null;
        long lastMillis = Long.MIN_VALUE;
        boolean isOpen = false;
        try (RecordingReader reader = RecordingReader.of(bytes)) {
            for (@Nullable Entry entry = reader.next(); entry != null; entry = reader.next()) {
                if (entry.header().isPresent()) {
                    if (isOpen) {
                        warnOfMissingEnd(file, lastMillis);
                    }
                    part = begin(file, entry.header().get());
                    isOpen = part.hasEndMark();
                    lastMillis = Math.max(lastMillis, part.startMillis() + part.beginMillis());
                } else if (part != null && entry.endMillis().isPresent()) {
                    isOpen = false;
                    endMillis = Math.max(
                            endMillis, part.startMillis() + entry.endMillis().getAsLong());
                } else if (part != null) {
                    lastMillis = Math.max(lastMillis, add(part, entry.sample().orElseThrow()));
                }
            }
            if (isOpen) {
                warnOfMissingEnd(file, lastMillis);
            }
        } catch (DamagedRecording e) {
            if (part == null) {
                throw BadInput.of(file.toString(), "must be a recording", String.valueOf(e.getMessage()));
            }
            String damage = e.isCutOff() ? " is cut off" : " is damaged: " + e.getMessage();
            warnings.accept(
                    file + damage + "; only its load until " + Instant.ofEpochMilli(lastMillis) + " is simulated");
        }
    }

    /** All deployments that had requests. */
    Set<DeploymentId> requested() {
        return requested;
    }

    private void warnOfMissingEnd(Path file, long lastMillis) {
        warnings.accept(file + " has no end mark after " + Instant.ofEpochMilli(lastMillis)
                + ": it was cut off, or its process was killed or still runs");
    }

    private RecordingHeader begin(Path file, RecordingHeader part) {
        @Nullable Path other = parts.putIfAbsent(part, file);
        if (other != null) {
            throw BadInput.of("--trace", "must name each recording once", other + " and " + file);
        }
        earliestMillis = Math.min(earliestMillis, part.startMillis() + part.beginMillis());
        return part;
    }

    private long add(RecordingHeader part, LoadSample sample) {
        long startMillis = part.startMillis();
        for (LoadRow row : sample.rows()) {
            recorded.add(row.deployment());
            if (row.arrivals() > 0) {
                requested.add(row.deployment());
            }
            if (row.deployment().equals(deployment)) {
                found.computeIfAbsent(part.process(), process -> new ArrayList<>())
                        .add(new Found(startMillis + sample.fromMillis(), startMillis + sample.toMillis(), row));
            }
        }
        return startMillis + sample.toMillis();
    }

    /**
     * Draws requests of the load.
     *
     * @throws BadInput if there is none, or the recordings are too far apart
     */
    LoadedTrace trace(Optional<ServiceLaw> law, RequestLimit limit, RandomGenerator random) {
        if (found.isEmpty()) {
            throw recorded.isEmpty()
                    ? BadInput.of("recording", "must have load of a deployment", "none")
                    : BadInput.of("deployment", "must be one that is recorded, which are " + recorded, deployment);
        }
        List<Found> all = found.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(Found::toMillis))
                .toList();
        RecordedActor actor = actor(all);
        List<RecordedSpan> spans = found.values().stream()
                .flatMap(rows -> RecordedSpan.withJumps(spans(rows)).stream())
                .map(actor::withOwnTime)
                .toList();
        RecordedLoad counts = new RecordedLoad(
                deployment,
                earliestMillis,
                spans,
                shape(all),
                found.values().stream().map(RecordingFiles::cpu).reduce(RecordedCpu.NONE, RecordedCpu::plus),
                actor.usual());
        long untilMillis = Math.max(endMillis, all.getLast().toMillis());
        Optional<RealRun> ran = ran(all, untilMillis);
        // Format 1 does not say when it ended.
        double horizon = ran.isPresent() || endMillis != Long.MIN_VALUE ? seconds(untilMillis) : 0;
        return new LoadedTrace(
                counts.trace(law, limit, random).lasting(horizon),
                "recorded counts, spread evenly",
                false,
                Optional.of(counts),
                ran);
    }

    private RecordedActor actor(List<Found> all) {
        Map<Double, ActorUse> readings = new TreeMap<>();
        for (Found each : all) {
            ActorUse use = each.row().hosted().actor();
            if (use.isKnown()) {
                readings.put(seconds(each.toMillis()), use);
            }
        }
        return new RecordedActor(readings);
    }

    private static RecordedCpu cpu(List<Found> ofProcess) {
        List<LoadRow.Hosted> times =
                ofProcess.stream().map(each -> each.row().hosted()).toList();
        return new RecordedCpu(
                times.stream().mapToDouble(LoadRow.Hosted::millis).sum() / 1e3,
                times.stream().mapToDouble(LoadRow.Hosted::cpuMillis).sum() / 1e3,
                times.stream().mapToDouble(LoadRow.Hosted::cpuWaitMillis).sum() / 1e3,
                ofProcess.stream()
                        .mapToDouble(each ->
                                (double) each.row().hosted().cpuMillis() / (each.toMillis() - each.fromMillis()))
                        .max()
                        .orElse(0));
    }

    private static ServiceShape shape(List<Found> all) {
        double[] weights = new double[WaitHistogram.BUCKETS];
        for (Found each : all) {
            List<Integer> counts = each.row().serviceCounts();
            for (int i = 0; i < counts.size(); i++) {
                weights[i] += counts.get(i);
            }
        }
        return new ServiceShape(weights);
    }

    /** Every process sees all replicas, so the latest row counts. Empty if a part is of format 1, which has none. */
    private Optional<RealRun> ran(List<Found> all, long untilMillis) {
        List<Found> known = all.stream()
                .filter(each -> each.row().replicas() != LoadRow.UNKNOWN)
                .toList();
        if (known.isEmpty() || parts.keySet().stream().anyMatch(part -> part.version() == 1)) {
            return Optional.empty();
        }
        int warm = known.getFirst().row().replicas();
        int replicas = warm;
        int starts = 0;
        double replicaSeconds = warm * seconds(untilMillis);
        for (Found each : known) {
            int added = each.row().replicas() - replicas;
            replicas += added;
            starts += Math.max(0, added);
            replicaSeconds += added * ((untilMillis - each.toMillis()) / 1e3);
        }
        long late = all.stream().mapToLong(each -> each.row().lateWaits()).sum();
        long arrivals = all.stream().mapToLong(each -> each.row().arrivals()).sum();
        return Optional.of(new RealRun(warm, replicaSeconds, (double) late / Math.max(1, arrivals), starts));
    }

    private List<RecordedSpan> spans(List<Found> rows) {
        return rows.stream()
                .sorted(Comparator.comparingLong(Found::fromMillis))
                .map(each -> RecordedSpan.of(seconds(each.fromMillis()), seconds(each.toMillis()), each.row()))
                .toList();
    }

    /** The time of the trace. */
    private double seconds(long millis) {
        double seconds = (millis - earliestMillis) / 1e3;
        if (!(seconds >= 0 && seconds <= TimedNumbers.LONGEST)) {
            throw BadInput.of(
                    "--trace", "must be recordings within " + (long) TimedNumbers.LONGEST + " s", seconds + " s");
        }
        return seconds;
    }
}

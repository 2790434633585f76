package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.deployments.Attention;
import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.hosts.Replica.LongStart;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostHeap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;

/**
 * Lets some starts on a host run one by one: those of unknown size, which together could overflow its heap, and those of suspects, so
 * that a crash points to one. A replica in a line has its host, but no command is sent for it yet. All other replicas start immediately.
 *
 * <p>Starts that mostly wait, as for a connection, overlap once one of them has ended without taking memory. They still begin one by one,
 * so that the host can report a start that fills the heap before many have followed it.
 */
public final class StartLines {

    /** The next start in a line begins after this time, since the present start may be waiting for that deployment. */
    private static final long PATIENCE_MICROS = 3_000_000;

    /** The same while it fills the heap. */
    private static final long LOADING_MICROS = 30_000_000;

    /** Also the time between two starts that overlap. */
    private static final long CHECK_MICROS = 100_000;

    /** Quicker starts need not overlap. */
    private static final long SLOW_MICROS = 300_000;

    /** For each slow start that took no memory, so many more may overlap. */
    private static final int OVERLAPS_PER_SMALL_START = 3;

    /** After each so many starts, one more may run at a time. */
    private static final int STARTS_PER_LANE = 8;

    private record Key(Host host, boolean ofSuspects) {}

    private final Function<DeploymentId, DeploymentState> deployments;
    private final Attention attention;
    private final Map<Key, Line> lines = new LinkedHashMap<>();

    public StartLines(Function<DeploymentId, DeploymentState> deployments, Attention attention) {
        this.deployments = deployments;
        this.attention = attention;
    }

    /** Queues a new replica if it must wait for other starts. */
    void add(Replica replica, DeploymentState deployment) {
        boolean isSuspect =
                deployment.trackRecord().restraint(replica.version()).startsAlone();
        boolean isUnmeasured = replica.host().heap().isPresent()
                && !deployment.trackRecord().hasRun(replica.version())
                && Packing.memory(deployment.templateOf(replica.version()).resources()) == 0;
        if (isSuspect || isUnmeasured) {
            replica.queue();
            lines.computeIfAbsent(new Key(replica.host(), isSuspect), Line::new)
                    .waiting
                    .add(replica);
        }
    }

    /** Begins the starts that are next in line, and takes back those for which the heap has become too full. */
    public void advance(long now) {
        lines.values().removeIf(line -> line.advance(now));
    }

    public long dueMicros(long now) {
        return lines.isEmpty() ? Micros.NEVER : now + CHECK_MICROS;
    }

    private final class Line {

        final Host host;
        final boolean ofSuspects;
        final Queue<Replica> waiting = new ArrayDeque<>();
        final List<Replica> underWay = new ArrayList<>();

        /** Starts that have begun and not ended, including those that no longer hold up others. */
        final List<Replica> unfinished = new ArrayList<>();

        int passed;
        int overlaps = 1;
        double largestBytes;

        Line(Key key) {
            this.host = key.host();
            this.ofSuspects = key.ofSuspects();
        }

        /** Returns whether the line is empty. */
        boolean advance(long now) {
            for (Replica replica : List.copyOf(underWay)) {
                largestBytes = Math.max(largestBytes, host.heapOf(replica.id().deployment()));
                if (!holdsUpOthers(replica, now)) {
                    underWay.remove(replica);
                    passed++;
                }
            }
            if (!host.isMeasuring()) {
                unfinished.removeIf(replica -> learnIfEnded(replica, now));
            }
            double expected = expectedBytes();
            while (!waiting.isEmpty() && (underWay.size() < lanes(expected) || mayOverlap(expected, now))) {
                Replica next = waiting.remove();
                if (isStarting(next)) {
                    begin(next, expected, now);
                }
            }
            return waiting.isEmpty() && underWay.isEmpty();
        }

        private boolean learnIfEnded(Replica replica, long now) {
            if (isStarting(replica)) {
                return false;
            }
            double bytes = host.heapOf(replica.id().deployment());
            largestBytes = Math.max(largestBytes, bytes);
            if (replica.isRunning() && bytes == 0 && now - replica.knownSinceMicros() >= SLOW_MICROS) {
                overlaps += OVERLAPS_PER_SMALL_START;
            }
            return true;
        }

        private boolean mayOverlap(double expectedBytes, long now) {
            return !ofSuspects
                    && !host.isMeasuring()
                    && unfinished.size() < Math.min(overlaps, fitting(expectedBytes))
                    && unfinished.stream()
                            .allMatch(replica ->
                                    replica.isKnownToHost() && now - replica.knownSinceMicros() >= CHECK_MICROS);
        }

        private void begin(Replica replica, double expectedBytes, long now) {
            DeploymentState deployment = deployments.apply(replica.id().deployment());
            boolean mayNotFit =
                    expectedBytes > host.spareHeap() && deployment.trackRecord().guess(expectedBytes);
            if (mayNotFit || host.isHeapFull()) {
                deployment.forget(replica);
            } else {
                replica.release(now);
                underWay.add(replica);
                unfinished.add(replica);
            }
            attention.touch(deployment.id());
        }

        private boolean isStarting(Replica replica) {
            return replica.isStarting() && host.find(replica.id()) != null;
        }

        private boolean holdsUpOthers(Replica replica, long now) {
            long age = now - replica.knownSinceMicros();
            return (host.isMeasuring() && age < LOADING_MICROS)
                    || (isStarting(replica)
                            && (ofSuspects ? !LongStart.STUCK.is(replica, now) : age < PATIENCE_MICROS));
        }

        /** Deployments that are added together tend to be alike. Of earlier ones, a single large one says little of the next. */
        private double expectedBytes() {
            double secondLargest = host.heap().stream()
                    .flatMap(heap -> heap.replicaMib().values().stream())
                    .sorted(Comparator.reverseOrder())
                    .skip(1)
                    .findFirst()
                    .orElse(0);
            return Math.max(largestBytes, Math.min(secondLargest * HostHeap.MIB, Packing.memory(host.resources())));
        }

        private int fitting(double expectedBytes) {
            return (int) (host.spareHeap() / Math.max(1, expectedBytes));
        }

        private int lanes(double expectedBytes) {
            return ofSuspects ? 1 : Math.max(1, Math.min(1 + passed / STARTS_PER_LANE, fitting(expectedBytes)));
        }
    }
}

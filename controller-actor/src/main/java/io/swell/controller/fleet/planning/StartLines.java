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
 * Lets some starts on a host take turns: those of unknown size, which together could overflow its heap, and those of suspects, so
 * that a crash points to one. A replica in a line has its host, but no command is sent for it yet. All other replicas start immediately.
 */
public final class StartLines {

    /** The next start in a line begins after this time, since the present start may be waiting for that deployment. */
    private static final long PATIENCE_MICROS = 3_000_000;

    /** The same while it fills the heap. */
    private static final long LOADING_MICROS = 30_000_000;

    private static final long CHECK_MICROS = 500_000;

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

    /** Queues a new replica if it must take its turn. */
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

    /** Begins the starts whose turn it is, and takes back those for which the heap has become too full. */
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
        int passed;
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
            double expected = expectedBytes();
            while (!waiting.isEmpty() && underWay.size() < lanes(expected)) {
                Replica next = waiting.remove();
                if (isStarting(next)) {
                    begin(next, expected, now);
                }
            }
            return waiting.isEmpty() && underWay.isEmpty();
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

        private int lanes(double expectedBytes) {
            int fitting = (int) (host.spareHeap() / Math.max(1, expectedBytes));
            return ofSuspects ? 1 : Math.max(1, Math.min(1 + passed / STARTS_PER_LANE, fitting));
        }
    }
}

package io.swell.shared.report;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.EdgeMeter;
import io.swell.shared.load.EdgeUse;
import io.swell.shared.load.ErrorCounts;
import io.swell.shared.load.HoldUp;
import io.swell.shared.load.PoolReading;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.load.Unexplained;
import io.swell.shared.protocol.BacklogOffer;
import io.swell.shared.protocol.CanaryReading;
import io.swell.shared.protocol.ControllerCommand.BacklogReading;
import io.swell.shared.protocol.ControllerCommand.HostMetrics;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.PusherCommand.ReportAcknowledged;
import io.swell.shared.protocol.Readings;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.ReportFormat;
import io.swell.shared.protocol.hosts.HostUse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Keeps the {@link Readings} of a process for its next report. Offers, canaries and the host's metrics are repeated until they are
 * acknowledged. Readings of servers and pools, unexplained requests, errors, hold-ups, needs and edges describe a moment, and are sent once.
 *
 * <p>A report has readings only if the one before it was acknowledged. Otherwise the controller may be gone or new, and the servers'
 * readings would be lost. Methods that return a {@code boolean} say whether the next report is urgent.
 */
public final class PendingReadings {

    /** The controller gives up a silent reader after 4.5 s, which leaves time for one lost report. */
    private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(2);

    /** Offers are noted every second, unless user code has stopped or blocked their actor. */
    private static final long OFFER_NANOS = Duration.ofSeconds(4).toNanos();

    /** Of Artery's frame of 256 KiB. The rest is for the envelope and for the servers, of which a process has one or two. */
    private static final int FRAME_BYTES = 224 * 1_024;

    /** Upper bound for the field names and numbers of one entry in CBOR. */
    private static final int ENTRY_BYTES = 320;

    /** The same for a canary, with its deployment's name and an actor's address. */
    private static final int CANARY_BYTES = 640;

    /** The same for an edge, without its two names. */
    private static final int EDGE_BYTES = 112;

    /** Limits what piles up while no controller takes readings. */
    private static final long SERVER_NANOS = 2 * LONGEST_INTERVAL.toNanos();

    /** The status shows no older ones. */
    private static final long UNEXPLAINED_NANOS = Duration.ofSeconds(20).toNanos();

    /** Share of the heap. The controller lowers measured slots before the heap is full. */
    private static final double URGENT_HEAP_GROWTH = 0.1;

    /** Deployments with unexplained requests in one report. The others follow in the next. */
    private static final int MOST_UNEXPLAINED = 64;

    private record Noted<T>(T value, long nanos) {}

    private final Map<DeploymentId, Noted<BacklogOffer>> offers = new LinkedHashMap<>();
    private final Set<DeploymentId> changed = new LinkedHashSet<>();
    private final List<Noted<ServerUse>> servers = new ArrayList<>();
    private final Map<DeploymentId, Noted<Unexplained>> unexplained = new LinkedHashMap<>();
    private final Map<DeploymentId, Noted<PoolReading>> pools = new LinkedHashMap<>();
    private final Map<EdgeMeter.Edge, EdgeUse> edges = new LinkedHashMap<>();
    private final Map<DeploymentId, ErrorCounts> errors = new LinkedHashMap<>();
    private final Map<DeploymentId, HoldUp> holdUps = new LinkedHashMap<>();
    private final Map<DeploymentId, RouterNeeds> needs = new LinkedHashMap<>();
    private final List<HostMetrics> host = new ArrayList<>();
    private final PendingCanaries canaries = new PendingCanaries();

    private Term term = Term.NONE;
    private boolean isAcknowledged;
    private boolean hasServers;
    private boolean hasLeftOutOffers;
    private double heap;
    private Readings inFlight = Readings.NONE;
    private long inFlightSequence;

    public boolean note(BacklogOffer offer, long nowNanos) {
        Noted<BacklogOffer> before = offers.put(offer.deployment(), new Noted<>(offer, nowNanos));
        if (before == null || !before.value().equals(offer)) {
            changed.add(offer.deployment());
        }
        return before == null
                || before.value().leaving() != offer.leaving()
                || !sizeRead(before.value()).equals(sizeRead(offer));
    }

    /** Empty while the process does not read the backlog, or fails to. */
    private static Optional<Integer> sizeRead(BacklogOffer offer) {
        return offer.reading().filter(reading -> reading.problem().isEmpty()).map(BacklogReading::size);
    }

    public boolean note(ServerUse use, long nowNanos) {
        servers.removeIf(noted ->
                nowNanos - noted.nanos() > SERVER_NANOS && noted.value().early().isEmpty());
        servers.add(new Noted<>(use, nowNanos));
        boolean isFirst = !hasServers;
        hasServers = true;
        return isFirst;
    }

    public void note(Unexplained found, long nowNanos) {
        unexplained.merge(
                found.deployment(),
                new Noted<>(found, nowNanos),
                (earlier, later) -> nowNanos - earlier.nanos() > UNEXPLAINED_NANOS
                        ? later
                        : new Noted<>(earlier.value().plus(found), earlier.nanos()));
    }

    public void note(PoolReading reading, long nowNanos) {
        pools.put(reading.deployment(), new Noted<>(reading, nowNanos));
    }

    public void note(ErrorCounts counts) {
        errors.merge(counts.deployment(), counts, ErrorCounts::plus);
    }

    public void note(HoldUp news) {
        holdUps.merge(news.deployment(), news, HoldUp::plus);
    }

    public boolean note(RouterNeeds news) {
        needs.merge(news.deployment(), news, RouterNeeds::plus);
        return news.awaitsAnswer();
    }

    public void note(EdgeUse use) {
        edges.merge(new EdgeMeter.Edge(use.caller(), use.callee()), use, EdgeUse::plus);
    }

    public boolean note(HostMetrics part) {
        host.removeIf(earlier -> earlier.sequence() < part.sequence());
        host.add(part);
        double before = heap;
        heap = part.use().map(HostUse::collectedHeap).orElse(heap);
        return heap - before >= URGENT_HEAP_GROWTH;
    }

    public boolean note(CanaryReading reading, long nowNanos) {
        return canaries.note(reading, nowNanos);
    }

    /** The time until the next report, given the time that the controller asks for. */
    public Duration limit(Duration interval) {
        return (hasServers || !offers.isEmpty() || canaries.areAny()) && interval.compareTo(LONGEST_INTERVAL) > 0
                ? LONGEST_INTERVAL
                : interval;
    }

    /**
     * The readings that go with this part of a report. Offers that do not fit follow in the next report.
     *
     * @param tooLarge receives metrics that need messages of their own
     */
    public Readings collect(MetricsReport part, Consumer<HostMetrics> tooLarge, long nowNanos) {
        canaries.forgetEnded(nowNanos);
        int room = FRAME_BYTES - ReportFormat.bytes(part.names(), part.load());
        if (!isAcknowledged) {
            // The connection that holds up a router's answers may hold up the acknowledgements too.
            return holdUps.values().stream().anyMatch(HoldUp::byLink)
                    ? Readings.of(take(holdUps.values(), PendingReadings::textBytes, room))
                    : Readings.NONE;
        }
        isAcknowledged = false;
        withdrawStale(nowNanos);
        List<CanaryReading> counted = canaries.first(Math.max(1, room / 2 / CANARY_BYTES));
        room -= counted.size() * CANARY_BYTES;
        List<Unexplained> slow = takeUnexplained(nowNanos);
        room -= slow.stream().mapToInt(PendingReadings::textBytes).sum();
        List<PoolReading> used = takePools(room / 2, nowNanos);
        room -= used.stream().mapToInt(PendingReadings::bytes).sum();
        List<EdgeUse> called = take(edges.values(), PendingReadings::bytes, room / 2);
        room -= called.stream().mapToInt(PendingReadings::bytes).sum();
        List<ErrorCounts> failed = take(errors.values(), PendingReadings::textBytes, room / 2);
        room -= failed.stream().mapToInt(PendingReadings::textBytes).sum();
        List<HoldUp> held = take(holdUps.values(), PendingReadings::textBytes, room / 2);
        room -= held.stream().mapToInt(PendingReadings::textBytes).sum();
        List<RouterNeeds> needed = take(needs.values(), PendingReadings::textBytes, room / 2);
        room -= needed.stream().mapToInt(PendingReadings::textBytes).sum();
        List<BacklogOffer> fitting = new ArrayList<>();
        for (DeploymentId deployment : changed) {
            BacklogOffer offer = offerOf(deployment);
            room -= textBytes(offer);
            if (room < 0 && !fitting.isEmpty()) {
                break;
            }
            fitting.add(offer);
        }
        hasLeftOutOffers = fitting.size() < changed.size();
        if (host.stream().mapToLong(PendingReadings::bytes).sum() > room) {
            host.forEach(tooLarge);
            host.clear();
        }
        inFlight = new Readings(
                fitting, takeServers(), List.copyOf(host), counted, slow, used, called, failed, held, needed);
        inFlightSequence = part.sequence();
        return inFlight;
    }

    /** The canaries of the report that is acknowledged. To be called before {@link #acknowledged}. */
    public List<CanaryReading> canariesIn(ReportAcknowledged ack) {
        return ack.term().equals(term) && ack.sequence() == inFlightSequence ? inFlight.canaries() : List.of();
    }

    /** Takes any acknowledgement, even a late one. */
    public boolean acknowledged(ReportAcknowledged ack) {
        if (ack.term().isBefore(term)) {
            return false;
        }
        isAcknowledged = true;
        if (!ack.term().equals(term)) {
            term = ack.term();
            edges.clear(); // a new controller has not counted the requests that made these calls
            errors.clear();
            holdUps.clear();
            changed.addAll(offers.keySet());
            return !changed.isEmpty() || !servers.isEmpty() || canaries.areAny() || hasUrgentNeeds();
        }
        if (ack.sequence() != inFlightSequence) {
            return hasUrgentNeeds();
        }
        for (BacklogOffer sent : inFlight.offers()) {
            if (sent.equals(offerOf(sent.deployment()))) {
                changed.remove(sent.deployment());
            }
        }
        host.removeAll(inFlight.host());
        canaries.confirm(inFlight.canaries());
        inFlight = Readings.NONE;
        return hasLeftOutOffers || hasUrgentNeeds();
    }

    private boolean hasUrgentNeeds() {
        return needs.values().stream().anyMatch(RouterNeeds::awaitsAnswer);
    }

    private void withdrawStale(long nowNanos) {
        offers.values().stream()
                .filter(noted -> nowNanos - noted.nanos() > OFFER_NANOS)
                .toList()
                .forEach(stale -> note(stale.value().withdrawn(), nowNanos));
    }

    private BacklogOffer offerOf(DeploymentId deployment) {
        return Objects.requireNonNull(offers.get(deployment)).value();
    }

    private List<Unexplained> takeUnexplained(long nowNanos) {
        unexplained.values().removeIf(noted -> nowNanos - noted.nanos() > UNEXPLAINED_NANOS);
        List<Unexplained> taken = unexplained.values().stream()
                .limit(MOST_UNEXPLAINED)
                .map(Noted::value)
                .toList();
        taken.forEach(each -> unexplained.remove(each.deployment()));
        return taken;
    }

    /** Those that do not fit are the first of the next report. */
    private List<PoolReading> takePools(int room, long nowNanos) {
        pools.values().removeIf(noted -> nowNanos - noted.nanos() > SERVER_NANOS);
        List<PoolReading> taken = new ArrayList<>();
        int left = room;
        for (Noted<PoolReading> noted : pools.values()) {
            left -= bytes(noted.value());
            if (left >= 0) {
                taken.add(noted.value());
            }
        }
        taken.forEach(each -> pools.remove(each.deployment()));
        return taken;
    }

    /** The same for entries that do not expire. */
    private static <T> List<T> take(Iterable<T> entries, ToIntFunction<T> bytes, int room) {
        List<T> taken = new ArrayList<>();
        int left = room;
        for (Iterator<T> waiting = entries.iterator(); waiting.hasNext(); ) {
            T next = waiting.next();
            left -= bytes.applyAsInt(next);
            if (left < 0) {
                break;
            }
            taken.add(next);
            waiting.remove();
        }
        return taken;
    }

    private List<ServerUse> takeServers() {
        List<ServerUse> taken = servers.stream().map(Noted::value).toList();
        servers.clear();
        return taken;
    }

    /** A record's text has all its field names and values, and so is longer than its CBOR. */
    private static int textBytes(Record entry) {
        return entry.toString().getBytes(StandardCharsets.UTF_8).length;
    }

    private static int bytes(EdgeUse edge) {
        return EDGE_BYTES + edge.caller().name().length() + edge.callee().name().length();
    }

    private static int bytes(PoolReading reading) {
        return ENTRY_BYTES
                * (1
                        + reading.routes().size()
                        + reading.pools().stream()
                                .mapToInt(pool -> 1 + pool.routes().size())
                                .sum());
    }

    private static long bytes(HostMetrics part) {
        long sums = part.metrics().stream()
                .mapToLong(sum -> ENTRY_BYTES + sum.deployment().name().length())
                .sum();
        return sums
                + part.use().stream()
                        .flatMap(use -> use.deployments().stream())
                        .mapToLong(
                                share -> ENTRY_BYTES + share.deployment().name().length())
                        .sum();
    }
}

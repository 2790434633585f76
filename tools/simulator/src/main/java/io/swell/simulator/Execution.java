package io.swell.simulator;

import io.swell.shared.balancing.Destination;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the requests of one deployment that have a slot. Each computes on its node's {@link Cores} at a random point of its time,
 * and waits before and after. If they all computed first, a node's CPU queue would tell a router more than it does in a real service.
 * A request that needs a {@link Backend} does compute first, so that it takes its place there only once.
 */
final class Execution {

    /** Above the rounding errors of a week's times, in seconds. */
    private static final double INSTANT = 1e-6;

    /** Where a replica's requests run, and from when on at full speed. */
    private record Site(Cores.Tenant cores, Backend.Places backend, double warmAt) {}

    /** A request with a slot. It is due when one of its waits ends. */
    final class Call extends Agenda.Event implements DoubleConsumer {

        final int request;
        final int replica;
        final int caller;

        /** The seconds that it has lost in its slot: waiting for a CPU or a backend, or to cold code. */
        double lost;

        /** Of those, for a CPU. */
        double waitedForCpu;

        /** Of those, for a connection of a server's node. */
        double waitedForConnection;

        private final Site site;

        /** Still to be computed, in seconds. */
        private double cpu;

        double begunAt;
        private double computesFrom;
        private double waitsAfter;

        private Call(int request, int replica, int caller) {
            super(replica);
            this.request = request;
            this.replica = replica;
            this.caller = caller;
            this.site = site(replica);
        }

        private void begin(double now) {
            begunAt = now;
            double cold = cold(site, now);
            double service = trace.service(request);
            site.cores().count(1, now);
            if (!trace.hasCpu()) {
                waitsAfter = (1 + cold) * service;
                lost = cold * service;
                agenda.set(
                        this,
                        isServer ? now + waitAtBackend(now) : site.backend().serve(now, waitsAfter));
                return;
            }
            double warm = trace.cpu(request);
            double waitsBefore = now < backend.untilSeconds() ? 0 : random.nextDouble() * (service - warm);
            lost = cold * warm;
            cpu = warm + lost;
            waitsAfter = service - warm - waitsBefore;
            if (cpu == 0) {
                agenda.set(this, now + waitsBefore + waitAtBackend(now));
            } else if (waitsBefore < INSTANT) {
                compute(now);
            } else {
                agenda.set(this, now + waitsBefore);
            }
        }

        @Override
        void happen(double now) {
            agenda.set(this, Agenda.NEVER);
            if (cpu > 0) {
                compute(now);
            } else {
                end(now);
            }
        }

        private void compute(double now) {
            computesFrom = now;
            site.cores().compute(cpu, now, this);
        }

        /** It has had its CPU time. */
        @Override
        public void accept(double now) {
            double waited = now - computesFrom - cpu;
            waitedForCpu = waited < INSTANT ? 0 : waited;
            lost += waitedForCpu;
            cpuSeconds += cpu;
            cpu = 0;
            double rest = waitAtBackend(now);
            if (rest < INSTANT) {
                end(now);
            } else {
                agenda.set(this, now + rest);
            }
        }

        private double waitAtBackend(double now) {
            double seconds = site.backend().serve(now, waitsAfter) - now;
            double waited = seconds - waitsAfter < INSTANT ? 0 : seconds - waitsAfter;
            lost += waited;
            waitedForConnection = backend.isLocal() ? waited : 0;
            return seconds;
        }

        /** Tells its caller what its answer would. */
        void answer(Destination seen, double now) {
            seen.answered(site.cores().report(meanSeconds), (long) (1e9 * (now - begunAt)), (long) (1e9 * now));
        }

        private void end(double now) {
            site.cores().count(-1, now);
            ended.accept(this);
        }
    }

    private final Trace trace;
    private final Backend backend;
    private final boolean isServer;
    private final ColdCode coldCode;
    private final double warmUpSeconds;
    private final double meanSeconds;
    private final Agenda agenda;
    private final Consumer<Call> ended;
    private final Map<Object, Backend.Places> places = new HashMap<>();

    /** Requests begin in the order of their arrival, so each computes at the same point in all fleets that are compared. */
    private final SplittableRandom random = new SplittableRandom(0);

    /** By the number of the replica; null for one that never ran. */
    private final List<@Nullable Site> sites = new ArrayList<>();

    private double allWarmAt;
    private double cpuSeconds;

    Execution(Trace trace, Conditions conditions, Agenda agenda, Consumer<Call> ended) {
        this.trace = trace;
        this.backend = conditions.backend();
        this.isServer = conditions.isServer();
        this.coldCode = isServer ? ColdCode.OF_SERVER : ColdCode.OF_SERVICE;
        this.warmUpSeconds = conditions.warmUpSeconds();
        this.meanSeconds = trace.work() / Math.max(1, trace.size());
        this.agenda = agenda;
        this.ended = ended;
    }

    void place(int replica, Cores.Tenant cores, double warmAt) {
        Object owner = switch (backend.scope()) {
            case CLUSTER -> this;
            case NODE -> cores.node();
            case REPLICA -> replica;
        };
        while (sites.size() <= replica) {
            sites.add(null);
        }
        sites.set(replica, new Site(cores, places.computeIfAbsent(owner, first -> backend.places()), warmAt));
        allWarmAt = Math.max(allWarmAt, warmAt);
    }

    /** Null unless the replica has a backend in its own JVM. */
    Backend.@Nullable Places localBackend(int replica) {
        return backend.isLocal() ? site(replica).backend() : null;
    }

    /** How a caller sees a replica that is new to it. */
    Destination destination(int replica, int caller) {
        return agenda.knownTo(caller).newReplicaOn(site(replica).cores().node());
    }

    private Site site(int replica) {
        return Objects.requireNonNull(sites.get(replica));
    }

    void begin(int request, int replica, int caller, double now) {
        new Call(request, replica, caller).begin(now);
    }

    boolean isWarm(int replica, double now) {
        return now >= site(replica).warmAt();
    }

    /** The seconds since its code began to run; infinite if it ran before the load. */
    double age(int replica, double now) {
        double warmAt = site(replica).warmAt();
        return warmAt == 0 ? Double.POSITIVE_INFINITY : now - (warmAt - warmUpSeconds);
    }

    double warmUpSeconds() {
        return warmUpSeconds;
    }

    boolean hasColdCode(double now) {
        return now < allWarmAt;
    }

    /** How many times as long a request takes at that replica as at a warm one. */
    double slowness(int request, int replica, double now) {
        double affected = trace.hasCpu() ? trace.cpu(request) / Math.max(INSTANT, trace.service(request)) : 1;
        return 1 + cold(site(replica), now) * affected;
    }

    /** What cold code adds to a time, as a multiple of it. */
    private double cold(Site site, double now) {
        return now < site.warmAt() ? coldCode.slowness((site.warmAt() - now) / warmUpSeconds) - 1 : 0;
    }

    /** CPU time of the requests that have had all of theirs. */
    double cpuSeconds() {
        return cpuSeconds;
    }
}

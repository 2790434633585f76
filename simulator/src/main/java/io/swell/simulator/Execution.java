package io.swell.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Simulates the requests of one deployment that have a slot. Each computes on its node's {@link Cores}, and then waits, perhaps at a {@link Backend}. */
final class Execution {

    /** How many times slower code is at the start of its warm-up. The factor then falls exponentially to 1. */
    private static final double COLD = 5;

    /** Where a replica's requests run, and from when on at full speed. */
    private record Site(Cores cores, Backend.Places backend, double warmAt) {}

    private final Trace trace;
    private final Backend backend;
    private final double[] waits;
    private final double warmUpSeconds;
    private final DepartureHeap departures = new DepartureHeap();
    private final Map<Object, Backend.Places> places = new HashMap<>();

    /** By the number of the replica; null for one that never ran. */
    private final List<@Nullable Site> sites = new ArrayList<>();

    /** Those on which a request computes. */
    private final List<Cores> active = new ArrayList<>();

    private @Nullable Cores next;
    private double cpuSeconds;

    /** @param waits of the requests; what they lose in their slot, to other requests or to cold code, is added */
    Execution(Trace trace, Conditions conditions, double[] waits) {
        this.trace = trace;
        this.backend = conditions.backend();
        this.warmUpSeconds = conditions.warmUpSeconds();
        this.waits = waits;
    }

    void place(int replica, Cores node, double warmAt) {
        Object owner =
                switch (backend.scope()) {
                    case CLUSTER -> this;
                    case NODE -> node;
                    case REPLICA -> replica;
                };
        while (sites.size() <= replica) {
            sites.add(null);
        }
        sites.set(replica, new Site(node, places.computeIfAbsent(owner, first -> backend.places()), warmAt));
    }

    private Site site(int replica) {
        return Objects.requireNonNull(sites.get(replica));
    }

    void begin(int request, int replica, double now) {
        Site site = site(replica);
        double cold = now < site.warmAt() ? Math.pow(COLD, (site.warmAt() - now) / warmUpSeconds) - 1 : 0;
        if (!trace.hasCpu()) {
            waits[request] += cold * trace.service(request);
            departures.add(site.backend().serve(now, (1 + cold) * trace.service(request)), replica);
            return;
        }
        if (site.cores().nextAt() == Double.POSITIVE_INFINITY) {
            active.add(site.cores());
        }
        waits[request] -= now + trace.service(request); // its end is added when that is known
        site.cores().begin(request, replica, (1 + cold) * trace.cpu(request), now);
        cpuSeconds += cold * trace.cpu(request);
        findNext();
    }

    void resize(Cores node, double processors, double now) {
        node.resize(processors, now);
        findNext();
    }

    private void findNext() {
        Cores first = null;
        for (int i = 0; i < active.size(); i++) {
            first = first == null || active.get(i).nextAt() < first.nextAt() ? active.get(i) : first;
        }
        next = first;
    }

    /** When a request next ends, or ends its computing. */
    double nextAt() {
        return next == null ? departures.nextAt() : Math.min(next.nextAt(), departures.nextAt());
    }

    /** Carries out what is due, and returns the replica whose request has ended; -1 if none has. */
    int step(double now) {
        Cores due = next;
        if (due == null || departures.nextAt() <= due.nextAt()) {
            int replica = departures.poll();
            if (trace.hasCpu()) {
                site(replica).cores().ended(now);
            }
            return replica;
        }
        Cores.Computing done = due.poll();
        if (due.nextAt() == Double.POSITIVE_INFINITY) {
            active.remove(due);
        }
        findNext();
        double cpu = trace.cpu(done.request());
        double end = site(done.replica()).backend().serve(now, trace.service(done.request()) - cpu);
        cpuSeconds += cpu;
        double lost = waits[done.request()] + end;
        waits[done.request()] = lost < 1e-6 ? 0 : lost; // above the rounding errors
        departures.add(end, done.replica());
        return -1;
    }

    /** CPU time of the requests that have had all of theirs. */
    double cpuSeconds() {
        return cpuSeconds;
    }
}

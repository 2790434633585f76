package io.swell.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Simulates the requests of one deployment that have a slot. Each computes on its node's {@link Cores}, and then waits, perhaps at a {@link Backend}. */
final class Execution {

    /** Where a replica's requests run. */
    private record Site(Cores cores, Backend.Places backend) {}

    private final Trace trace;
    private final Backend backend;
    private final double[] waits;
    private final DepartureHeap departures = new DepartureHeap();
    private final Map<Object, Backend.Places> places = new HashMap<>();

    /** By the number of the replica; null for one that never ran. */
    private final List<@Nullable Site> sites = new ArrayList<>();

    /** Those on which a request computes. */
    private final List<Cores> active = new ArrayList<>();

    private @Nullable Cores next;
    private double cpuSeconds;

    /** @param waits of the requests; those with a CPU time get added what they lose in their slot */
    Execution(Trace trace, Backend backend, double[] waits) {
        this.trace = trace;
        this.backend = backend;
        this.waits = waits;
    }

    void place(int replica, Cores node) {
        Object owner =
                switch (backend.scope()) {
                    case CLUSTER -> this;
                    case NODE -> node;
                    case REPLICA -> replica;
                };
        while (sites.size() <= replica) {
            sites.add(null);
        }
        sites.set(replica, new Site(node, places.computeIfAbsent(owner, first -> backend.places())));
    }

    private Site site(int replica) {
        return Objects.requireNonNull(sites.get(replica));
    }

    void begin(int request, int replica, double now) {
        Site site = site(replica);
        if (!trace.hasCpu()) {
            departures.add(site.backend().serve(now, trace.service(request)), replica);
            return;
        }
        if (site.cores().nextAt() == Double.POSITIVE_INFINITY) {
            active.add(site.cores());
        }
        waits[request] -= now + trace.service(request); // its end is added when that is known
        site.cores().begin(request, replica, trace.cpu(request), now);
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

package io.swell.node.servers;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The requests that hold a thread of the server while they wait for their turn. An asynchronous request needs a thread again to end, so
 * they must not hold all. Thread-safe.
 *
 * <p>Such a request cannot give its thread back: it would return as an asynchronous dispatch, which many servlet filters skip.
 */
final class WaitingThreads {

    private final Set<CountedRequest> waiting = new LinkedHashSet<>();

    /** Adds a request. Returns the oldest ones, which must run so that the running requests keep a thread each, or half of all. */
    synchronized List<CountedRequest> add(CountedRequest request, int threads, int limit) {
        waiting.add(request);
        int most = threads - Math.max(1, Math.min(limit, threads / 2));
        if (waiting.size() > most) {
            waiting.removeIf(CountedRequest::hasHadItsTurn); // their threads have not woken up yet
        }
        List<CountedRequest> surplus = new ArrayList<>();
        for (Iterator<CountedRequest> oldest = waiting.iterator();
                oldest.hasNext() && waiting.size() > most;
                oldest.remove()) {
            surplus.add(oldest.next());
        }
        return surplus;
    }

    synchronized void remove(CountedRequest request) {
        waiting.remove(request);
    }
}

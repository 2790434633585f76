package io.swell.replica.context;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.shared.trace.CallChain;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records which deployments call which, as far as this process has seen, to detect cycles that could deadlock. A chain alone does not
 * show every cycle: A may call B for some requests, and B may call A for others. Thread-safe.
 */
public final class CallGraph implements Extension {

    /** All edges are forgotten this often, since code changes. Calls that are still made restore them at once. */
    private static final long MEMORY_NANOS = Duration.ofMinutes(10).toNanos();

    private static final ExtensionId<CallGraph> ID = new ExtensionId<>() {
        @Override
        public CallGraph createExtension(ActorSystem<?> system) {
            return new CallGraph();
        }
    };

    /** The result of a search, which holds until an edge is added. Each call of a hub would otherwise visit all its callees. */
    private record Found(String cycle, long edges) {}

    private final Map<List<String>, Found> found = new ConcurrentHashMap<>();
    private final AtomicLong edges = new AtomicLong();
    private final Map<String, Set<String>> callees = new ConcurrentHashMap<>();
    private volatile long period;

    public static CallGraph of(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** Records a call, and returns its chain with the cycle that the call is part of, if any. */
    public CallChain add(CallChain chain, String called, long nowNanos) {
        List<String> callers = chain.callers();
        if (callers.isEmpty()) {
            return chain;
        }
        if (period != nowNanos / MEMORY_NANOS) {
            period = nowNanos / MEMORY_NANOS;
            callees.clear();
            found.clear();
        }
        for (int i = 0; i < callers.size(); i++) {
            Set<String> known = callees.computeIfAbsent(callers.get(i), first -> ConcurrentHashMap.newKeySet());
            if (known.add(i + 1 < callers.size() ? callers.get(i + 1) : called)) {
                edges.incrementAndGet();
            }
        }
        String cycle = cycleOf(callers.getLast(), called);
        return cycle.isEmpty() ? chain : chain.withCycle(cycle);
    }

    private String cycleOf(String caller, String called) {
        List<String> edge = List.of(caller, called);
        long present = edges.get();
        Found earlier = found.get(edge);
        if (earlier != null && earlier.edges() == present) {
            return earlier.cycle();
        }
        List<String> path = new ArrayList<>();
        String cycle = leadsTo(called, caller, path, new HashSet<>()) ? String.join(" → ", path) + " → " + called : "";
        found.put(edge, new Found(cycle, present));
        return cycle;
    }

    /** A depth-first search that leaves the way it found in {@code path}. */
    private boolean leadsTo(String from, String goal, List<String> path, Set<String> visited) {
        if (!visited.add(from)) {
            return false;
        }
        path.add(from);
        if (from.equals(goal)) {
            return true;
        }
        for (String next : callees.getOrDefault(from, Set.of())) {
            if (leadsTo(next, goal, path, visited)) {
                return true;
            }
        }
        path.remove(path.size() - 1);
        return false;
    }
}

package io.swell.simulator;

import io.swell.shared.balancing.Destination;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Chooses the replicas for the requests of one deployment, by a {@link Routing}. The time for which a refused request travels is left out. */
final class Router {

    /** As in a handle's {@code SlowStart}: a replica that is slower than this is offered fewer requests, in proportion. */
    private static final double KEEPS_UP = 1.25;

    /** Random draws before all replicas are searched. */
    private static final int DRAWS = 4;

    /** Envoy's default for {@code min_weight_percent}. */
    private static final double LEAST_WEIGHT = 0.1;

    private static final double SLOW_START_WARM_UPS = 2;

    private static final int NONE = -1;

    private final Routing routing;
    private final int callers;
    private final ReplicaSlots running;
    private final Execution execution;
    private final SplittableRandom random = new SplittableRandom(1);

    /** The running requests of each caller, replica after replica. */
    private int[] ofCaller = new int[0];

    /** In the same order; null until the caller has considered the replica. */
    private @Nullable Destination[] destinations = new Destination[0];

    private final Map<Integer, Double> credits = new HashMap<>();
    private int lastInTurn = NONE;

    Router(Routing routing, int callers, ReplicaSlots running, Execution execution) {
        this.routing = routing;
        this.callers = routing == Routing.TWO_CHOICES || routing == Routing.BY_NODE ? callers : 1;
        this.running = running;
        this.execution = execution;
    }

    /** Begins a request at one of the replicas, of which one at least has a free slot. */
    void send(int request, int slots, double now) {
        int caller = callers == 1 ? 0 : random.nextInt(callers);
        send(request, choose(request, slots, caller, now), caller, now);
    }

    /** Begins a request of that caller at that replica. */
    void send(int request, int replica, int caller, double now) {
        if (ofCaller.length < (replica + 1) * callers) {
            ofCaller = Arrays.copyOf(ofCaller, 2 * (replica + 1) * callers);
        }
        ofCaller[replica * callers + caller]++;
        if (routing == Routing.BY_NODE) {
            destination(caller, replica).sent();
        }
        running.occupy(replica);
        execution.begin(request, replica, caller, now);
    }

    /** Counts a request at one of a server's nodes, however full that is, and returns the node's number. */
    int balance(int request, double now) {
        int replica = choose(request, Integer.MAX_VALUE, 0, now);
        running.occupy(replica);
        return replica;
    }

    private int choose(int request, int slots, int caller, double now) {
        return switch (running.size() == 1 ? Routing.LEAST_BUSY : routing) {
            case LEAST_BUSY -> running.leastBusy();
            case IN_TURN -> nextInTurn();
            case SLOW_START -> nextByWeight(now);
            case RANDOM -> draw(request, slots, 0, NONE, now);
            case TWO_CHOICES, BY_NODE -> betterOfTwo(request, slots, caller, now);
        };
    }

    private int nextInTurn() {
        int oldest = Integer.MAX_VALUE;
        int next = Integer.MAX_VALUE;
        for (int i = 0; i < running.size(); i++) {
            int replica = running.replica(i);
            oldest = Math.min(oldest, replica);
            next = replica > lastInTurn ? Math.min(next, replica) : next;
        }
        lastInTurn = next == Integer.MAX_VALUE ? oldest : next;
        return lastInTurn;
    }

    /** Each turn adds a node's weight to its credit, and a request costs 1. */
    private int nextByWeight(double now) {
        double window = SLOW_START_WARM_UPS * execution.warmUpSeconds();
        while (true) {
            int replica = nextInTurn();
            double age = execution.age(replica, now);
            if (age >= window) {
                return replica;
            }
            double credit = credits.merge(replica, Math.max(LEAST_WEIGHT, age / window), Double::sum);
            if (credit >= 1) {
                credits.put(replica, credit - 1);
                return replica;
            }
        }
    }

    /** For a request that it has {@linkplain #send sent}. */
    void ended(Execution.Call call, double now) {
        if (routing == Routing.BY_NODE) {
            Destination seen = destination(call.caller, call.replica);
            call.answer(seen, now);
            seen.ended();
        }
        ofCaller[call.replica * callers + call.caller]--;
        running.release(call.replica);
    }

    private int betterOfTwo(int request, int slots, int caller, double now) {
        double lot = execution.hasColdCode(now) ? random.nextDouble() : 0;
        int first = draw(request, slots, lot, NONE, now);
        if (first == NONE) {
            lot = 0;
            first = draw(request, slots, lot, NONE, now);
        }
        int second = draw(request, slots, lot, first, now);
        int better = second != NONE && seenBy(caller, second) < seenBy(caller, first) ? second : first;
        return routing == Routing.BY_NODE
                        && second != NONE
                        && destination(caller, better).mayBeBusy((long) (1e9 * now))
                ? onIdlerNode(better, caller, slots, now)
                : better;
    }

    private int onIdlerNode(int first, int caller, int slots, double now) {
        Destination.Candidates replicas = new Destination.Candidates() {
            @Override
            public int size() {
                return running.size();
            }

            @Override
            public Destination get(int index) {
                return destination(caller, running.replica(index));
            }

            @Override
            public boolean fits(int index) {
                int replica = running.replica(index);
                return running.busy(replica) < slots && execution.isWarm(replica, now);
            }

            @Override
            public int calls(int index) {
                return seenBy(caller, running.replica(index));
            }
        };
        int idler = destination(caller, first).idlerAmong(replicas, (long) (1e9 * now), random);
        return idler == Destination.STAY ? first : running.replica(idler);
    }

    private Destination destination(int caller, int replica) {
        int index = replica * callers + caller;
        if (index >= destinations.length) {
            destinations = Arrays.copyOf(destinations, 2 * (replica + 1) * callers);
        }
        Destination known = destinations[index];
        if (known == null) {
            known = execution.destination(replica, caller);
            destinations[index] = known;
        }
        return known;
    }

    private int seenBy(int caller, int replica) {
        int index = replica * callers + caller;
        return index < ofCaller.length ? ofCaller[index] : 0;
    }

    /**
     * Any replica with a free slot but {@code except}, each with the same probability.
     *
     * @param lot from 0 to 1; the higher it is, the fewer of the replicas that warm up are offered the request
     */
    private int draw(int request, int slots, double lot, int except, double now) {
        IntPredicate fits = replica -> replica != except
                && running.busy(replica) < slots
                && (lot == 0 || lot * execution.slowness(request, replica, now) < KEEPS_UP);
        for (int i = 0; i < DRAWS; i++) {
            int replica = running.replica(random.nextInt(running.size()));
            if (fits.test(replica)) {
                return replica;
            }
        }
        int drawn = NONE;
        int fitting = 0;
        for (int i = 0; i < running.size(); i++) {
            if (fits.test(running.replica(i)) && random.nextInt(++fitting) == 0) {
                drawn = running.replica(i);
            }
        }
        return drawn;
    }
}

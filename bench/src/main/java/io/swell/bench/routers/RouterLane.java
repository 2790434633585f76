package io.swell.bench.routers;

import java.util.List;

/**
 * Some actors behind one peer, and their settings.
 *
 * @param hosts the numbers of the nodes that share the actors evenly
 * @param actors how many there are, unless they scale
 */
record RouterLane(String row, RouterKind peer, int seed, List<Integer> hosts, int actors, Kind kind) {

    /** The wait from which a message is late. */
    static final int GOAL_MILLIS = 500;

    private static final int MOST_ACTORS = 30;

    enum Kind {
        QUICK,
        QUICK_AND_SCALING,
        SLEEPING,
        SLEEPING_AND_SCALING,
        /** They sleep, and Swell may start as many as the other peers have. */
        SCALING_UP_TO_POOL,
        /** They sleep, and the last host's first actor takes ten times as long. */
        ONE_SLOW,
        /** They sleep, and their messages have {@link LaneKeys#uneven} keys. */
        UNEVEN_KEYS,
        /** The same with one key, and Swell may scale. */
        HOT_KEY
    }

    String name() {
        return row + "-" + peer.label() + "-" + seed;
    }

    boolean scales() {
        return (kind == Kind.QUICK_AND_SCALING
                        || kind == Kind.SLEEPING_AND_SCALING
                        || kind == Kind.SCALING_UP_TO_POOL
                        || kind == Kind.HOT_KEY)
                && (peer == RouterKind.SWELL || peer.resizes());
    }

    /** The first hosts take the remainder. */
    int actorsOn(int host) {
        return (actors + hosts.size() - 1 - hosts.indexOf(host)) / hosts.size();
    }

    private int mostActors() {
        return scales() && kind != Kind.SCALING_UP_TO_POOL ? MOST_ACTORS : actors;
    }

    /** Of a peer's actors. Each that sleeps has a thread, so that none waits for another's. */
    String dispatcher() {
        return kind == Kind.QUICK || kind == Kind.QUICK_AND_SCALING ? "akka.actor.default-dispatcher" : "sleeping";
    }

    String settings() {
        String bounds = "enabled = on, lower-bound = 1, upper-bound = " + MOST_ACTORS;
        String smallest = "router = smallest-mailbox-pool";
        return switch (peer) {
            case SWELL -> deployment() + placement();
            case SMALLEST_MAILBOX -> pool(smallest);
            case HASHING_POOL -> pool("router = consistent-hashing-pool");
            case BALANCING_POOL ->
                pool("router = balancing-pool, pool-dispatcher { executor = thread-pool-executor,"
                        + " throughput = 100, thread-pool-executor.fixed-pool-size = " + actors + " }");
            case RESIZER -> pool(smallest + ", resizer { " + bounds + ", rampup-rate = 0.5, messages-per-resize = 5 }");
            case EXPLORING_RESIZER ->
                pool(smallest + ", optimal-size-exploring-resizer { " + bounds
                        + ", action-interval = 1s, explore-step-size = 0.5, chance-of-exploration = 0.8 }");
            default -> "";
        };
    }

    private String pool(String router) {
        return "akka.actor.deployment.\"/%s\" { nr-of-instances = %d, %s }\n"
                .formatted(name(), scales() ? 1 : actors, router);
    }

    /** Otherwise the first node that starts would get most replicas, and Swell would be spared the network. */
    private String placement() {
        return scales() || hosts.size() == 1
                ? ""
                : "swell { deployments.%1$s.resources.%1$s = 1, replica-host.resources.%1$s = %2$d }\n"
                        .formatted(name(), actorsOn(hosts.getFirst()));
    }

    private String deployment() {
        return "swell.deployments.%s { max-ongoing-requests = auto, autoscaling { min-replicas = %d, max-replicas = %d, slo.wait = %dms } }\n"
                .formatted(name(), scales() ? 1 : actors, mostActors(), GOAL_MILLIS);
    }
}

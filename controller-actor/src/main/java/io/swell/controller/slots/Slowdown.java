package io.swell.controller.slots;

/** Why a deployment's calls are slow, and what helps. Of the causes that apply, the first one counts. */
public enum Slowdown {
    /** One more replica is tried all the same, since it brings fresh threads and connections. */
    STALLED(Cure.NOTHING, "none succeeds"),
    CPU(Cure.NODES, "the CPU is full"),
    /** More replicas have failed to raise the throughput. */
    FULL_BEHIND(Cure.NOTHING, "the limit is behind the handler, such as a database or a lock"),
    /** The load that is left without the warm-up counts as usual. */
    WARMING(Cure.SLOTS, "new replicas warm up"),
    /** Threads, a connection pool or a lock. */
    FULL_IN_JVM(Cure.REPLICAS, "they wait for each other inside their JVM"),
    UNEXPLAINED(Cure.REPLICAS, "they pile up at a constant throughput, although nothing that Swell measures is full"),
    SLOWER_DEPENDENCY(Cure.SLOTS, "they have become heavier, or something behind the handler is slower or full"),
    NONE(Cure.SLOTS, "");

    /** The cheapest thing that shortens a queue. The dearer ones help too. */
    private enum Cure {
        SLOTS,
        REPLICAS,
        NODES,
        NOTHING
    }

    private final Cure cure;
    private final String words;

    Slowdown(Cure cure, String words) {
        this.cure = cure;
        this.words = words;
    }

    public boolean slotsHelp() {
        return cure == Cure.SLOTS;
    }

    public boolean nodesHelp() {
        return cure != Cure.NOTHING;
    }

    /** Whether the time of calls changes for a reason that a trial of other slots would mistake for its own effect. */
    boolean misleadsTrials() {
        return this == CPU || this == WARMING;
    }

    /** For the status, after "requests are slow:". */
    public String words() {
        return words;
    }

    /** What helps, in words. */
    public String advice() {
        return switch (cure) {
            case SLOTS -> "more slots or replicas may help";
            case REPLICAS -> "more replicas may help";
            case NODES -> "more replicas help only on other nodes";
            case NOTHING -> "more replicas do not help";
        };
    }
}

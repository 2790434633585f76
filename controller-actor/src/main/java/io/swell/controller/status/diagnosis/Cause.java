package io.swell.controller.status.diagnosis;

import io.swell.controller.load.slots.Slowdown;
import io.swell.controller.status.cure.Relief;
import io.swell.controller.status.cure.Remedy;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.hosts.ServingState;
import java.util.Arrays;

/**
 * Why a deployment's requests are slow, or would be under more load. The first cause that applies counts. A node's own heap and CPU come
 * before all that lies behind it, since they also lengthen every hold of a thread or connection.
 */
public enum Cause {
    HEAP(Relief.UNLIKELY),

    /** One node has a queue while others are idle. That node's CPU may well be full. */
    UNEVEN(Relief.UNLIKELY),

    /** Akka's default dispatcher has no free thread. Its waits look like those for a CPU or the network. */
    DISPATCHER(Relief.LIKELY),
    CPU(Relief.LIKELY),

    /** Messages are held up or lost on their way to a node. */
    NETWORK(Relief.UNLIKELY),

    /** A pool cannot open connections. */
    NO_CONNECTIONS(Relief.UNLIKELY),
    LEAK(Relief.UNLIKELY),

    /** Its nested calls wait for another deployment. */
    CALLEE(Relief.UNLIKELY),
    /** An actor does not finish its message, or waits for its restart. */
    STUCK(Relief.UNPROVEN),
    /** An actor takes messages, but does not seem to do their work. */
    SUSPECT(Relief.UNPROVEN),
    /** The deployment or one of its nodes answers nothing. */
    STALLED(Relief.UNPROVEN),

    /** Connections are held for longer as the load rises. */
    DATABASE(Relief.UNLIKELY),

    /** More replicas have failed to raise the throughput. */
    BEHIND_HANDLER(Relief.UNLIKELY),

    /** Open requests grow at a constant throughput, although no part is full. */
    PILE_UP(Relief.UNPROVEN),

    /** Requests take much longer than usual, as behind a slow partner. */
    SLOW_REQUESTS(Relief.UNPROVEN),
    WARMING(Relief.LIKELY),

    /** Threads, a connection pool or a lock. */
    FULL_IN_JVM(Relief.LIKELY),

    /** Requests only wait in a queue. */
    QUEUED(Relief.LIKELY);

    private final Relief byNodes;

    Cause(Relief byNodes) {
        this.byNodes = byNodes;
    }

    static Cause of(Symptoms seen) {
        return Arrays.stream(values())
                .filter(cause -> cause.appliesTo(seen))
                .findFirst()
                .orElseThrow();
    }

    boolean appliesTo(Symptoms seen) {
        return switch (this) {
            case HEAP -> seen.hosts().isLimitedByHeap() || seen.arePausesEnoughForMisses();
            case UNEVEN -> seen.server().flatMap(Symptoms.Server::overloaded).isPresent();
            case DISPATCHER -> seen.hosts().lacksThreads();
            case CPU ->
                !seen.isHalted()
                        && (seen.isCpuSaturated()
                                || (seen.isCpuFull()
                                        && !seen.areMostMissesSlow()
                                        && !seen.waits().forNetwork()));
            case NETWORK -> seen.waits().forNetwork();
            case NO_CONNECTIONS ->
                seen.server().filter(Symptoms.Server::lacksConnections).isPresent();
            case LEAK -> seen.findings().shows(Remedy.Leak.class);
            case CALLEE -> seen.waits().link().isPresent();
            case STUCK -> seen.hasLasting(ServingState.STUCK);
            case SUSPECT -> seen.hasLasting(ServingState.SUSPECT);
            case STALLED -> seen.isHalted();
            case DATABASE -> seen.findings().shows(Remedy.FullDatabase.class);
            case BEHIND_HANDLER -> seen.slowdown() == Slowdown.FULL_BEHIND;
            case PILE_UP -> seen.pilesUp();
            case SLOW_REQUESTS -> seen.areMostMissesSlow() || seen.areSlowOnesInTheWay();
            case WARMING -> seen.slowdown() == Slowdown.WARMING;
            case FULL_IN_JVM -> seen.slowdown() == Slowdown.FULL_IN_JVM;
            case QUEUED -> true;
        };
    }

    /** What it is called in the status. */
    Part part(Symptoms seen) {
        return switch (this) {
            case HEAP -> Part.HEAP;
            case UNEVEN -> Part.BALANCER;
            case DISPATCHER -> Part.DISPATCHER;
            case CPU -> Part.CPU;
            case NETWORK -> Part.NETWORK;
            case NO_CONNECTIONS, LEAK -> Part.CONNECTIONS;
            case DATABASE -> Part.DATABASE;
            case CALLEE -> Part.CALLEE;
            case STUCK, SUSPECT -> Part.ACTOR;
            case STALLED, PILE_UP -> seen.waits().inside();
            // The replicas of a node share its pools.
            case BEHIND_HANDLER -> seen.knownWait() == Part.CONNECTIONS ? Part.CONNECTIONS : Part.UNKNOWN;
            case SLOW_REQUESTS -> Part.UNKNOWN;
            case WARMING, FULL_IN_JVM, QUEUED -> seen.waits().queuedAt();
        };
    }

    /** Unless a measured pool says more. A callee that can still grow may need nodes. */
    Relief byNodes(Symptoms seen) {
        return this == CALLEE && !seen.waits().link().orElseThrow().limit().isLasting() ? Relief.UNPROVEN : byNodes;
    }

    /** Whether it concerns single nodes. Then a throughput that does not rise says nothing about what lies behind them. */
    boolean isOfNodes() {
        return compareTo(CPU) <= 0;
    }

    /** Whether its evidence is worth advice even before requests miss a goal. */
    boolean speaksForItself() {
        return this == UNEVEN || this == NO_CONNECTIONS || this == BEHIND_HANDLER || this == STUCK || this == SUSPECT;
    }
}

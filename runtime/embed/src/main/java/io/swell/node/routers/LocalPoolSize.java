package io.swell.node.routers;

import io.swell.shared.protocol.hosts.LocalPoolHold;
import io.swell.shared.protocol.routes.LocalPoolLimits;
import java.util.OptionalInt;

/**
 * Decides how many actors one local pool starts or stops, from the size that the program has given it and the {@link LocalPoolLimits}. Pure.
 *
 * <p>As in Akka's pool, an actor that ends by itself is replaced only if the pool has a resizer. It keeps its place, so the pool runs out.
 */
final class LocalPoolSize {

    private final boolean hasResizer;
    private int size;
    private LocalPoolLimits limits;
    private int ended;

    /** The actors for work that Swell cannot see. They stay until the controller keeps fewer. */
    private int forUnseenWork;

    /** The actors that have had the first broadcast. */
    private OptionalInt held = OptionalInt.empty();

    LocalPoolSize(int size, boolean hasResizer, LocalPoolLimits limits) {
        this.size = size;
        this.hasResizer = hasResizer;
        this.limits = limits;
    }

    void setLimits(LocalPoolLimits present) {
        forUnseenWork = present.kept() < limits.kept() ? 0 : forUnseenWork;
        limits = present;
    }

    /** Gives each message of unseen work an actor, up to a written maximum. */
    void spreadOver(int actors) {
        forUnseenWork = limits.isMostWritten() ? Math.max(forUnseenWork, actors + ended) : 0;
    }

    /** The program adds or removes actors. */
    void adjust(int change) {
        size = Math.max(0, size + change);
        held = held.isPresent() ? OptionalInt.of(Math.max(0, held.getAsInt() + change)) : held;
    }

    void actorHasEnded() {
        ended += hasResizer ? 0 : 1;
    }

    /** To be called before each broadcast that carries state, and each message with a hash key. The first one fixes the number of actors, at a written maximum. */
    void holdForBroadcast(int present) {
        if (held.isEmpty()) {
            held = OptionalInt.of(limits.isMostWritten() ? limits.most() : Math.max(1, present + ended));
        }
    }

    LocalPoolHold hold() {
        return held.isPresent() ? LocalPoolHold.BROADCAST : staysOne() ? LocalPoolHold.POOL_OF_ONE : LocalPoolHold.NONE;
    }

    boolean isAtMaximum(int present) {
        return held.isPresent() || present + ended >= most();
    }

    private boolean staysOne() {
        return size == 1 && !hasResizer && !limits.isMostWritten() && limits.least() <= 1;
    }

    /**
     * @param present actors that start or run
     * @param wanted actors with which no message would wait; 0 if none waits
     */
    int toStart(int present, int wanted) {
        int needed = held.orElse(Math.max(floor(), Math.min(limits.target(), wanted == 0 ? 0 : wanted + ended)));
        return Math.max(0, Math.min(needed, most()) - present - ended);
    }

    /** Actors that it stops now are not started again, since they would have missed the broadcast. */
    int toStop(int present) {
        held = held.isPresent() ? OptionalInt.of(Math.min(held.getAsInt(), most())) : held;
        return Math.max(0, present - held.orElse(Math.min(most(), Math.max(floor(), limits.kept()))));
    }

    private int floor() {
        return Math.max(
                Math.max(limits.least(), Math.max(limits.share(), forUnseenWork)), limits.keepsItsSize() ? size : 0);
    }

    private int most() {
        return limits.isMostWritten() ? limits.most() : staysOne() ? 1 : Math.max(size, limits.most());
    }
}

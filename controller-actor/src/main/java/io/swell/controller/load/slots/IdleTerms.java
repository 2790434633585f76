package io.swell.controller.load.slots;

import io.swell.shared.config.AutoscalingConfig;

/**
 * What a deployment's settings say about the actors of its routers that the load does not need.
 *
 * @param most actors that it may have in all
 * @param mayStay whether all of them stay
 * @param hasFloor whether each node keeps the size of a replaced pool, or else two nodes keep an actor each
 * @param isPool whether it has all that it may have, since Swell cannot see their work
 */
public record IdleTerms(int most, boolean mayStay, boolean hasFloor, boolean isPool) {

    public static final IdleTerms NONE = new IdleTerms(0, false, false, false);

    /** The nodes that keep an actor, in case one is lost. */
    public static final int NODES = 2;

    /** The terms while some actor is needed. */
    public static IdleTerms of(AutoscalingConfig config, int most) {
        return new IdleTerms(
                most,
                config.policy().equals(AutoscalingConfig.ADAPTIVE) && !config.hasWrittenKeepAfterPeak(),
                config.minReplicas() == 1 && !config.hasWrittenMinimumOfOne(),
                false);
    }

    public IdleTerms asPool(boolean is) {
        return new IdleTerms(most, mayStay, hasFloor, is);
    }

    /** Whether actors start that the load does not need. */
    public boolean startsActors() {
        return hasFloor || isPool;
    }

    /** The terms beside so many needed actors. A deployment that scales to zero stops its idle actors with the last needed one. */
    public IdleTerms beside(int needed) {
        return needed > 0 ? this : new IdleTerms(most, false, hasFloor, false);
    }

    /** Of these actors, those that belong to the floor. */
    public int floor(ActorCounts actors) {
        return hasFloor ? Math.max(actors.ofPools(), Math.min(NODES, actors.nodes())) : 0;
    }

    public boolean keepsAll(ActorCounts actors) {
        return mayStay && actors.all() > 0;
    }
}

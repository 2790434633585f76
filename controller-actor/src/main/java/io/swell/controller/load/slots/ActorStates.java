package io.swell.controller.load.slots;

/**
 * What hosts report of the actors in one deployment's replicas.
 *
 * @param haveWindows whether a running one has a window instead of slots
 * @param stuck running replicas, also those that run only until their replacement does
 * @param suspect running replicas that are not being replaced
 * @param areOfRouters whether those windows are for the messages of routers
 * @param counts of the actors of routers, with or without windows
 */
public record ActorStates(boolean haveWindows, int stuck, int suspect, boolean areOfRouters, ActorCounts counts) {

    public static final ActorStates NONE = new ActorStates(false, 0, 0, false, ActorCounts.NONE);

    /** Of so many running replicas, those that take messages. */
    public int serving(int running) {
        return Math.max(0, running - stuck);
    }

    /** Whether a running one is stuck or suspect. */
    public boolean anyIsSick() {
        return stuck > 0 || suspect > 0;
    }
}

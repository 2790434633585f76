package io.swell.controller.fleet.crashes;

/**
 * Where and when the replicas of a version may start, while it is suspected of crashing nodes.
 *
 * @param group suspects of one group share nodes with each other; empty for a version that is no suspect
 * @param sharing whom else they may join if they can get no node of their own
 * @param startsAlone whether no other suspect may start on its node at the same time
 * @param finding what has happened, in words
 * @param measure what is done about it, in words
 */
public record Restraint(
        String group,
        Sharing sharing,
        Starts starts,
        boolean startsAlone,
        Standing standing,
        String finding,
        String measure) {

    public static final Restraint NONE = new Restraint("", Sharing.ANYONE, Starts.ALL, false, Standing.CLEAR, "", "");

    /** Whom a suspect may join. */
    public enum Sharing {
        NOBODY,
        NO_OTHER_GROUP,
        ANYONE
    }

    /** How many replicas may start. */
    public enum Starts {
        NONE,
        /** One, unless the version has a replica already. */
        FIRST,
        ALL
    }

    /** How much speaks against a version. */
    public enum Standing {
        CLEAR,
        SUSPECTED,
        /** It is the only suspect of a crash or of two losses, which is enough to end a canary. */
        LIKELY,
        /** It is the only suspect of three lost starts. Without evidence that is no blame, but it has not come to run. */
        NEVER_STARTS,
        BLAMED;

        /** Whether the deployment is unhealthy, and a recent update to this version is taken back. */
        public boolean isUnhealthy() {
            return this == NEVER_STARTS || this == BLAMED;
        }
    }
}

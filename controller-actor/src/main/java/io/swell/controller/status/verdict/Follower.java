package io.swell.controller.status.verdict;

import io.swell.controller.nodes.PoolTerms;
import io.swell.controller.status.verdict.Tally.Count;

/** What would add and remove the nodes that Swell advises. Times are means, in seconds. */
enum Follower {
    /** A server's node stays for 15 s after it has failed its readiness probe, and then shuts down. */
    SWELL(Count.SWELL_NODE_SECONDS, Count.SWELL_LATE, 0, 20),
    /** Its pods end as the real ones do, which do not count once they are told to stop. */
    HPA(Count.HPA_NODE_SECONDS, Count.HPA_LATE, FollowingHpa.LAG_SECONDS + FollowingHpa.SYNC_SECONDS / 2, 0);

    final Count nodeSeconds;
    final Count late;

    /** From a higher number until its nodes are requested. */
    final int delaySeconds;

    final int drainSeconds;

    Follower(Count nodeSeconds, Count late, int delaySeconds, int drainSeconds) {
        this.nodeSeconds = nodeSeconds;
        this.late = late;
        this.delaySeconds = delaySeconds;
        this.drainSeconds = drainSeconds;
    }

    /** From a lower number until its nodes drain. An HPA's window begins with its last decision before it sees that number. */
    double keepSeconds(PoolTerms terms) {
        return this == SWELL
                ? terms.keepEmptySeconds()
                : delaySeconds - FollowingHpa.SYNC_SECONDS + FollowingHpa.WINDOW_SECONDS;
    }
}

package io.swell.controller.status;

import io.swell.controller.account.LoadAccount;
import io.swell.controller.slots.Slowdown;
import io.swell.shared.load.Part;

/** Tells operators why requests make no progress, where neither a bottleneck nor full replicas explain it. */
public final class SlowdownText {

    private SlowdownText() {}

    /** Empty unless the deployment or one of its nodes has been stalled for a while, or requests pile up for no known reason. */
    public static String of(LoadAccount account) {
        String awaited = awaited(account.capacity().awaited());
        if (account.silence().isLastingStall()) {
            return "no request has succeeded for "
                    + Math.round(account.silence().seconds()) + " s" + awaited;
        }
        if (account.slowdown() == Slowdown.UNEXPLAINED) {
            return "requests are slow: " + Slowdown.UNEXPLAINED.words() + awaited;
        }
        return account.capacity()
                .stalledNode()
                .map(node -> "no request succeeds at " + node.address() + awaited)
                .orElse("");
    }

    private static String awaited(Part part) {
        return "; they wait for "
                + (part == Part.UNKNOWN
                        ? "a lock, another service or the like, which a thread dump shows"
                        : part.awaited());
    }
}

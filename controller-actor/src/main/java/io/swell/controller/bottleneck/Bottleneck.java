package io.swell.controller.bottleneck;

import java.util.Optional;

/** The kinds of bottleneck that keep a deployment's throughput from rising with more replicas. */
public enum Bottleneck {
    /** The processors of its nodes. Replicas on other nodes help. */
    PROCESSORS("processors"),
    /** Something that its handlers share, such as a database or a lock. No replica helps. */
    BEHIND_HANDLER("behind-handler");

    private final String code;

    Bottleneck(String code) {
        this.code = code;
    }

    /** Hosts measure used-up processors directly, so these need no finding. A full heap only looks like either kind. */
    public static Optional<Bottleneck> of(Optional<Finding> finding, ProcessorUse use) {
        if (use.isLimitedByHeap()) {
            return Optional.empty();
        }
        if (use.isStarved()) {
            return Optional.of(PROCESSORS);
        }
        return finding.map(found -> use.hasBusyHosts() ? PROCESSORS : BEHIND_HANDLER);
    }

    /** Its name in the status and in metrics. */
    public String code() {
        return code;
    }
}

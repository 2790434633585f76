package io.swell.replica.host;

import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.protocol.hosts.HostNode;

/** The part of a host that concerns its node pool: whether it is sealed, and how much work its end would cut off. */
final class PoolMember {

    private final ReplicaHostSettings settings;
    private final ReplicaInventory inventory;
    private boolean sealed;
    private int reportedAtRisk;

    PoolMember(ReplicaHostSettings settings, ReplicaInventory inventory) {
        this.settings = settings;
        this.inventory = inventory;
    }

    boolean hasPool() {
        return !settings.pool().isEmpty();
    }

    /** Seals the host if it is empty and in a pool, and returns whether that is new. */
    boolean seal() {
        boolean seals = !sealed && hasPool() && inventory.all().isEmpty();
        sealed |= seals;
        return seals;
    }

    boolean isSealed() {
        return sealed;
    }

    /** Whether the requests at risk have another magnitude than in the last report; they change too often to report each number. */
    boolean hasNews() {
        return Integer.highestOneBit(atRisk()) != Integer.highestOneBit(reportedAtRisk);
    }

    HostNode toReport() {
        if (!hasPool()) {
            return new HostNode("", "", false, false, 0, settings.zone());
        }
        reportedAtRisk = atRisk();
        boolean withoutDeadline = inventory.all().stream().anyMatch(HostedEntry::drainsWithoutDeadline);
        return new HostNode(
                settings.pool(), settings.nodeId(), sealed, withoutDeadline, reportedAtRisk, settings.zone());
    }

    private int atRisk() {
        return inventory.all().stream().mapToInt(HostedEntry::requestsAtRisk).sum();
    }
}

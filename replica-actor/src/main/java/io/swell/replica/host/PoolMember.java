package io.swell.replica.host;

import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.protocol.hosts.HostNode;
import java.util.Comparator;
import java.util.Optional;

/**
 * Tracks a node's state in its pool: whether it has promised to stay empty (is sealed), and how much work its termination would cut
 * off.
 */
final class PoolMember {

    private final ReplicaHostSettings settings;
    private final ReplicaInventory inventory;
    private final OwnWork ownWork;
    private boolean sealed;
    /** Whether it is sealed, fails its readiness probe and finishes its own work. */
    private boolean isDraining;
    /** Whether a load balancer may still send calls, because it has not noticed that this node is sealed. */
    private boolean expectsCalls;

    private int inTransit;
    private int reportedAtRisk;
    private boolean reportedLack;
    private Optional<String> reportedWait = Optional.empty();

    PoolMember(ReplicaHostSettings settings, ReplicaInventory inventory, OwnWork ownWork) {
        this.settings = settings;
        this.inventory = inventory;
        this.ownWork = ownWork;
        this.sealed = ownWork.isFinishing(); // a sealed node that has rejoined
        this.isDraining = sealed;
    }

    boolean hasPool() {
        return !settings.pool().isEmpty();
    }

    /** Only an empty host in a pool can be sealed. */
    void setSealed(boolean seals) {
        sealed = seals && hasPool() && inventory.all().isEmpty();
    }

    /** Takes a sealed host out of service, or any host back in, and returns whether that is new. */
    boolean setDraining(boolean drains) {
        if (isDraining == (sealed && drains)) {
            return false;
        }
        isDraining = !isDraining;
        ownWork.setPaused(isDraining);
        expectsCalls = isDraining;
        return true;
    }

    boolean isDraining() {
        return isDraining;
    }

    void callsHaveStopped() {
        expectsCalls = false;
    }

    void inTransit(int calls) {
        inTransit = calls;
    }

    boolean isSealed() {
        return sealed;
    }

    /** Whether the last report is out of date. Requests at risk change so often that only another magnitude counts. */
    boolean hasNews() {
        return Integer.highestOneBit(atRisk()) != Integer.highestOneBit(reportedAtRisk)
                || !awaited().equals(reportedWait)
                || ownWork.lacksPart() != reportedLack;
    }

    HostNode toReport() {
        boolean withoutDeadline = inventory.drainingWithoutDeadline().findAny().isPresent();
        if (!hasPool()) {
            return new HostNode("", "", false, withoutDeadline, 0, settings.zone(), settings.servesCallers());
        }
        reportedAtRisk = atRisk();
        reportedWait = awaited();
        reportedLack = ownWork.lacksPart();
        return new HostNode(
                        settings.pool(),
                        settings.nodeId(),
                        sealed,
                        withoutDeadline,
                        reportedAtRisk,
                        settings.zone(),
                        settings.servesCallers(),
                        Optional.empty(),
                        Optional.empty(),
                        reportedWait)
                .withLacksOwnWork(reportedLack);
    }

    private Optional<String> awaited() {
        if (sealed) {
            return ownWork.unfinished();
        }
        return inventory
                .drainingWithoutDeadline()
                .filter(entry -> !entry.whyWaits().isEmpty())
                .map(entry -> "a replica of " + entry.replica().deployment() + ": " + entry.whyWaits())
                .min(Comparator.naturalOrder());
    }

    /** No sum, since a call that entered here may also run here. */
    private int atRisk() {
        int running =
                inventory.all().stream().mapToInt(HostedEntry::requestsAtRisk).sum();
        boolean getsCalls = sealed && settings.servesCallers() && (expectsCalls || !isDraining);
        return Math.max(running, Math.max(inTransit, getsCalls || awaited().isPresent() ? 1 : 0));
    }
}

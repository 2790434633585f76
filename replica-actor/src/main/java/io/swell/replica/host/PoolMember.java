package io.swell.replica.host;

import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.protocol.hosts.HostNode;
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
    private boolean staysReady;
    /** Whether a load balancer may still send calls, because it has not noticed that this node is sealed. */
    private boolean expectsCalls;

    private int inTransit;
    private int reportedAtRisk;
    private Optional<String> reportedOwnWork = Optional.empty();

    PoolMember(ReplicaHostSettings settings, ReplicaInventory inventory, OwnWork ownWork) {
        this.settings = settings;
        this.inventory = inventory;
        this.ownWork = ownWork;
        this.sealed = ownWork.isFinishing(); // a sealed node that has rejoined
    }

    boolean hasPool() {
        return !settings.pool().isEmpty();
    }

    /** Seals the host if it is empty and in a pool, and returns whether that is new. */
    boolean seal() {
        boolean seals = !sealed && hasPool() && inventory.all().isEmpty();
        if (seals) {
            sealed = true;
            ownWork.finish();
        }
        return seals;
    }

    /** Sets whether the sealed host passes its readiness probe, and returns whether that is new. */
    boolean staysReady(boolean stays) {
        boolean changes = sealed && stays != staysReady;
        staysReady = sealed && stays;
        return changes;
    }

    void expectCalls(boolean expects) {
        expectsCalls = expects && settings.servesCallers();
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
                || !awaitedOwnWork().equals(reportedOwnWork);
    }

    HostNode toReport() {
        boolean withoutDeadline = inventory.all().stream().anyMatch(HostedEntry::drainsWithoutDeadline);
        if (!hasPool()) {
            return new HostNode("", "", false, withoutDeadline, 0, settings.zone(), settings.servesCallers());
        }
        reportedAtRisk = atRisk();
        reportedOwnWork = awaitedOwnWork();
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
                reportedOwnWork);
    }

    private Optional<String> awaitedOwnWork() {
        return sealed ? ownWork.unfinished() : Optional.empty();
    }

    /** No sum, since a call that entered here may also run here. */
    private int atRisk() {
        int running =
                inventory.all().stream().mapToInt(HostedEntry::requestsAtRisk).sum();
        return Math.max(
                running, Math.max(inTransit, expectsCalls || awaitedOwnWork().isPresent() ? 1 : 0));
    }
}

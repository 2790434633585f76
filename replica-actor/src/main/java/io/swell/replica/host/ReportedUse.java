package io.swell.replica.host;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.GateState;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a host reports its CPU and memory use: immediately if that may change a diagnosis or a decision, and otherwise seldom,
 * since the message is larger than a load report.
 */
final class ReportedUse {

    /** In readings, of which there is one a second. */
    private static final int AFTER_A_CHANGE = 30;

    private static final int WITHOUT_A_CHANGE = 60;
    private static final int WITH_MEASURED_SLOTS = 3;

    /** Share of the processors or of the heap by which the use must change. */
    private static final double NOTABLE = 0.1;

    private @Nullable HostUse latest;
    private @Nullable HostUse told;
    private int readings;

    /** Takes in a reading, and returns whether it is due. */
    boolean observe(HostUse use) {
        latest = use;
        readings++;
        if (told == null
                || told.usedUp() != use.usedUp()
                || !troubled(told).equals(troubled(use))
                || hasOtherLoad(told, use)
                || Math.abs(use.paused() - told.paused()) > Math.max(NOTABLE, told.paused()) / 2) {
            return true;
        }
        boolean hasChanged = Math.abs(use.cpu() - told.cpu()) >= NOTABLE * use.processors();
        if (use.deployments().stream().anyMatch(ReportedUse::sizesReplicas)
                && (readings >= WITH_MEASURED_SLOTS
                        || Math.abs(use.collectedHeap() - told.collectedHeap()) >= NOTABLE)) {
            return true;
        }
        return readings >= (hasChanged ? AFTER_A_CHANGE : WITHOUT_A_CHANGE);
    }

    private static boolean sizesReplicas(HostUse.Share share) {
        return share.measuredSlots() > 0
                || share.actor().filter(ActorUse::hasWindow).isPresent();
    }

    private static boolean hasOtherLoad(HostUse before, HostUse now) {
        Map<DeploymentId, HostUse.Share> earlier = new HashMap<>();
        before.deployments().forEach(share -> earlier.put(share.deployment(), share));
        return earlier.size() != now.deployments().size()
                || now.deployments().stream().anyMatch(share -> differs(earlier.get(share.deployment()), share));
    }

    private static boolean differs(HostUse.@Nullable Share before, HostUse.Share now) {
        return before == null
                || before.lacksThreads() != now.lacksThreads()
                || before.measuredSlots() != now.measuredSlots()
                || differs(before.gate().orElse(GateState.OPEN), now.gate().orElse(GateState.OPEN))
                || differs(before.actor().orElse(ActorUse.NONE), now.actor().orElse(ActorUse.NONE))
                || Math.abs(now.cpu() - before.cpu()) > NOTABLE * Math.max(0.5, before.cpu())
                || Math.abs(now.waitingForPool() - before.waitingForPool()) > 1
                || Math.abs(now.calls() - before.calls()) > Math.max(1, before.calls() / 4);
    }

    private static boolean differs(GateState before, GateState now) {
        return now.longJobs() != before.longJobs()
                || now.jobsPerCore() != before.jobsPerCore()
                || now.heapLimit() != before.heapLimit()
                || Math.abs(now.heapRoom() - before.heapRoom()) > before.heapRoom() / 4;
    }

    /** Actors that take less than a millisecond scatter widely, and without a window are limited by their CPU use. */
    private static boolean differs(ActorUse before, ActorUse now) {
        return now.kind() != before.kind()
                || now.hasWindow() != before.hasWindow()
                || (now.hasWindow() && now.seconds() < before.seconds() / 2)
                || Math.abs(now.slots() - before.slots()) > Math.min(now.slots(), before.slots()) / 2
                || Math.abs(now.seconds() - before.seconds()) > Math.max(0.001, before.seconds() / 4);
    }

    private static List<String> troubled(HostUse use) {
        return use.deployments().stream()
                .filter(HostUse.Share::starved)
                .map(share -> share.deployment().name() + " " + (share.slotLimit() > 0))
                .sorted()
                .toList();
    }

    boolean isKnown() {
        return latest != null;
    }

    /** The use for a message that is sent now. */
    Optional<HostUse> tell() {
        told = latest;
        readings = 0;
        return Optional.ofNullable(latest);
    }
}

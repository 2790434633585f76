package io.swell.replica.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.HostReportParts;
import io.swell.shared.protocol.hosts.LocalPoolCounts;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import io.swell.shared.protocol.hosts.UnheardChanges;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Sends the reports of a host: changes at once, and again until the controller has acknowledged them. */
final class HostReports {

    /** Message of the host to itself: {@link #send} is due. */
    enum Due implements HostCommand.Local {
        /** Changes within this time share one report. */
        SEND,
        REPEAT
    }

    /** @param sequence of the first report with these counts */
    private record Counted(LocalPoolCounts counts, long sequence) {}

    private final ProcessId process;
    private final ReplicaHostSettings settings;
    private final ReplicaInventory inventory;
    private final Departure departure;
    private final Supplier<HostNode> node;
    private final ControllerLink link;
    private final TimerScheduler<HostCommand> timers;
    private final ActorRef<HostCommand> host;
    private final UnheardChanges unheard = new UnheardChanges();
    private RegisteredHandlers handlers = RegisteredHandlers.ANY;
    /** By deployment. One stays when its last pool has ended, or the controller would look for nodes that can run its actors. */
    private final Map<DeploymentId, Counted> localPools = new LinkedHashMap<>();

    /** Of the first report with these handlers. */
    private long handlersSequence;

    private ResourceAmounts resources;
    private boolean isSendDue;
    private Term introduced = Term.NONE;

    HostReports(
            ProcessId process,
            ReplicaHostSettings settings,
            ReplicaInventory inventory,
            Departure departure,
            Supplier<HostNode> node,
            ControllerLink link,
            TimerScheduler<HostCommand> timers,
            ActorRef<HostCommand> host) {
        this.process = process;
        this.settings = settings;
        this.resources = settings.resources();
        this.inventory = inventory;
        this.departure = departure;
        this.node = node;
        this.link = link;
        this.timers = timers;
        this.host = host;
    }

    /** An order was carried out. Reported even if it changed nothing, since the controller may not know the state. */
    void changed(ReplicaId replica) {
        unheard.changed(replica);
        sendSoon();
    }

    /** The host itself changed. */
    void changed() {
        unheard.changed();
        sendSoon();
    }

    void changed(LocalPoolCounts counts) {
        Counted before = localPools.get(counts.deployment());
        if (before == null || !before.counts().equals(counts)) {
            changed();
            localPools.put(counts.deployment(), new Counted(counts, unheard.sequence()));
        }
    }

    /** The host's time to leave runs already, so this waits for no answer. */
    void leaves() {
        unheard.awaitNoAnswer();
        changed();
    }

    /** The process has these handlers now. */
    void offer(RegisteredHandlers registered) {
        if (!registered.equals(handlers)) {
            handlers = registered;
            changed();
            handlersSequence = unheard.sequence();
        }
    }

    void offer(ResourceAmounts present) {
        if (!present.equals(resources)) {
            resources = present;
            changed();
        }
    }

    /** A controller has no report. It repeats its introduction until it has read one. */
    void tellEverything(Term term) {
        if (!term.equals(introduced)) {
            introduced = term;
            unheard.awaitNoAnswer();
        }
        unheard.tellEverything();
        sendSoon();
    }

    /** The controller acknowledged the report of this sequence; {@link HostReport#EVERYTHING} if it has none. */
    void heard(long sequence) {
        unheard.heard(sequence);
        if (!unheard.isPending()) {
            timers.cancel(Due.REPEAT);
        }
        if (sequence == HostReport.EVERYTHING || unheard.hasUnsent()) {
            sendSoon();
        }
    }

    private void sendSoon() {
        if (!isSendDue && !unheard.awaitsAnswer()) {
            isSendDue = true;
            host.tell(Due.SEND);
        }
    }

    /** Sends what is not acknowledged, if there is a controller, and repeats it after a while. */
    void send() {
        isSendDue = false;
        timers.cancel(Due.REPEAT);
        if (unheard.isPending()) {
            link.controller().ifPresent(controller -> {
                HostReport report = next();
                int intervals = unheard.sent(report.replicas().size());
                timers.startSingleTimer(Due.REPEAT, settings.reportInterval().multipliedBy(intervals));
                HostReportParts.split(report).forEach(controller::tell);
            });
        }
    }

    private HostReport next() {
        long base = unheard.base();
        boolean everything = base == HostReport.EVERYTHING;
        List<ReplicaId> changed = everything ? List.of() : unheard.sinceBase();
        return new HostReport(
                process,
                base,
                unheard.send(),
                0,
                1,
                resources.amounts(),
                departure.hasBegun(),
                everything ? inventory.toReport() : inventory.toReport(changed),
                inventory.absent(changed),
                host,
                Optional.of(node.get()),
                base < handlersSequence ? Optional.of(handlers) : Optional.empty(),
                localPools.values().stream()
                        .filter(it -> base < it.sequence())
                        .map(Counted::counts)
                        .toList());
    }
}

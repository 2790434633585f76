package io.swell.controller.cycle.workers;

import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.BacklogChanges;
import io.swell.shared.protocol.BacklogOffer;
import io.swell.shared.protocol.MetricsReport;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjIntConsumer;

/**
 * Keeps the offers of each process, which hold for as long as it reports, and passes those that matter to {@link BacklogReaders}: offers
 * that have changed, those of readers, and those for backlogs that need a reader.
 */
public final class BacklogOffers {

    /** Between two rounds of reports, so that the fifth round after a reader's last report names its successor. */
    private static final long SILENT_MICROS = 4_500_000;

    /** The node planner forgets an offer after three times as long. */
    private static final long REMINDER_MICROS = 5_000_000;

    private static final class Sender {
        final ProcessId process;
        final Map<DeploymentId, BacklogOffer> offers = new HashMap<>();
        final ReaderCommands commands = new ReaderCommands();
        long heardMicros;
        long reminderMicros = Long.MIN_VALUE;
        boolean isSilent;

        Sender(ProcessId process) {
            this.process = process;
        }
    }

    private final ControllerState state;
    private final BacklogReaders readers;
    private final Map<ProcessId, Sender> processes = new HashMap<>();
    private long dueMicros = Long.MAX_VALUE;

    /** @param grant saves a target that was adopted */
    public BacklogOffers(ControllerState state, ObjIntConsumer<DeploymentId> grant) {
        this.state = state;
        this.readers = new BacklogReaders(state, grant);
    }

    /** Takes in the offers of a report, which may be none. */
    public void take(ProcessId process, List<BacklogOffer> changed, long nowMicros) {
        Sender sender = changed.isEmpty() ? processes.get(process) : processes.computeIfAbsent(process, Sender::new);
        if (sender == null) {
            return;
        }
        Set<DeploymentId> due =
                new LinkedHashSet<>(sender.isSilent ? sender.offers.keySet() : sender.commands.beingRead());
        for (BacklogOffer offer : changed) {
            sender.offers.put(offer.deployment(), offer);
            due.add(offer.deployment());
            remind(sender, offer.deployment(), nowMicros);
        }
        readers.vacant().stream().filter(sender.offers::containsKey).forEach(due::add);
        sender.isSilent = false;
        sender.heardMicros = nowMicros;
        dueMicros = Math.min(dueMicros, nowMicros + SILENT_MICROS);
        for (DeploymentId id : due) {
            BacklogOffer offer = Objects.requireNonNull(sender.offers.get(id));
            readers.take(process, offer, nowMicros)
                    .ifPresentOrElse(
                            command -> sender.commands.read(id, command),
                            () -> sender.commands.standBy(id, offer.reading().isPresent()));
        }
        if (nowMicros >= sender.reminderMicros) {
            sender.reminderMicros = nowMicros + REMINDER_MICROS;
            sender.offers.keySet().forEach(id -> remind(sender, id, nowMicros));
        }
    }

    private void remind(Sender sender, DeploymentId id, long nowMicros) {
        state.nodes().offered(id, sender.process.address(), nowMicros);
        sender.commands.setGoal(id, readers.goalMillis(id));
    }

    /** What goes with the acknowledgement of this report. */
    public Optional<BacklogChanges> answer(MetricsReport report) {
        Sender sender = processes.get(report.process());
        return sender == null ? Optional.empty() : sender.commands.answer(report);
    }

    /** The process has left. */
    public void remove(ProcessId process) {
        Sender sender = processes.remove(process);
        if (sender != null) {
            withdraw(sender);
        }
    }

    /** Withdraws the offers of silent processes. To be called before each cycle. */
    public void check(long nowMicros) {
        if (nowMicros >= dueMicros) {
            dueMicros = Long.MAX_VALUE;
            processes.values().forEach(sender -> check(sender, nowMicros));
        }
        readers.forgetAbandoned(nowMicros);
    }

    private void check(Sender sender, long nowMicros) {
        if (nowMicros - sender.heardMicros < SILENT_MICROS) {
            dueMicros = Math.min(dueMicros, sender.heardMicros + SILENT_MICROS);
        } else if (!sender.isSilent) {
            withdraw(sender);
        }
    }

    private void withdraw(Sender sender) {
        sender.isSilent = true;
        sender.offers.keySet().forEach(id -> readers.withdraw(sender.process, id));
    }

    /** When a process may have been silent for too long; {@link Long#MAX_VALUE} for never. */
    public long dueMicros() {
        return dueMicros;
    }
}

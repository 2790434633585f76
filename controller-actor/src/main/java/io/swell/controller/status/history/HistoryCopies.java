package io.swell.controller.status.history;

import akka.actor.typed.ActorRef;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HistoryCommand;
import io.swell.shared.protocol.HistoryCommand.KeepCopy;
import io.swell.shared.protocol.history.DeploymentHistory;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps copies of the history in other processes up to date. A new process gets the whole hour, a few messages at a
 * time, so that other messages do not wait long for the connection; then new steps every twenty seconds.
 */
final class HistoryCopies {

    /** Messages to a process at a time: 1 MB. */
    private static final int MOST_MESSAGES = 10;

    /**
     * What a process has received.
     *
     * @param untilMillis end of the round: it has all earlier steps when the round is complete
     * @param fromMillis start of the round
     * @param after the last deployment sent in this round; empty for none
     */
    private record Progress(long fromMillis, long untilMillis, String after) {}

    private final ClusterHistory history;
    private final Map<ActorRef<HistoryCommand>, Progress> keepers = new HashMap<>();

    HistoryCopies(ClusterHistory history) {
        this.history = history;
    }

    /** Sends the next messages. To be called every few seconds. */
    void update(Collection<ActorRef<HistoryCommand>> wanted) {
        keepers.keySet().retainAll(wanted);
        long whole = history.knownMillis() / ClusterHistory.COPIED_MILLIS * ClusterHistory.COPIED_MILLIS;
        for (ActorRef<HistoryCommand> keeper : wanted) {
            Progress progress =
                    keepers.getOrDefault(keeper, new Progress(whole - ClusterHistory.SPAN_MILLIS, whole, ""));
            boolean isDone = progress.fromMillis() == progress.untilMillis();
            if (isDone && whole > progress.untilMillis()) {
                progress = new Progress(progress.untilMillis(), whole, "");
                isDone = false;
            }
            keepers.put(keeper, isDone ? progress : send(progress, keeper));
        }
    }

    private Progress send(Progress progress, ActorRef<HistoryCommand> keeper) {
        int steps = (int) ((progress.untilMillis() - progress.fromMillis()) / ClusterHistory.COPIED_MILLIS);
        String after = progress.after();
        for (int i = 0; i < MOST_MESSAGES; i++) {
            HistoryPage page = new HistoryPage();
            for (DeploymentId deployment : history.changingAfter(after)) {
                DeploymentHistory copy =
                        history.steps(deployment, ClusterHistory.COPIED_MILLIS, progress.fromMillis(), steps);
                // The step before is sent again, since reports may have added to it after it was copied.
                long replayFrom = progress.fromMillis() - ClusterHistory.COPIED_MILLIS;
                if (!page.add(List.of(copy), history.replay(deployment, replayFrom, progress.untilMillis()))) {
                    break;
                }
                after = deployment.name();
            }
            if (!page.found().isEmpty()) {
                keeper.tell(new KeepCopy(page.found(), page.replays(), List.of()));
            }
            if (!page.isFull()) {
                return new Progress(progress.untilMillis(), progress.untilMillis(), "");
            }
        }
        return new Progress(progress.fromMillis(), progress.untilMillis(), after);
    }
}

package io.swell.controller.cycle.workers;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.BacklogChanges;
import io.swell.shared.protocol.BacklogCommand;
import io.swell.shared.protocol.BacklogCommand.ReadBacklog;
import io.swell.shared.protocol.JobTally;
import io.swell.shared.protocol.MetricsReport;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The backlogs that one process must read, and what it does not know of that yet. */
final class ReaderCommands {

    /** Half of Artery's frame. What does not fit follows with the next acknowledgement. */
    private static final int MOST_BYTES = 128 * 1_024;

    /** Field names and numbers of a command, and of a count. */
    private static final int COMMAND_BYTES = 220;

    private static final int COUNT_BYTES = 12;

    private enum News {
        ONLY_BEGUN,
        COMMAND
    }

    private final Map<DeploymentId, ReadBacklog> commands = new LinkedHashMap<>();
    private final Map<DeploymentId, News> untold = new LinkedHashMap<>();
    private final List<DeploymentId> unconfirmed = new ArrayList<>();
    private final Map<DeploymentId, Long> goals = new HashMap<>();
    private long answeredSequence;

    /** A size is repeated until it is reached: a reader that retried by itself would go on while it is cut off. */
    void read(DeploymentId id, ReadBacklog command) {
        ReadBacklog before = commands.put(id, command);
        if (before == null
                || command.size() != BacklogCommand.NO_SIZE
                || !before.withBegun(command.begun()).equals(command)) {
            untold.put(id, News.COMMAND);
        } else if (before.begun() != command.begun()) {
            untold.putIfAbsent(id, News.ONLY_BEGUN);
        }
    }

    /** @param isReading whether the process reads the backlog, perhaps for an earlier controller */
    void standBy(DeploymentId id, boolean isReading) {
        if (commands.remove(id) != null || isReading) {
            untold.put(id, News.COMMAND);
        }
    }

    /** Its replicas judge their jobs by this goal, also while another process reads. */
    void setGoal(DeploymentId id, long millis) {
        if (goals.getOrDefault(id, 0L) != millis) {
            goals.put(id, millis);
            untold.put(id, News.COMMAND);
        }
    }

    Set<DeploymentId> beingRead() {
        return commands.keySet();
    }

    /** What goes with the acknowledgement of this report. Its base shows whether the last acknowledgement has arrived. */
    Optional<BacklogChanges> answer(MetricsReport report) {
        if (report.baseSequence() != answeredSequence) {
            unconfirmed.forEach(id -> untold.put(id, News.COMMAND));
        }
        unconfirmed.clear();
        answeredSequence = report.sequence();
        if (untold.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Long> toldGoals = new HashMap<>();
        BacklogChanges changes =
                new BacklogChanges(new HashMap<>(), new HashMap<>(), new ArrayList<>(), Optional.of(toldGoals));
        int bytes = 0;
        for (Map.Entry<DeploymentId, News> next : untold.entrySet()) {
            String name = next.getKey().name();
            ReadBacklog command = commands.get(next.getKey());
            bytes += bytes(name, command, next.getValue());
            if (bytes > MOST_BYTES && !unconfirmed.isEmpty()) {
                break;
            }
            if (command == null) {
                changes.standBy().add(name);
                Optional.ofNullable(goals.get(next.getKey())).ifPresent(millis -> toldGoals.put(name, millis));
            } else if (next.getValue() == News.ONLY_BEGUN) {
                changes.begun().put(name, command.begun());
            } else {
                changes.read().put(name, command);
            }
            unconfirmed.add(next.getKey());
        }
        unconfirmed.forEach(untold::remove);
        return Optional.of(changes);
    }

    private static int bytes(String name, @Nullable ReadBacklog command, News news) {
        if (command == null) {
            return 2 * name.length() + COUNT_BYTES;
        } else if (news == News.ONLY_BEGUN) {
            return name.length() + COUNT_BYTES;
        }
        JobTally others = command.elsewhere().orElse(JobTally.NONE);
        return COMMAND_BYTES
                + (name + command.handlerConfig() + others.disorder() + others.unseen())
                        .getBytes(StandardCharsets.UTF_8)
                        .length;
    }
}

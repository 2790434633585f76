package io.swell.controller.deploy;

import akka.actor.typed.ActorRef;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.cycle.cluster.HostBook;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.HandlersChecked;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.HostCommand.CheckHandlers;
import io.swell.shared.protocol.HostCommand.NeededHandler;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks replica hosts whether they can load the handler classes of applied configurations, and tells the fleet their answers. Messages
 * between nodes may be lost, so a question is repeated until it is answered.
 */
final class HandlerQuestions {

    /** The question is repeated after this time without an answer. */
    static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

    /** For a minute. A host that has not answered by then counts as having the handler. */
    static final int MOST_REPEATS = 30;

    /** Most handlers in one message, which is then well below Artery's frame. */
    private static final int MOST_HANDLERS = 200;

    private final Runnable repeatLater;
    private final Term term;
    private final ReplicaFleet fleet;
    private final HostBook hosts;
    /** By host, what it was asked and has not answered. */
    private final Map<ProcessId, Open> open = new HashMap<>();
    /** By version, handlers that some host lacks. No new host gets replicas with them before it has answered. */
    private final Map<String, NeededHandler> missing = new HashMap<>();

    private boolean isRepeatDue;

    private static final class Open {
        /** By version. */
        final Map<String, NeededHandler> handlers = new HashMap<>();

        int repeats;
    }

    /** @param repeatLater has {@link #repeat} called after {@link #ANSWER_TIMEOUT} */
    HandlerQuestions(ControllerState state, Runnable repeatLater) {
        this.repeatLater = repeatLater;
        this.term = state.term();
        this.fleet = state.fleet();
        this.hosts = state.hosts();
    }

    /** Asks all hosts about a configuration. */
    void ask(DeploymentConfig config) {
        NeededHandler handler = needed(config);
        hosts.all().keySet().forEach(host -> ask(host, Map.of(handler.version(), handler)));
    }

    /** Asks a new host about all applied configurations, and about all handlers that others are asked for or lack. */
    void askNewHost(ProcessId host, Collection<DeploymentConfig> applied) {
        Map<String, NeededHandler> handlers = new HashMap<>(missing);
        open.values().forEach(others -> handlers.putAll(others.handlers));
        applied.stream().map(HandlerQuestions::needed).forEach(each -> handlers.put(each.version(), each));
        if (!handlers.isEmpty()) {
            ask(host, handlers);
        }
    }

    private void ask(ProcessId host, Map<String, NeededHandler> handlers) {
        Open question = open.computeIfAbsent(host, first -> new Open());
        question.handlers.putAll(handlers);
        question.repeats = 0;
        send(host, handlers.values());
        repeatIfOpen();
    }

    private void send(ProcessId host, Collection<NeededHandler> handlers) {
        ActorRef<HostCommand> ref = hosts.host(host);
        List<NeededHandler> all = List.copyOf(handlers);
        for (int from = 0; ref != null && from < all.size(); from += MOST_HANDLERS) {
            ref.tell(new CheckHandlers(term, all.subList(from, Math.min(from + MOST_HANDLERS, all.size()))));
        }
    }

    private void repeatIfOpen() {
        if (!isRepeatDue && !open.isEmpty()) {
            isRepeatDue = true;
            repeatLater.run();
        }
    }

    void answered(HandlersChecked answer) {
        fleet.handlersChecked(answer.process(), answer.problems());
        Open question = open.get(answer.process());
        if (question != null) {
            answer.problems().forEach((version, problem) -> {
                NeededHandler handler = question.handlers.remove(version);
                if (handler != null && !problem.isEmpty()) {
                    missing.put(version, handler);
                }
            });
            if (question.handlers.isEmpty()) {
                open.remove(answer.process());
            }
        }
    }

    /** Forgets which hosts lack other handlers than these. Otherwise each new host would be asked about every refused change. */
    void forgetAllBut(Stream<String> neededVersions) {
        if (missing.isEmpty()) {
            return;
        }
        Map<String, String> needless = new HashMap<>();
        missing.keySet().forEach(version -> needless.put(version, ""));
        neededVersions.forEach(needless::remove);
        missing.keySet().removeAll(needless.keySet());
        hosts.all().keySet().forEach(host -> fleet.handlersChecked(host, needless));
    }

    /** Whether every host has answered about this version. */
    boolean isAnswered(String version) {
        return open.values().stream().noneMatch(question -> question.handlers.containsKey(version));
    }

    void repeat() {
        isRepeatDue = false;
        open.keySet().removeIf(host -> hosts.host(host) == null);
        open.entrySet().removeIf(entry -> {
            Open question = entry.getValue();
            if (question.repeats == MOST_REPEATS) {
                fleet.handlersChecked(
                        entry.getKey(),
                        question.handlers.keySet().stream().collect(Collectors.toMap(version -> version, _ -> "")));
                return true;
            }
            question.repeats++;
            send(entry.getKey(), question.handlers.values());
            return false;
        });
        repeatIfOpen();
    }

    private static NeededHandler needed(DeploymentConfig config) {
        return new NeededHandler(config.id(), versionOf(config), config.handler());
    }

    /** Equal for equal replicas. */
    static String versionOf(DeploymentConfig config) {
        return DeployedSpecs.spec(config).version();
    }
}

package io.swell.node.page;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.Member;
import io.swell.controller.cycle.cluster.ControllerHosts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HistoryAnswer;
import io.swell.shared.protocol.HistoryCommand;
import io.swell.shared.protocol.HistoryCommand.GetHistory;
import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.timer.SameThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Requests the history of the last hour from the node that runs the controller. */
final class HistoryClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final ActorSystem<?> system;

    HistoryClient(ActorSystem<?> system) {
        this.system = system;
    }

    /** The history of all deployments, in one step of this length that ends now. */
    CompletionStage<HistoryAnswer> recent(Duration length) {
        return collect(List.of(), "", Math.toIntExact(length.toMillis()), 1, new ArrayList<>());
    }

    /** The history of some deployments, in this number of steps. */
    CompletionStage<HistoryAnswer> steps(List<DeploymentId> deployments, int stepMillis, int steps) {
        return collect(deployments, "", stepMillis, steps, new ArrayList<>());
    }

    /** Everything that a replay of one deployment needs. */
    CompletionStage<HistoryAnswer> forReplay(DeploymentId deployment) {
        return ask(replyTo -> GetHistory.forReplay(deployment, replyTo));
    }

    private CompletionStage<HistoryAnswer> ask(Function<ActorRef<HistoryAnswer>, HistoryCommand> question) {
        List<Member> hosts = ControllerHosts.inOrder(system);
        if (hosts.isEmpty()) {
            return CompletableFuture.failedFuture(new TimeoutException("no node may run the controller"));
        }
        return AskPattern.<HistoryCommand, HistoryAnswer>ask(
                        ControllerHosts.history(system, hosts.getFirst()), question::apply, TIMEOUT, system.scheduler())
                .thenApplyAsync(answer -> answer, SameThread.INSTANCE);
    }

    private CompletionStage<HistoryAnswer> collect(
            List<DeploymentId> deployments, String after, int stepMillis, int steps, List<DeploymentHistory> found) {
        return ask(replyTo -> new GetHistory(deployments, after, stepMillis, steps, replyTo))
                .thenCompose(answer -> {
                    found.addAll(answer.found());
                    return answer.last() || answer.found().isEmpty()
                            ? CompletableFuture.completedFuture(new HistoryAnswer(
                                    answer.knownMillis(),
                                    answer.sinceMillis(),
                                    answer.watchedMillis(),
                                    found,
                                    true,
                                    List.of()))
                            : next(deployments, answer.found(), stepMillis, steps, found);
                });
    }

    private CompletionStage<HistoryAnswer> next(
            List<DeploymentId> deployments,
            List<DeploymentHistory> latest,
            int stepMillis,
            int steps,
            List<DeploymentHistory> found) {
        DeploymentId last = latest.getLast().deployment();
        List<DeploymentId> rest = deployments.subList(deployments.indexOf(last) + 1, deployments.size());
        return collect(rest, last.name(), stepMillis, steps, found);
    }
}

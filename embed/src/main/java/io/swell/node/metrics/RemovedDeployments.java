package io.swell.node.metrics;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.receptionist.Receptionist;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand.FindRemoved;
import io.swell.shared.protocol.RemovedAnswer;
import io.swell.shared.transport.ServiceKeys;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the controller which deployments no longer exist. A node cannot tell them from idle ones. */
final class RemovedDeployments {

    /** So that a question with the longest names stays far below Artery's frame size. */
    private static final int MOST_NAMES = 500;

    /** A scrape waits for it, so a controller that has died must cost little. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);

    private RemovedDeployments() {}

    /** Those of these deployments that were removed; none if no controller answers. */
    static CompletionStage<Set<DeploymentId>> among(List<DeploymentId> deployments, ActorSystem<?> system) {
        return AskPattern.<Receptionist.Command, Receptionist.Listing>ask(
                        system.receptionist(),
                        replyTo -> Receptionist.find(ServiceKeys.FIND_REMOVED, replyTo),
                        ANSWER_LIMIT,
                        system.scheduler())
                .thenCompose(listing -> listing.getServiceInstances(ServiceKeys.FIND_REMOVED).stream()
                        .findAny()
                        .map(controller -> ask(controller, deployments, system))
                        .orElseGet(() -> CompletableFuture.completedFuture(Stream.empty())))
                .thenApply(removed -> removed.collect(Collectors.toSet()))
                .exceptionally(silent -> Set.of());
    }

    private static CompletionStage<Stream<DeploymentId>> ask(
            ActorRef<FindRemoved> controller, List<DeploymentId> deployments, ActorSystem<?> system) {
        CompletionStage<Stream<DeploymentId>> removed = CompletableFuture.completedFuture(Stream.empty());
        for (int from = 0; from < deployments.size(); from += MOST_NAMES) {
            List<DeploymentId> some = deployments.subList(from, Math.min(from + MOST_NAMES, deployments.size()));
            CompletionStage<RemovedAnswer> answer = AskPattern.ask(
                    controller, replyTo -> new FindRemoved(some, replyTo), ANSWER_LIMIT, system.scheduler());
            removed = removed.thenCombine(answer, (known, more) -> Stream.concat(known, more.deployments().stream()));
        }
        return removed;
    }
}

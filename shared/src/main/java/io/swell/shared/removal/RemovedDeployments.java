package io.swell.shared.removal;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.receptionist.Receptionist;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand.FindRemoved;
import io.swell.shared.protocol.RemovedAnswer;
import io.swell.shared.threads.DefaultThreads;
import io.swell.shared.transport.ServiceKeys;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the parts of a node which deployments no longer exist. A node cannot tell them from idle ones, so it asks the controller about
 * those that have lost their last replica or handle here. A node without any asks nothing. Thread-safe.
 */
public final class RemovedDeployments implements Extension {

    private static final ExtensionId<RemovedDeployments> ID = new ExtensionId<>() {
        @Override
        public RemovedDeployments createExtension(ActorSystem<?> system) {
            return new RemovedDeployments(system);
        }
    };

    private static final Duration INTERVAL = Duration.ofSeconds(20);

    /** So that a question with the longest names stays far below Artery's frame size. */
    private static final int MOST_NAMES = 500;

    private final ActorSystem<?> system;
    private final Set<DeploymentId> unused = ConcurrentHashMap.newKeySet();
    private final List<Consumer<DeploymentId>> listeners = new CopyOnWriteArrayList<>();

    private RemovedDeployments(ActorSystem<?> system) {
        this.system = system;
        system.scheduler().scheduleWithFixedDelay(INTERVAL, INTERVAL, this::check, DefaultThreads.context(system));
    }

    public static RemovedDeployments get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** The listener runs on any thread, and may hear of a deployment several times. */
    public void onRemoved(Consumer<DeploymentId> listener) {
        listeners.add(listener);
    }

    /** The caller has a replica or a handle of it, and will call {@link #unused} when that ends or the deployment is removed. */
    public void used(DeploymentId deployment) {
        unused.remove(deployment);
    }

    public void unused(DeploymentId deployment) {
        unused.add(deployment);
    }

    /** Asks about the unused deployments now, and tells the listeners. */
    public void check() {
        if (!unused.isEmpty()) {
            among(List.copyOf(unused), INTERVAL)
                    .thenAcceptAsync(removed -> removed.forEach(this::forget), DefaultThreads.context(system));
        }
    }

    private void forget(DeploymentId removed) {
        if (unused.remove(removed)) {
            listeners.forEach(listener -> listener.accept(removed));
        }
    }

    /** Those of these deployments that were removed; none if no controller answers in time. */
    public CompletionStage<Set<DeploymentId>> among(List<DeploymentId> deployments, Duration limit) {
        return AskPattern.<Receptionist.Command, Receptionist.Listing>ask(
                        system.receptionist(),
                        replyTo -> Receptionist.find(ServiceKeys.FIND_REMOVED, replyTo),
                        limit,
                        system.scheduler())
                .thenCompose(listing -> listing.getServiceInstances(ServiceKeys.FIND_REMOVED).stream()
                        .findAny()
                        .map(controller -> ask(controller, deployments, limit))
                        .orElseGet(() -> CompletableFuture.completedFuture(Stream.empty())))
                .thenApply(removed -> removed.collect(Collectors.toSet()))
                .exceptionally(silent -> Set.of());
    }

    private CompletionStage<Stream<DeploymentId>> ask(
            ActorRef<FindRemoved> controller, List<DeploymentId> deployments, Duration limit) {
        CompletionStage<Stream<DeploymentId>> removed = CompletableFuture.completedFuture(Stream.empty());
        for (int from = 0; from < deployments.size(); from += MOST_NAMES) {
            List<DeploymentId> some = deployments.subList(from, Math.min(from + MOST_NAMES, deployments.size()));
            CompletionStage<RemovedAnswer> answer =
                    AskPattern.ask(controller, replyTo -> new FindRemoved(some, replyTo), limit, system.scheduler());
            removed = removed.thenCombine(answer, (known, more) -> Stream.concat(known, more.deployments().stream()));
        }
        return removed;
    }
}

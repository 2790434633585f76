package io.swell.http;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.directory.DirectoryNotice.RoutesChanged;
import io.swell.handle.directory.SubscribeHandle;
import io.swell.node.management.ControllerClient;
import io.swell.node.services.HttpEndpoint;
import io.swell.service.outside.OutsideCalls;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.NearestKey;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.HandleCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The deployments that have {@code http = true} now, each with one client. The controller is asked before a client is created, so
 * that a wrong name leaves nothing behind. From then on the routes that the client's handle receives have the key, so calls need no
 * controller and a change arrives by itself. Thread-safe.
 */
final class ServedDeployments {

    /** Longer than a fail-over of the controller. */
    private static final Duration CONTROLLER_TIMEOUT = Duration.ofSeconds(30);

    /** An answer is reused for this long, so that callers with a wrong name do not load the controller. */
    private static final long REUSE_MILLIS = 200;

    private static final int MOST_QUESTIONS = 1_024;

    private record Stop() implements HandleCommand.Local {}

    private final class Served {
        final OutsideCalls client;
        final ActorRef<HandleCommand> follower;

        /** Whether the latest routes say {@code http = true}. */
        volatile boolean isConfirmed;

        Served(DeploymentId id) {
            client = node.clients().apply(id);
            follower = node.system().systemActorOf(follow(), "swell-http-" + id + "-" + ++followers, Props.empty());
            node.directory().tell(new SubscribeHandle(id, follower));
        }

        private Behavior<HandleCommand> follow() {
            return Behaviors.receiveMessage(message -> {
                if (message instanceof RoutesChanged changed) {
                    RunningReplicas routes = changed.routes().replicas();
                    isConfirmed = routes.availability() != Availability.UNKNOWN
                            && routes.limits().routing().http();
                }
                return message instanceof Stop ? Behaviors.stopped() : Behaviors.same();
            });
        }

        void close() {
            client.close();
            follower.tell(new Stop());
        }
    }

    private final HttpEndpoint.Node node;
    private final ControllerClient controller;
    private final Executor later;
    private final List<String> inOwnFile;
    private final Map<DeploymentId, Served> served = new ConcurrentHashMap<>();
    private final Map<DeploymentId, CompletableFuture<Optional<OutsideCalls>>> questions = new HashMap<>();
    private @Nullable CompletableFuture<SortedMap<String, OutsideCalls>> listing;
    private long followers;

    /** Begins with those of this node's file, so that their first call need not wait for the controller. */
    ServedDeployments(HttpEndpoint.Node node) {
        this.node = node;
        this.controller = new ControllerClient(node.system(), node.swell().controller(), CONTROLLER_TIMEOUT);
        this.later = CompletableFuture.delayedExecutor(
                REUSE_MILLIS, MILLISECONDS, node.system().executionContext());
        this.inOwnFile = node.settings().deployments().stream()
                .filter(it -> it.routing().http())
                .map(it -> it.id().name())
                .toList();
        clientsOf(inOwnFile.stream().map(DeploymentId::new).toList());
    }

    /** The client if it is known without a question; otherwise null. */
    @Nullable
    OutsideCalls known(DeploymentId id) {
        Served found = served.get(id);
        return found != null && found.isConfirmed ? found.client : null;
    }

    /** The client; fails with a {@link Problem} if the deployment is not served, or the controller does not answer. */
    CompletableFuture<OutsideCalls> find(DeploymentId id) {
        return ask(id).thenApply(client -> client.orElseThrow(() -> Problem.refusal(404, whyNot(id.name()))));
    }

    /** All of the cluster, by name. */
    synchronized CompletionStage<SortedMap<String, OutsideCalls>> all() {
        if (listing == null || listing.isDone()) {
            listing = orUnavailable(controller.status(0))
                    .thenCompose(status -> clientsOf(status.deployments().stream()
                            .map(ClusterStatus.DeploymentStatus::deployment)
                            .toList()));
        }
        return listing.copy();
    }

    /** Asks for one after the other. */
    private CompletionStage<SortedMap<String, OutsideCalls>> clientsOf(List<DeploymentId> ids) {
        CompletionStage<SortedMap<String, OutsideCalls>> all = CompletableFuture.completedFuture(new TreeMap<>());
        for (DeploymentId id : ids) {
            all = all.thenCompose(found -> askController(id).thenApply(client -> {
                client.ifPresent(it -> found.put(id.name(), it));
                return found;
            }));
        }
        return all;
    }

    private synchronized CompletableFuture<Optional<OutsideCalls>> ask(DeploymentId id) {
        CompletableFuture<Optional<OutsideCalls>> question = questions.get(id);
        if (question == null) {
            if (questions.size() >= MOST_QUESTIONS) {
                return CompletableFuture.failedFuture(
                        Problem.refusal(503, "too many unknown names are being looked up"));
            }
            question = askController(id);
            questions.put(id, question);
            var _ = question.whenCompleteAsync((client, failure) -> forget(id), later);
        }
        return question;
    }

    private synchronized void forget(DeploymentId id) {
        questions.remove(id);
    }

    private CompletableFuture<Optional<OutsideCalls>> askController(DeploymentId id) {
        OutsideCalls known = known(id);
        return known != null
                ? CompletableFuture.completedFuture(Optional.of(known))
                : orUnavailable(controller.configuration(id)).thenApply(configuration -> update(id, configuration));
    }

    private static <T> CompletableFuture<T> orUnavailable(CompletionStage<T> answer) {
        return answer.toCompletableFuture().exceptionally(failure -> {
            throw Problem.refusal(
                    503, "the controller does not answer, so this node cannot tell which deployments it serves");
        });
    }

    private synchronized Optional<OutsideCalls> update(DeploymentId id, Optional<DeploymentConfig> configuration) {
        if (configuration.filter(it -> it.routing().http()).isPresent()) {
            return Optional.of(served.computeIfAbsent(id, Served::new).client);
        }
        Optional.ofNullable(served.remove(id)).ifPresent(Served::close);
        return Optional.empty();
    }

    /** Does not tell a deployment without the key from none: callers learn nothing about the others. */
    private String whyNot(String name) {
        String hint = inOwnFile.contains(name)
                ? "; this node's file has it, but the controller's file and ./swell apply count"
                : NearestKey.near(
                                name,
                                served.keySet().stream().map(DeploymentId::name).toList())
                        .map(nearest -> " (nearest: " + nearest + ")")
                        .orElse("");
        return "there is no deployment " + name + " with http = true" + hint;
    }
}

package io.swell.bench.worker;

import akka.actor.typed.ActorSystem;
import com.fasterxml.jackson.databind.JsonNode;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.handle.DeploymentHandle;
import io.swell.handle.RequestFailure;
import io.swell.node.NodeMain;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.RequestOutcome.ReplicaDied;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Main class of the nodes of the fail-over bench: those that are killed, and the one that calls them and watches. Each
 * request takes 100 ms. A caller sends its next request when the last one has ended, so the load is constant.
 *
 * <p>Arguments: own port, port of the seed node, roles, configuration that overrides the defaults.
 */
public final class FailOverNode {

    private static final Executor REQUEST_TIME = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);
    private static final Duration STATUS_PATIENCE = Duration.ofMillis(500);

    private final ActorSystem<Void> system;
    private final Set<String> replicas = ConcurrentHashMap.newKeySet();
    private final Map<String, AtomicLong> lostWithReplicas = new ConcurrentHashMap<>();
    private final Map<String, AtomicLong> otherFailures = new ConcurrentHashMap<>();
    private final AtomicLong completed = new AtomicLong();

    private FailOverNode(int port, int seedPort, String roles, String overrides) {
        this.system = NodeMain.start(BenchNode.config(port, seedPort, roles, overrides));
        system.settings()
                .config()
                .getObject("swell.deployments")
                .keySet()
                .forEach(name -> Swell.get(system).registerHandler(name, this::handler));
    }

    public static void main(String[] arguments) {
        FailOverNode node = new FailOverNode(
                Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), arguments[2], arguments[3]);
        new ChildCommands()
                .on("replicas", _ -> Map.of("ids", node.replicas))
                .on("call", node::call)
                .on("outcomes", _ -> node.outcomes())
                .on("scale", node::scale)
                .on("pause", node::pause)
                .on("status", _ -> node.status())
                .serve();
    }

    private Map<String, ?> call(JsonNode arguments) {
        String deployment = arguments.get("deployment").asText();
        for (int i = 0; i < arguments.get("callers").asInt(); i++) {
            callForEver(Swell.get(system).handle(deployment, Long.class, Long.class));
        }
        return Map.of();
    }

    private void callForEver(DeploymentHandle<Long, Long> handle) {
        handle.call(System.nanoTime()).whenComplete((answer, error) -> {
            count(error);
            callForEver(handle);
        });
    }

    private void count(Throwable error) {
        Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        if (cause == null) {
            completed.incrementAndGet();
        } else if (cause instanceof RequestFailure failure && failure.failure() instanceof ReplicaDied died) {
            count(lostWithReplicas, died.replica().toString());
        } else {
            count(otherFailures, cause.toString());
        }
    }

    private static void count(Map<String, AtomicLong> counts, String what) {
        counts.computeIfAbsent(what, key -> new AtomicLong()).incrementAndGet();
    }

    /** Counts of requests by outcome, since the node started. */
    private Map<String, ?> outcomes() {
        return Map.of("completed", completed, "lostWithReplicas", lostWithReplicas, "otherFailures", otherFailures);
    }

    private Map<String, ?> scale(JsonNode arguments) {
        return Map.of(
                "target",
                Swell.get(system)
                        .orders()
                        .scale(
                                arguments.get("deployment").asText(),
                                arguments.get("replicas").asInt(),
                                Optional.empty())
                        .toCompletableFuture()
                        .join());
    }

    private Map<String, ?> pause(JsonNode arguments) {
        return Map.of(
                "target",
                Swell.get(system)
                        .orders()
                        .pause(arguments.get("deployment").asText(), Optional.empty())
                        .toCompletableFuture()
                        .join());
    }

    /** The cluster's status; only {@code term} 0 while no controller answers. */
    private Map<String, ?> status() {
        try {
            return told(Swell.get(system)
                    .status(STATUS_PATIENCE)
                    .toCompletableFuture()
                    .join());
        } catch (CompletionException _) {
            return Map.of("term", 0);
        }
    }

    private static Map<String, ?> told(ClusterStatus status) {
        return Map.of(
                "term",
                status.term().number(),
                "reporting",
                status.processes().stream()
                        .filter(process -> process.state().equals("reporting"))
                        .count(),
                "deployments",
                status.deployments().stream()
                        .collect(Collectors.toMap(it -> it.deployment().name(), FailOverNode::told)));
    }

    private static Map<String, ?> told(DeploymentStatus deployment) {
        Map<String, Object> told = new HashMap<>();
        told.put("target", deployment.target());
        told.put("running", deployment.running());
        told.put("changing", deployment.starting() + deployment.draining() + deployment.pending());
        told.put("order", deployment.order().map(order -> order.kind().name()).orElse(""));
        told.put(
                "decisions",
                deployment.decisions().stream()
                        .map(decision -> List.of(
                                decision.at(),
                                decision.desired(),
                                decision.before(),
                                decision.after(),
                                decision.sentence()))
                        .toList());
        return told;
    }

    private RequestHandler<Long, Long> handler(ReplicaContext context) {
        replicas.add(context.replica().toString());
        return new RequestHandler<>() {
            @Override
            public CompletionStage<Long> handle(Long request, RequestContext requestContext) {
                return CompletableFuture.supplyAsync(() -> request, REQUEST_TIME);
            }
        };
    }
}

package io.swell.node.health;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import io.swell.node.management.ControllerClient;
import io.swell.node.management.ManagementPart;
import io.swell.shared.config.SwellSettings;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Serves the probes {@code /alive} and {@code /ready}: 200, or 503 with the reason. */
public final class HealthPart implements ManagementPart {

    @Override
    public Answers start(ActorSystem<?> system, SwellSettings settings, ControllerClient controller) {
        NodeHealth health = NodeHealth.get(system);
        return (request, path) -> {
            Optional<CompletionStage<HttpResponse>> answer = switch (String.join("/", path)) {
                case "alive" -> Optional.of(health.probeAlive().thenApply(why -> answer(why, "this node works")));
                case "ready" -> Optional.of(health.probeReady().thenApply(why -> answer(why, "this node is ready")));
                default -> Optional.empty();
            };
            answer.ifPresent(present -> request.discardEntityBytes(system));
            return answer;
        };
    }

    private static HttpResponse answer(Optional<String> whyNot, String good) {
        return HttpResponse.create()
                .withStatus(whyNot.isEmpty() ? StatusCodes.OK : StatusCodes.SERVICE_UNAVAILABLE)
                .withEntity(whyNot.orElse(good) + "\n");
    }
}

package io.swell.node.management;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.node.membership.ClusterFormation;
import io.swell.shared.input.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * {@code POST /lost-nodes}: declares nodes lost for good. The node that is asked answers itself, since there may be no
 * controller until it has.
 *
 * @param nodes {@code "nodes": ["node2:25520"]}
 * @param reason {@code "reason": "rack burnt"}; empty for none
 */
record LostNodesRoute(List<String> nodes, String reason) {

    static final String PATH = "lost-nodes";

    private static final Set<String> FIELDS = Set.of("nodes", "reason");

    /** @throws BadInput with everything that is wrong with the body */
    static CompletionStage<LostNodesRoute> read(HttpRequest request, ActorSystem<?> system) {
        QueryString.fields(request, Set.of());
        return RequestBody.read(request, system).thenApply(text -> read(OrderBody.object(text)));
    }

    private static LostNodesRoute read(ObjectNode body) {
        List<String> problems = new ArrayList<>();
        body.fieldNames().forEachRemaining(name -> {
            if (!FIELDS.contains(name)) {
                problems.add(BadInput.describe(name, "is not known: fields are nodes, reason", body.get(name)));
            }
        });
        JsonNode given = body.path("nodes");
        List<String> nodes = new ArrayList<>();
        given.forEach(node -> nodes.add(node.asText()));
        if (!given.isArray() || nodes.isEmpty()) {
            problems.add(BadInput.describe("nodes", "must be a list such as [\"node2:25520\"]", body.get("nodes")));
        }
        String reason = OrderBody.reason(body.get("reason"), problems);
        if (!problems.isEmpty()) {
            throw new BadInput(problems);
        }
        return new LostNodesRoute(nodes, reason);
    }

    CompletionStage<HttpResponse> answer(ActorSystem<?> system) {
        return system.registerExtension(ClusterFormation.getInstance())
                .declareLost(nodes)
                .thenApply(JsonResponses::ok);
    }

    /** For the audit log. */
    String inWords() {
        return "lost " + String.join(" ", nodes);
    }
}

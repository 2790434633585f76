package io.swell.node.management;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.node.management.access.Visitor;
import io.swell.node.management.view.NodeOrderView;
import io.swell.node.management.view.PoolChangeView;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.ControllerCommand.OrderNodes.Action;
import io.swell.shared.protocol.PoolAnswer;
import io.swell.shared.text.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Changes pools and retires their nodes:
 *
 * <pre>
 * PUT  /pools/NAME               its settings, as in {"resources": {"cpu": 4}, "max-nodes": 20}; ?revision=2, ?dry-run=true
 * POST /pools/NAME/roll          {"reason": "release 1.4"}, as the three below
 * POST /pools/NAME/cancel-roll
 * POST /nodes/ID/drain           the node's id or address
 * POST /nodes/ID/cancel-drain
 * </pre>
 */
final class PoolRoutes {

    private static final String POOLS = "pools";
    static final Set<String> ROOTS = Set.of(POOLS, "nodes");

    private static final Map<String, Action> ORDERS = Map.of(
            "pools/roll", Action.ROLL,
            "pools/cancel-roll", Action.CANCEL_ROLL,
            "nodes/drain", Action.DRAIN,
            "nodes/cancel-drain", Action.CANCEL_DRAIN);

    private static final Set<String> OF_ORDER = Set.of("reason");
    private static final Set<String> OF_CHANGE = Set.of("revision", "dry-run", "reason");
    private static final int DEEPEST = 8;

    /** A host name and a port. */
    private static final int LONGEST_NODE = 260;

    private final ActorSystem<?> system;
    private final ControllerClient controller;
    private final AccessGuard access;
    private final String timeout;

    /** @param timeout of the controller's answers, for messages */
    PoolRoutes(ActorSystem<?> system, ControllerClient controller, AccessGuard access, String timeout) {
        this.system = system;
        this.controller = controller;
        this.access = access;
        this.timeout = timeout;
    }

    CompletionStage<HttpResponse> answer(HttpRequest request, Visitor visitor) {
        List<String> path = new ArrayList<>();
        request.getUri().pathSegments().forEach(path::add); // decoded, since the id of a node may have any character
        if (path.size() == 2 && path.getFirst().equals(POOLS)) {
            return change(request, visitor, pool(path.get(1)));
        }
        Action action = path.size() == 3 ? ORDERS.get(path.getFirst() + "/" + path.get(2)) : null;
        if (action == null) {
            throw new Refusal(
                    StatusCodes.NOT_FOUND,
                    BadInput.describe(
                            "path",
                            "must be /pools/NAME, /pools/NAME/ with roll or cancel-roll, or /nodes/ID/ with drain or cancel-drain",
                            request.getUri().path()));
        }
        return order(request, visitor, action, action.isOfPool() ? pool(path.get(1)) : node(path.get(1)), path.get(2));
    }

    private CompletionStage<HttpResponse> change(HttpRequest request, Visitor visitor, String pool) {
        ManagementRoutes.require(request, HttpMethods.PUT);
        String subject = "pool=" + pool;
        access.requireOperator(request, visitor, subject, "apply");
        ChangeRoutes.Change change = ChangeRoutes.read(request, OF_CHANGE, "revision");
        CompletionStage<HttpResponse> answer = RequestBody.read(request, system)
                .thenCompose(body -> {
                    RequestBody.requireJson(body, DEEPEST, "must be one JSON object");
                    return done(controller.changePool(pool, body, change.version(), change.dryRun()));
                })
                .thenApply(changed -> JsonResponses.done(PoolChangeView.of(pool, changed), changed.warning()));
        return change.dryRun()
                ? answer
                : answer.whenComplete((response, failure) -> AuditLog.orderedFor(
                        request, visitor, subject, "apply", change.reason(), ManagementRoutes.status(failure)));
    }

    private CompletionStage<HttpResponse> order(
            HttpRequest request, Visitor visitor, Action action, String name, String word) {
        ManagementRoutes.require(request, HttpMethods.POST);
        String subject = action.isOfPool() ? "pool=" + name : "node=" + LogText.quoted(name);
        access.requireOperator(request, visitor, subject, word);
        ObjectNode parameters = QueryString.fields(request, OF_ORDER);
        return RequestBody.read(request, system).thenCompose(text -> {
            String reason = OrderBody.read(text, parameters, OF_ORDER).reason();
            return done(controller.orderNodes(action, name))
                    .thenApply(accepted -> JsonResponses.done(new NodeOrderView(word, name), accepted.warning()))
                    .whenComplete((response, failure) -> AuditLog.orderedFor(
                            request, visitor, subject, word, reason, ManagementRoutes.status(failure)));
        });
    }

    /** Fails with a {@link Refusal} unless the controller has done it. */
    private CompletionStage<PoolAnswer> done(CompletionStage<PoolAnswer> asked) {
        return asked.exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Inquiry.isTimeout(failure)
                                ? new Refusal(
                                        StatusCodes.SERVICE_UNAVAILABLE,
                                        "no controller answered within " + timeout
                                                + "; it may have been carried out, and"
                                                + " can be repeated")
                                : failure))
                .thenApply(answer -> switch (answer.result()) {
                    case DONE, UNCHANGED -> answer;
                    case REFUSED -> throw new Refusal(StatusCodes.BAD_REQUEST, answer.objection());
                    case NO_POOL -> throw new Refusal(StatusCodes.NOT_FOUND, answer.objection());
                    case OUTDATED -> throw new Refusal(StatusCodes.CONFLICT, answer.objection());
                    case NOT_YET -> throw new Refusal(StatusCodes.SERVICE_UNAVAILABLE, answer.objection());
                });
    }

    private static String pool(String name) {
        if (!DeploymentId.isLegal(name)) {
            throw Refusal.badRequest("pool", DeploymentId.RULE, name);
        }
        return name;
    }

    private static String node(String name) {
        if (name.isBlank() || name.length() > LONGEST_NODE || name.chars().anyMatch(Character::isISOControl)) {
            throw Refusal.badRequest("node", "must be the id or the address of a node", name);
        }
        return name;
    }
}

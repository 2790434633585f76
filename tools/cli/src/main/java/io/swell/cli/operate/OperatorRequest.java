package io.swell.cli.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentsView;
import io.swell.node.management.view.NodeOrderView;
import io.swell.node.management.view.OrderView;
import io.swell.node.membership.LostNodes;
import io.swell.shared.id.DeploymentId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/**
 * One request of a command to a node: how it is sent over HTTP, and how its answer is printed. Times are durations such as
 * {@code 30m}, or empty for until it is resumed; reasons are for the audit log.
 *
 * @param path from the root, as in {@code /deployments}
 * @param order the body, as JSON; empty for a query
 */
public record OperatorRequest(String path, Optional<String> order, AnswerText text) {

    /** Formats a node's answer. */
    public interface AnswerText {
        /**
         * The lines to print.
         *
         * @throws JsonProcessingException if it is not an answer of a Swell node
         */
        List<String> of(String json, ZoneId zone) throws JsonProcessingException;
    }

    public static OperatorRequest showAll() {
        return query("", DeploymentsView.class, StatusText::of);
    }

    public static OperatorRequest show(DeploymentId deployment) {
        return query("/" + deployment, DeploymentView.class, StatusText::ofOne);
    }

    public static OperatorRequest explain(DeploymentId deployment) {
        return query("/" + deployment, DeploymentView.class, StatusText::explained);
    }

    public static OperatorRequest explainNodes() {
        return query("", DeploymentsView.class, (view, zone) -> PoolText.explained(view));
    }

    public static OperatorRequest scale(
            DeploymentId deployment, int replicas, Optional<String> time, Optional<String> reason) {
        return order(deployment, "scale", with(object().put("replicas", replicas), time, reason), target -> {
            String cut = target == replicas ? "," : " instead of " + replicas + ", since its budget allows no more;";
            return "is " + target + cut + " overridden" + until(time);
        });
    }

    public static OperatorRequest pause(DeploymentId deployment, Optional<String> time, Optional<String> reason) {
        return order(
                deployment,
                "pause",
                with(object(), time, reason),
                target -> "stays " + target + ", paused" + until(time));
    }

    public static OperatorRequest resume(DeploymentId deployment, Optional<String> reason) {
        return order(
                deployment,
                "resume",
                with(object(), Optional.empty(), reason),
                target -> "is " + target + ", and its policy decides again");
    }

    /** Declares nodes lost for good, each named as {@code host:port}. */
    public static OperatorRequest lost(List<String> nodes, Optional<String> reason) {
        ObjectNode body = with(object(), Optional.empty(), reason);
        nodes.forEach(body.putArray("nodes")::add);
        return new OperatorRequest("/lost-nodes", Optional.of(body.toString()), (json, zone) -> {
            LostNodes answer = NodeAnswers.read(json, LostNodes.class);
            return List.of(
                    "lost for good: " + String.join(", ", answer.lost()),
                    "nodes that count: " + String.join(", ", answer.voters()),
                    answer.hasMajority()
                            ? "most of them are in this cluster"
                            : "node pools wait until most of them are in one cluster");
        });
    }

    public static OperatorRequest roll(String pool, boolean cancels, Optional<String> reason) {
        return retire(
                "/pools/" + pool + (cancels ? "/cancel-roll" : "/roll"),
                reason,
                "pool " + pool + (cancels ? ": the roll is cancelled" : ": its nodes are replaced, new ones first"));
    }

    /** Names the node by its id or its address. */
    public static OperatorRequest drain(String node, boolean cancels, Optional<String> reason) {
        String segment = URLEncoder.encode(node, StandardCharsets.UTF_8).replace("+", "%20");
        return retire(
                "/nodes/" + segment + (cancels ? "/cancel-drain" : "/drain"),
                reason,
                "node " + node
                        + (cancels
                                ? ": the drain is cancelled"
                                : ": its replicas are replaced, and it is removed once its jobs have finished"));
    }

    private static OperatorRequest retire(String path, Optional<String> reason, String done) {
        return new OperatorRequest(
                path, Optional.of(with(object(), Optional.empty(), reason).toString()), (json, zone) -> {
                    NodeAnswers.read(json, NodeOrderView.class);
                    return List.of(done);
                });
    }

    private static <T> OperatorRequest query(String path, Class<T> view, BiFunction<T, ZoneId, List<String>> text) {
        return new OperatorRequest(
                "/deployments" + path,
                Optional.empty(),
                (json, zone) -> text.apply(NodeAnswers.read(json, view), zone));
    }

    private static OperatorRequest order(
            DeploymentId deployment, String route, ObjectNode body, IntFunction<String> text) {
        return new OperatorRequest(
                "/deployments/" + deployment + "/" + route,
                Optional.of(body.toString()),
                (json, zone) -> List.of(deployment + ": target "
                        + text.apply(NodeAnswers.read(json, OrderView.class).target())));
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    private static ObjectNode with(ObjectNode fields, Optional<String> time, Optional<String> reason) {
        time.ifPresent(it -> fields.put("for", it));
        reason.ifPresent(it -> fields.put("reason", it));
        return fields;
    }

    private static String until(Optional<String> time) {
        return time.map(it -> " for " + it).orElse(" until it is resumed");
    }
}

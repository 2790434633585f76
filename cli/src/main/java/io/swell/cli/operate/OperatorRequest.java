package io.swell.cli.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentsView;
import io.swell.node.management.view.OrderView;
import io.swell.shared.id.DeploymentId;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** A request of an operator: its form in HTTP, and the text of its answer. */
public sealed interface OperatorRequest {

    /** From the root, as in {@code /deployments}. */
    String path();

    /** The body, as JSON; empty for a query. */
    Optional<String> order();

    /**
     * Formats the answer.
     *
     * @param json the node's answer
     * @param zone time zone for times
     * @throws JsonProcessingException if it is not an answer of a Swell node
     */
    List<String> text(String json, ZoneId zone) throws JsonProcessingException;

    /** All deployments, in a table. */
    record ShowAll() implements Look {
        @Override
        public String path() {
            return "/deployments";
        }

        @Override
        public List<String> text(String json, ZoneId zone) throws JsonProcessingException {
            return StatusText.of(NodeAnswers.read(json, DeploymentsView.class), zone);
        }
    }

    /** One deployment, in the same table. */
    record Show(DeploymentId deployment) implements Look {
        @Override
        public String path() {
            return pathOf(deployment);
        }

        @Override
        public List<String> text(String json, ZoneId zone) throws JsonProcessingException {
            return StatusText.ofOne(NodeAnswers.read(json, DeploymentView.class), zone);
        }
    }

    /** Why a deployment has the replicas it has. */
    record Explain(DeploymentId deployment) implements Look {
        @Override
        public String path() {
            return pathOf(deployment);
        }

        @Override
        public List<String> text(String json, ZoneId zone) throws JsonProcessingException {
            return ExplainText.of(NodeAnswers.read(json, DeploymentView.class), zone);
        }
    }

    /**
     * Sets the number of replicas.
     *
     * @param time duration such as {@code 30m}; empty for until it is resumed
     * @param reason for the audit log; empty for none
     */
    record Scale(DeploymentId deployment, int replicas, Optional<String> time, Optional<String> reason)
            implements OperatorRequest {
        @Override
        public String path() {
            return pathOf(deployment) + "/scale";
        }

        @Override
        public Optional<String> order() {
            return fields(JsonNodeFactory.instance.objectNode().put("replicas", replicas), time, reason);
        }

        @Override
        public List<String> text(String json, ZoneId zone) throws JsonProcessingException {
            int target = NodeAnswers.read(json, OrderView.class).target();
            String cut =
                    target == replicas ? "," : " instead of " + replicas + ", for its budget has no room for more;";
            return List.of(deployment + ": target is " + target + cut + " by hand" + until(time));
        }
    }

    /**
     * Pauses autoscaling.
     *
     * @param time duration such as {@code 30m}; empty for until it is resumed
     * @param reason for the audit log; empty for none
     */
    record Pause(DeploymentId deployment, Optional<String> time, Optional<String> reason) implements OperatorRequest {
        @Override
        public String path() {
            return pathOf(deployment) + "/pause";
        }

        @Override
        public Optional<String> order() {
            return fields(JsonNodeFactory.instance.objectNode(), time, reason);
        }

        @Override
        public List<String> text(String json, ZoneId zone) throws JsonProcessingException {
            int target = NodeAnswers.read(json, OrderView.class).target();
            return List.of(deployment + ": target stays " + target + ", paused" + until(time));
        }
    }

    /**
     * Resumes autoscaling.
     *
     * @param reason for the audit log; empty for none
     */
    record Resume(DeploymentId deployment, Optional<String> reason) implements OperatorRequest {
        @Override
        public String path() {
            return pathOf(deployment) + "/resume";
        }

        @Override
        public Optional<String> order() {
            return fields(JsonNodeFactory.instance.objectNode(), Optional.empty(), reason);
        }

        @Override
        public List<String> text(String json, ZoneId zone) throws JsonProcessingException {
            int target = NodeAnswers.read(json, OrderView.class).target();
            return List.of(deployment + ": target is " + target + ", and its policy decides again");
        }
    }

    /** A query. */
    sealed interface Look extends OperatorRequest {
        @Override
        default Optional<String> order() {
            return Optional.empty();
        }
    }

    /** Adds only fields that are set, since older nodes know fewer. */
    private static Optional<String> fields(ObjectNode fields, Optional<String> time, Optional<String> reason) {
        time.ifPresent(it -> fields.put("for", it));
        reason.ifPresent(it -> fields.put("reason", it));
        return Optional.of(fields.toString());
    }

    private static String pathOf(DeploymentId deployment) {
        return "/deployments/" + deployment;
    }

    private static String until(Optional<String> time) {
        return time.map(it -> " for " + it).orElse(" until it is resumed");
    }
}

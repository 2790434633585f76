package io.swell.node.management;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.node.management.view.ChangeView;
import io.swell.node.management.view.IntervalView;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.DurationText;
import io.swell.shared.input.OrderLimits;
import io.swell.shared.input.WrittenDuration;
import io.swell.shared.protocol.ChangeAnswer;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import io.swell.shared.protocol.IntervalAnswer;
import io.swell.shared.text.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Changes configurations:
 *
 * <pre>
 * PUT    /deployments/NAME   its configuration, as in {"handler": "com.acme.Echo", "autoscaling": {"max-replicas": 8}}
 * DELETE /deployments/NAME
 * PUT    /report-interval    {"interval": "500ms"}: how often processes report load
 * </pre>
 *
 * The first two take {@code ?version=3} (refused if the deployment has another version) and {@code ?dry-run=true}
 * (returns the differences and changes nothing). {@code DELETE} needs one of them, since a removal by mistake ends a running
 * service. {@code PUT} also takes {@code ?canary=0.05&for=5m}: new replicas get that share of the calls first.
 */
final class ChangeRoutes {

    private static final Set<String> OF_CONFIGURATION = Set.of("version", "dry-run", "canary", "for", "reason");
    private static final Set<String> OF_REMOVAL = Set.of("version", "dry-run", "reason");
    private static final Set<String> OF_INTERVAL = Set.of("dry-run", "reason");
    private static final String INTERVAL_RULE = "must be such as {\"interval\": \"500ms\"}";

    /** A sealed {@code handler-config} is a third longer. The controller limits the size of the opened configuration. */
    private static final int MOST_BYTES = RequestBody.MOST_BYTES * 3 / 2;

    private static final double LARGEST_CANARY = 0.5;
    private static final Duration USUAL_CANARY = Duration.ofMinutes(5);

    private final ActorSystem<?> system;
    private final ControllerClient controller;
    private final HandlerConfigSeal seal = new HandlerConfigSeal();

    /**
     * The parameters of a change.
     *
     * @param reason for the audit log; empty for none
     */
    record Change(long version, boolean dryRun, double canary, Duration canaryTime, String reason) {}

    ChangeRoutes(ActorSystem<?> system, ControllerClient controller) {
        this.system = system;
        this.controller = controller;
    }

    static boolean isChange(HttpRequest request) {
        return request.method().equals(HttpMethods.PUT) || request.method().equals(HttpMethods.DELETE);
    }

    /** The change, for the audit log. */
    static String inWords(HttpRequest request) {
        return request.method().equals(HttpMethods.DELETE) ? "remove" : "apply";
    }

    /**
     * Reads the parameters.
     *
     * @throws Refusal if one of them is wrong
     * @throws BadInput if the reason is too long
     */
    static Change read(HttpRequest request) {
        return read(request, parametersOf(request), "version");
    }

    /**
     * The same for other parameters.
     *
     * @param counter the one that names the change which the sender has seen
     */
    static Change read(HttpRequest request, Set<String> known, String counter) {
        ObjectNode parameters = QueryString.fields(request, known);
        List<String> problems = new ArrayList<>();
        String reason = OrderBody.reason(parameters.get("reason"), problems);
        if (!problems.isEmpty()) {
            throw new BadInput(problems);
        }
        return new Change(
                version(parameters, counter), isDryRun(parameters), canary(parameters), canaryTime(parameters), reason);
    }

    private static Set<String> parametersOf(HttpRequest request) {
        if (request.method().equals(HttpMethods.DELETE)) {
            return OF_REMOVAL;
        }
        return request.getUri().path().equals("/" + ManagementRoutes.REPORT_INTERVAL) ? OF_INTERVAL : OF_CONFIGURATION;
    }

    CompletionStage<HttpResponse> answer(HttpRequest request, DeploymentId deployment, Change change) {
        boolean removes = request.method().equals(HttpMethods.DELETE);
        if (removes && !change.dryRun() && change.version() == ChangeDeployment.ANY) {
            request.discardEntityBytes(system);
            return controller
                    .change(deployment, ChangeDeployment.NONE, ChangeDeployment.ANY, true, 0, USUAL_CANARY)
                    .thenApply(this::versionToName);
        }
        return RequestBody.read(request, system, MOST_BYTES)
                .thenApply(body -> removes
                        ? ChangeDeployment.NONE
                        : seal.open(deployment, DeploymentText.of(DeploymentText.read(deployment, body))))
                .thenCompose(configuration -> controller.change(
                        deployment,
                        configuration,
                        change.version(),
                        change.dryRun(),
                        change.canary(),
                        change.canaryTime()))
                .thenApply(this::outcome);
    }

    /** Sets the interval of load reports. */
    CompletionStage<HttpResponse> reportEvery(HttpRequest request, Change change) {
        return RequestBody.read(request, system).thenCompose(body -> {
            Duration interval = interval(body);
            return controller.reportEvery(interval, change.dryRun()).thenApply(answer -> outcome(answer, interval));
        });
    }

    private static Duration interval(String body) {
        try {
            return WrittenDuration.parse(
                            Json.MAPPER.readTree(body).path("interval").asText())
                    .orElseThrow(() -> Refusal.badRequest("body", INTERVAL_RULE, body));
        } catch (JsonProcessingException _) {
            throw Refusal.badRequest("body", INTERVAL_RULE, body);
        }
    }

    private static HttpResponse outcome(IntervalAnswer answer, Duration interval) {
        if (!answer.objection().isEmpty()) {
            throw new Refusal(StatusCodes.BAD_REQUEST, answer.objection());
        }
        return JsonResponses.done(
                new IntervalView(DurationText.of(answer.before()), DurationText.of(interval)), answer.warning());
    }

    private static long version(ObjectNode parameters, String key) {
        JsonNode version = parameters.path(key);
        if (!version.isMissingNode() && !version.canConvertToExactIntegral()) {
            throw Refusal.badRequest(key, "must be a whole number", version.asText());
        }
        return version.asLong(ChangeDeployment.ANY);
    }

    private static double canary(ObjectNode parameters) {
        String text = parameters.path("canary").asText("0");
        double share;
        try {
            share = text.endsWith("%")
                    ? Double.parseDouble(text.substring(0, text.length() - 1)) / 100
                    : Double.parseDouble(text);
        } catch (NumberFormatException _) {
            share = Double.NaN;
        }
        if (!(share >= 0 && share <= LARGEST_CANARY)) {
            throw Refusal.badRequest("canary", "must be a share of the calls up to 0.5, such as 0.05", text);
        }
        return share;
    }

    private static Duration canaryTime(ObjectNode parameters) {
        if (!parameters.has("for")) {
            return USUAL_CANARY;
        }
        String text = parameters.path("for").asText();
        return WrittenDuration.parse(text)
                .filter(OrderLimits::permits)
                .orElseThrow(
                        () -> Refusal.badRequest("for", "must be a duration from 1s to 366d, such as \"30m\"", text));
    }

    private static boolean isDryRun(ObjectNode parameters) {
        String text = parameters.path("dry-run").asText("false");
        if (!text.equals("true") && !text.equals("false")) {
            throw Refusal.badRequest("dry-run", "must be true or false", text);
        }
        return text.equals("true");
    }

    private HttpResponse versionToName(ChangeAnswer answer) {
        outcome(answer);
        throw new Refusal(
                StatusCodes.PRECONDITION_REQUIRED,
                "a removal must name the version that it removes: add ?version=" + answer.version());
    }

    private HttpResponse outcome(ChangeAnswer answer) {
        return switch (answer.outcome()) {
            case ADDED, CHANGED, REMOVED, UNCHANGED ->
                JsonResponses.done(
                        ChangeView.of(answer, seal.seal(answer.deployment(), answer.present())), answer.warning());
            case REFUSED -> throw new Refusal(StatusCodes.BAD_REQUEST, answer.objection());
            case NOT_DEPLOYED -> throw new Refusal(StatusCodes.NOT_FOUND, answer.objection());
            case NOT_YET -> throw new Refusal(StatusCodes.SERVICE_UNAVAILABLE, answer.objection());
            case OUTDATED -> throw new Refusal(StatusCodes.CONFLICT, answer.why());
        };
    }
}

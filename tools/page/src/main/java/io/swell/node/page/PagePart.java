package io.swell.node.page;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import io.swell.node.management.ControllerClient;
import io.swell.node.management.JsonResponses;
import io.swell.node.management.ManagementPart;
import io.swell.node.management.QueryString;
import io.swell.node.management.Refusal;
import io.swell.node.management.RequestBody;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.text.Json;
import io.swell.simulator.replay.SettingChanges;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The live page and its data.
 *
 * <pre>
 * GET /                        the page
 * GET /page/FILE               its scripts and styles
 * GET /page/overview           all deployments, as server-sent events
 * GET /page/nodes              all nodes, the same
 * GET /page/deployment?name=X  one deployment, the same
 * GET /page/past?names=X,Y     the last hour of some, in sixty steps
 * POST /page/what-if?name=X    {"upscale-delay": "5s"}: the last hour of one again, with other settings
 * POST /page/advice?name=X     better settings for that hour; {"searching": true} until they are found
 * POST /page/idle-advice       the deployments for which min-replicas = 0 would free a node, the same
 * </pre>
 *
 * Only {@code /} is meant for people; what the scripts ask for may change with them.
 */
public final class PagePart implements ManagementPart {

    @Override
    public Answers start(ActorSystem<?> system, SwellSettings settings, ControllerClient controller) {
        return new Routes(system, settings, controller);
    }

    /** The answer while a search goes on. */
    private record Unfinished(boolean searching) {}

    private static final class Routes implements Answers {

        private static final Duration PAUSE = Duration.ofSeconds(1);

        /** Nodes come and go slowly, and each viewer asks for all deployments anew. */
        private static final Duration LONG_PAUSE = Duration.ofSeconds(2);

        private final ActorSystem<?> system;
        private final ClusterQuestions questions;
        private final WhatIf whatIf;
        private final ActorRef<OverviewActor.Command> overview;
        private final LiveStreams streams = new LiveStreams();

        Routes(ActorSystem<?> system, SwellSettings settings, ControllerClient controller) {
            this.system = system;
            Configurations configurations = new Configurations(
                    controller,
                    settings.deployments().stream()
                            .collect(Collectors.toMap(DeploymentConfig::id, Function.identity())));
            this.questions = new ClusterQuestions(system, controller, configurations);
            this.whatIf = new WhatIf(system, settings, controller, configurations);
            this.overview = system.systemActorOf(
                    OverviewActor.create(questions::overview, System::nanoTime), "swell-page-overview", Props.empty());
        }

        @Override
        public Optional<CompletionStage<HttpResponse>> answer(HttpRequest request, List<String> path) {
            if (path.equals(List.of(""))) {
                return PageFiles.response("index.html").map(CompletableFuture::completedFuture);
            }
            if (path.size() != 2 || !path.getFirst().equals("page")) {
                return Optional.empty();
            }
            return switch (path.get(1)) {
                case "overview" -> now(streams.overview(system, overview));
                case "nodes" ->
                    now(streams.repeated(LONG_PAUSE, () -> questions.nodes().thenApply(Routes::json)));
                case "deployment" -> {
                    DeploymentId name = deployment(parameter(request, "name"));
                    yield now(
                            streams.repeated(PAUSE, () -> questions.detail(name).thenApply(Routes::json)));
                }
                case "past" ->
                    Optional.of(questions
                            .past(Stream.of(parameter(request, "names").split(","))
                                    .map(Routes::deployment)
                                    .sorted()
                                    .toList())
                            .thenApply(view ->
                                    HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, json(view))));
                case "what-if" -> {
                    DeploymentId name = deployment(parameter(request, "name"));
                    yield Optional.of(RequestBody.read(request, system)
                            .thenCompose(body -> whatIf.compare(name, new SettingChanges(changes(body))))
                            .thenApply(JsonResponses::ok));
                }
                case "advice" -> {
                    DeploymentId name = deployment(parameter(request, "name"));
                    yield Optional.of(RequestBody.read(request, system)
                            .thenCompose(body -> whatIf.advise(name))
                            .thenApply(Routes::found));
                }
                case "idle-advice" ->
                    Optional.of(RequestBody.read(request, system)
                            .thenCompose(body -> whatIf.adviseOnIdle())
                            .thenApply(Routes::found));
                default -> PageFiles.response(path.get(1)).map(CompletableFuture::completedFuture);
            };
        }

        private static HttpResponse found(Optional<Record> advice) {
            return JsonResponses.ok(advice.orElse(new Unfinished(true)));
        }

        private static Optional<CompletionStage<HttpResponse>> now(HttpResponse response) {
            return Optional.of(CompletableFuture.completedFuture(response));
        }

        private static Map<String, String> changes(String body) {
            Optional<Map<String, String>> changes;
            try {
                changes = Optional.ofNullable(
                        Json.MAPPER.readValue(body, new TypeReference<TreeMap<String, String>>() {}));
            } catch (JsonProcessingException _) {
                changes = Optional.empty();
            }
            return changes.filter(settings -> !settings.containsValue(null))
                    .orElseThrow(() -> Refusal.badRequest(
                            "body", "must be one JSON object of settings, such as {\"max-replicas\": 8}", body));
        }

        private static String parameter(HttpRequest request, String name) {
            return QueryString.fields(request, Set.of(name)).path(name).asText();
        }

        private static DeploymentId deployment(String name) {
            if (!DeploymentId.isLegal(name)) {
                throw Refusal.badRequest("deployment", DeploymentId.RULE, name);
            }
            return new DeploymentId(name);
        }

        private static String json(Object view) {
            try {
                return Json.MAPPER.writeValueAsString(view);
            } catch (JsonProcessingException e) {
                throw new IllegalStateException("a view is always JSON", e);
            }
        }
    }
}

package io.swell.node.management;

import static io.swell.node.management.ManagementEndpoint.LOG;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.Allow;
import akka.http.javadsl.model.headers.RawHeader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.handle.reports.ControllerAbsence;
import io.swell.node.entities.EntitySurvey;
import io.swell.node.management.access.Visitor;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentsView;
import io.swell.node.management.view.FindingsView;
import io.swell.node.management.view.OrderView;
import io.swell.node.management.view.RequestsView;
import io.swell.node.management.view.WantedView;
import io.swell.node.membership.IndispensableNodes;
import io.swell.node.membership.MissingMembers;
import io.swell.node.remoting.PortExposure;
import io.swell.node.requests.RequestBookActor;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.ManagementSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.DurationText;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.OrderAnswer;
import io.swell.shared.protocol.ServerStatus;
import io.swell.shared.text.LogText;
import io.swell.shared.text.LoggedFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The routes of the endpoint. Questions and orders are sent to the controller; while it does not answer, questions get
 * its latest answer.
 *
 * <pre>
 * GET  /deployments               all
 * GET  /deployments/NAME          one, with its latest decisions
 * GET  /deployments/NAME/requests its slowest and its failed requests of the last minutes
 * GET  /deployments/NAME/wanted   the nodes that a server needs, for KEDA
 * POST /deployments/NAME/scale    {"replicas": 8, "for": "30m", "reason": "sale"}
 * POST /deployments/NAME/pause    {"for": "30m", "reason": "sale"}
 * POST /deployments/NAME/resume   {"reason": "sale is over"}
 * POST /deployments/NAME/call     {@link CallRoutes}
 * PUT, DELETE /deployments/NAME   {@link ChangeRoutes}
 * POST /lost-nodes                {@link LostNodesRoute}
 * /pools/…, /nodes/…              {@link PoolRoutes}
 * </pre>
 *
 * Other paths belong to {@link ManagementPart}s and the {@link LoginPage}. Fields of a body may also be parameters of the
 * URL, as in {@code pause?for=30m}; other parameters are refused.
 */
final class ManagementRoutes {

    private static final String ROOT = "deployments";
    static final String REPORT_INTERVAL = "report-interval";

    private static final Map<String, Set<String>> FIELDS_OF_ORDERS = Map.of(
            "scale", Set.of("replicas", "for", "reason"), "pause", Set.of("for", "reason"), "resume", Set.of("reason"));

    /** Health checks need no token. They only tell whether the node works. */
    private static final Set<String> PROBES = Set.of("/alive", "/ready");

    /** The artifacts whose {@link ManagementPart}s have these paths. */
    private static final Map<String, String> OPTIONAL_PATHS = Map.of("/", "swell-page", "/metrics", "swell-prometheus");

    private static final Set<String> LOGIN = Set.of("/login", "/logout");

    private final ActorSystem<?> system;
    private final ControllerClient controller;
    private final BrowserGuard guard;
    private final AccessGuard access;
    private final LoginPage login;
    private final List<ManagementPart.Answers> parts;
    private final ChangeRoutes changes;
    private final PoolRoutes pools;
    private final CallRoutes calls;
    private final String timeout;

    ManagementRoutes(
            ActorSystem<?> system,
            ManagementSettings settings,
            AccessGuard access,
            ControllerClient controller,
            CallRoutes calls,
            List<ManagementPart.Answers> parts) {
        this.system = system;
        this.controller = controller;
        this.parts = parts;
        this.calls = calls;
        this.changes = new ChangeRoutes(system, controller);
        this.guard = new BrowserGuard(ManagementSettings.isLoopback(settings.host()) && !access.guardsReading());
        this.access = access;
        this.login = new LoginPage(access, system);
        this.timeout = DurationText.of(settings.controllerTimeout());
        this.pools = new PoolRoutes(system, controller, access, timeout);
    }

    /** Answers a request. Never fails: errors become responses. */
    CompletionStage<HttpResponse> answer(HttpRequest request) {
        CompletionStage<HttpResponse> answer;
        try {
            guard.check(request);
            answer = admit(request);
        } catch (RuntimeException refusalOrBug) {
            request.discardEntityBytes(system);
            answer = CompletableFuture.failedFuture(refusalOrBug);
        }
        return answer.exceptionally(failure -> failed(request, unwrapped(failure)))
                .thenApply(BrowserGuard::guarded);
    }

    private CompletionStage<HttpResponse> admit(HttpRequest request) {
        String path = request.getUri().path();
        if (access.guardsChanges() && LOGIN.contains(path)) {
            return login.answer(request);
        }
        Visitor visitor = PROBES.contains(path) ? Visitor.ANYBODY : access.visitor(request);
        return route(request, visitor, List.of(path.split("/", -1)))
                .thenApply(response -> access.endWithToken(request, response));
    }

    /** @param path its segments, beginning with an empty one */
    private CompletionStage<HttpResponse> route(HttpRequest request, Visitor visitor, List<String> path) {
        for (ManagementPart.Answers part : parts) {
            Optional<CompletionStage<HttpResponse>> answer = part.answer(request, path.subList(1, path.size()));
            if (answer.isPresent()) {
                return inTime(answer.get(), "try again");
            }
        }
        if (path.size() == 2 && path.get(1).equals(REPORT_INTERVAL)) {
            return reportEvery(request, visitor);
        }
        if (path.size() == 2 && path.get(1).equals(LostNodesRoute.PATH)) {
            return declareLost(request, visitor);
        }
        if (path.size() == 2 && path.get(1).equals("findings")) {
            return get(request, this::findings);
        }
        if (path.size() >= 2 && PoolRoutes.ROOTS.contains(path.get(1))) {
            return pools.answer(request, visitor);
        }
        if (path.size() < 2 || path.size() > 4 || !path.get(1).equals(ROOT)) {
            throw notFound(request);
        }
        if (path.size() == 2) {
            return get(request, this::deployments);
        }
        DeploymentId deployment = deployment(path.get(2));
        if (path.size() == 3) {
            return ChangeRoutes.isChange(request)
                    ? change(request, visitor, deployment)
                    : get(request, () -> deployment(deployment));
        }
        if (CallRoutes.PATHS.contains(path.get(3))) {
            require(request, HttpMethods.POST);
            requireOperator(request, visitor, deployment, path.get(3));
            return calls.answer(request, visitor, deployment, path.get(3));
        }
        return switch (path.get(3)) {
            case "requests" -> get(request, () -> requests(deployment));
            case "wanted" -> get(request, () -> wanted(deployment));
            default -> order(request, visitor, deployment, path.get(3));
        };
    }

    /** What only a node can find out for {@code swell doctor}. */
    private CompletionStage<HttpResponse> findings() {
        return MissingMembers.get(system)
                .finding()
                .thenCombine(
                        PortExposure.get(system).finding(),
                        (missing, open) -> Stream.concat(missing.stream(), open.stream()))
                .thenCombine(
                        new EntitySurvey(system, controller::pools).findings(),
                        (own, entities) -> JsonResponses.ok(new FindingsView(
                                Stream.concat(own, entities.findings().stream()).toList(), entities.notes())));
    }

    private CompletionStage<HttpResponse> deployments() {
        return orLast(
                controller
                        .status(0)
                        .thenCombine(
                                DifferingNodes.find(system),
                                (status, differing) -> JsonResponses.ok(view(
                                        status.deployments(), differing, status.nodes(), status.unknownDeployments()))),
                () -> controller
                        .last()
                        .all()
                        .map(known -> JsonResponses.old(
                                view(known.value(), List.of(), Optional.empty(), List.of()), known.age(), absence())));
    }

    private DeploymentsView view(
            List<DeploymentStatus> deployments,
            List<String> differingNodes,
            Optional<NodesStatus> nodes,
            List<String> unknown) {
        return new DeploymentsView(
                deployments.stream().map(DeploymentView::of).toList(),
                differingNodes,
                nodes.orElse(null),
                IndispensableNodes.ofPair(system),
                unknown,
                IndispensableNodes.onlyController(system).orElse(null));
    }

    CompletionStage<HttpResponse> deployment(DeploymentId deployment) {
        return orLast(
                controller
                        .deployment(deployment)
                        .thenApply(found -> found.map(DeploymentView::of)
                                .map(JsonResponses::ok)
                                .orElseThrow(() -> Refusal.notDeployed(deployment))),
                () -> controller
                        .last()
                        .of(deployment)
                        .map(known -> JsonResponses.old(DeploymentView.of(known.value()), known.age(), absence())));
    }

    /** Never an earlier answer: an HPA removes pods by an old number, but not while the number is missing. */
    private CompletionStage<HttpResponse> wanted(DeploymentId deployment) {
        return controller.deployment(deployment).thenApply(found -> {
            DeploymentStatus status = found.orElseThrow(() -> Refusal.notDeployed(deployment));
            ServerStatus server = status.server()
                    .orElseThrow(() -> Refusal.badRequest("deployment", "must have server = true", deployment.name()));
            if (status.health() == Availability.UNKNOWN || server.nodes() == 0) {
                throw new Refusal(
                        StatusCodes.SERVICE_UNAVAILABLE,
                        "the nodes of " + deployment + " have not reported yet; try again");
            }
            return JsonResponses.ok(new WantedView(server.wanted()));
        });
    }

    /** Asks all nodes for their remembered requests, and the controller only whether the deployment exists. */
    private CompletionStage<HttpResponse> requests(DeploymentId deployment) {
        return RequestBookActor.askAll(system, deployment).thenCompose(byNode -> {
            RequestsView view = RequestsView.of(deployment.name(), byNode);
            if (!view.slowest().isEmpty() || !view.failed().isEmpty()) {
                return CompletableFuture.completedFuture(JsonResponses.ok(view));
            }
            return orLast(
                    controller
                            .deployment(deployment)
                            .thenApply(found -> found.map(status -> JsonResponses.ok(view))
                                    .orElseThrow(() -> Refusal.notDeployed(deployment))),
                    () -> Optional.of(JsonResponses.ok(view)));
        });
    }

    /**
     * Replaces a timeout by the latest known answer, if there is one. While the controller is silent, requests wait for
     * it one second at most.
     */
    private CompletionStage<HttpResponse> orLast(
            CompletionStage<HttpResponse> answer, Supplier<Optional<HttpResponse>> last) {
        CompletableFuture<HttpResponse> latest = answer.toCompletableFuture();
        if (controller.last().isSilent() && last.get().isPresent()) {
            latest = latest.orTimeout(1, TimeUnit.SECONDS);
        }
        return latest.exceptionallyCompose(
                failure -> (Inquiry.isTimeout(failure) ? last.get() : Optional.<HttpResponse>empty())
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(() -> CompletableFuture.failedFuture(failure)));
    }

    private CompletionStage<HttpResponse> get(HttpRequest request, Supplier<CompletionStage<HttpResponse>> question) {
        require(request, HttpMethods.GET);
        QueryString.fields(request, Set.of());
        request.discardEntityBytes(system);
        return inTime(question.get(), "try again");
    }

    private CompletionStage<HttpResponse> order(
            HttpRequest request, Visitor visitor, DeploymentId deployment, String order) {
        @Nullable Set<String> fields = FIELDS_OF_ORDERS.get(order);
        if (fields == null) {
            throw notFound(request);
        }
        require(request, HttpMethods.POST);
        requireOperator(request, visitor, deployment, order);
        ObjectNode parameters = QueryString.fields(request, fields);
        return RequestBody.read(request, system).thenCompose(text -> {
            OrderBody body = OrderBody.read(text, parameters, fields);
            return inTime(
                            carryOut(deployment, order, body),
                            "the command may have been carried out, and can be repeated")
                    .thenApply(ManagementRoutes::outcome)
                    .whenComplete((response, failure) -> AuditLog.ordered(
                            request, visitor, deployment, inWords(order, body), body.reason(), status(failure)));
        });
    }

    private void requireOperator(HttpRequest request, Visitor visitor, Object deployment, String what) {
        access.requireOperator(request, visitor, "deployment=" + deployment, what);
    }

    private CompletionStage<HttpResponse> change(HttpRequest request, Visitor visitor, DeploymentId deployment) {
        return change(
                request,
                visitor,
                deployment,
                ChangeRoutes.inWords(request),
                change -> changes.answer(request, deployment, change));
    }

    private CompletionStage<HttpResponse> declareLost(HttpRequest request, Visitor visitor) {
        require(request, HttpMethods.POST);
        requireOperator(request, visitor, "all", "lost");
        return LostNodesRoute.read(request, system)
                .thenCompose(lost -> lost.answer(system)
                        .whenComplete((response, failure) -> AuditLog.ordered(
                                request, visitor, "all", lost.inWords(), lost.reason(), status(failure))));
    }

    private CompletionStage<HttpResponse> reportEvery(HttpRequest request, Visitor visitor) {
        require(request, HttpMethods.PUT);
        return change(request, visitor, "all", "report interval", change -> changes.reportEvery(request, change));
    }

    private CompletionStage<HttpResponse> change(
            HttpRequest request,
            Visitor visitor,
            Object deployment,
            String what,
            Function<ChangeRoutes.Change, CompletionStage<HttpResponse>> carryOut) {
        requireOperator(request, visitor, deployment, what);
        ChangeRoutes.Change change = ChangeRoutes.read(request);
        CompletionStage<HttpResponse> answer =
                inTime(carryOut.apply(change), "the change may have been carried out, and can be repeated");
        return change.dryRun()
                ? answer
                : answer.whenComplete((response, failure) ->
                        AuditLog.ordered(request, visitor, deployment, what, change.reason(), status(failure)));
    }

    private CompletionStage<OrderAnswer> carryOut(DeploymentId deployment, String order, OrderBody body) {
        return switch (order) {
            case "scale" -> controller.scale(deployment, body.replicas(), body.duration());
            case "pause" -> controller.pause(deployment, body.duration());
            default -> controller.resume(deployment);
        };
    }

    private static String inWords(String order, OrderBody body) {
        return order
                + (order.equals("scale") ? " to " + body.replicas() : "")
                + body.duration().map(time -> " for " + DurationText.of(time)).orElse("");
    }

    /** The status of the response to a request that ended this way. */
    static StatusCode status(@Nullable Throwable failure) {
        if (failure == null) {
            return StatusCodes.OK;
        }
        Throwable cause = unwrapped(failure);
        if (cause instanceof Refusal refusal) {
            return refusal.status();
        }
        return cause instanceof BadInput || cause instanceof InvalidConfiguration
                ? StatusCodes.BAD_REQUEST
                : StatusCodes.INTERNAL_SERVER_ERROR;
    }

    /** Turns a timeout of the controller into a 503 with advice. */
    private <T> CompletionStage<T> inTime(CompletionStage<T> answer, String advice) {
        return answer.exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                Inquiry.isTimeout(failure)
                        ? new Refusal(
                                StatusCodes.SERVICE_UNAVAILABLE,
                                "no controller answered within " + timeout + "; " + advice
                                        + absence()
                                                .map(words -> " (" + words + ")")
                                                .orElse(""))
                        : failure));
    }

    private Optional<String> absence() {
        return ControllerAbsence.get(system).inWords();
    }

    private static HttpResponse outcome(OrderAnswer answer) {
        return switch (answer.outcome()) {
            case ACCEPTED ->
                JsonResponses.done(new OrderView(answer.deployment().name(), answer.target()), answer.warning());
            case NOT_DEPLOYED -> throw Refusal.notDeployed(answer.deployment());
            case REFUSED -> throw new Refusal(StatusCodes.BAD_REQUEST, answer.objection());
            case NOT_YET -> throw new Refusal(StatusCodes.SERVICE_UNAVAILABLE, answer.objection());
        };
    }

    private HttpResponse failed(HttpRequest request, Throwable failure) {
        if (failure instanceof Refusal refusal) {
            boolean needsToken = refusal.status().equals(StatusCodes.UNAUTHORIZED);
            if (needsToken && LoginPage.isFor(request)) {
                return login.form(refusal.status(), "");
            }
            if (refusal.status().equals(StatusCodes.NOT_FOUND)
                    && LoginPage.isFor(request)
                    && OPTIONAL_PATHS.containsKey(request.getUri().path())) {
                return HttpResponse.create()
                        .withStatus(refusal.status())
                        .withEntity("Swell: " + refusal.sentence() + "\n");
            }
            HttpResponse response = JsonResponses.error(refusal.status(), refusal.sentence());
            if (refusal.status().equals(StatusCodes.SERVICE_UNAVAILABLE)) {
                return response.addHeader(RawHeader.create("Retry-After", "1"));
            }
            if (needsToken) {
                return response.addHeader(RawHeader.create("WWW-Authenticate", "Bearer"));
            }
            return refusal.allowed()
                    .map(method -> response.addHeader(Allow.create(method)))
                    .orElse(response);
        }
        if (status(failure).equals(StatusCodes.BAD_REQUEST)) {
            return JsonResponses.error(StatusCodes.BAD_REQUEST, String.valueOf(failure.getMessage()));
        }
        LOG.error(
                "management failed to answer method={} path={}",
                request.method().value(),
                LogText.quoted(request.getUri().path()),
                LoggedFailure.of(failure));
        return JsonResponses.error(StatusCodes.INTERNAL_SERVER_ERROR, "the node failed to answer; its log says more");
    }

    private static DeploymentId deployment(String name) {
        if (!DeploymentId.isLegal(name)) {
            throw Refusal.badRequest("deployment", DeploymentId.RULE, name);
        }
        return new DeploymentId(name);
    }

    static void require(HttpRequest request, HttpMethod method) {
        if (!request.method().equals(method)) {
            throw Refusal.onlyAllows(method, request.method());
        }
    }

    private static Refusal notFound(HttpRequest request) {
        String artifact = OPTIONAL_PATHS.get(request.getUri().path());
        if (artifact != null) {
            return new Refusal(
                    StatusCodes.NOT_FOUND,
                    "this page needs one more dependency; add it to your pom.xml and restart:\n"
                            + "<dependency><groupId>io.swell</groupId><artifactId>" + artifact
                            + "</artifactId><version>" + version() + "</version></dependency>");
        }
        return new Refusal(
                StatusCodes.NOT_FOUND,
                BadInput.describe(
                        "path",
                        "must be /deployments, /deployments/NAME or /deployments/NAME/ with requests, wanted, call, example, scale, pause or resume",
                        request.getUri().path()));
    }

    /** From Maven's file and not from the manifest, which is the application's in a merged jar. */
    private static String version() {
        Properties artifact = new Properties();
        try (InputStream in =
                ManagementRoutes.class.getResourceAsStream("/META-INF/maven/io.swell/swell/pom.properties")) {
            if (in != null) {
                artifact.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return artifact.getProperty("version", "YOUR-VERSION-OF-SWELL");
    }

    private static Throwable unwrapped(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}

package io.swell.node.management;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.Http;
import akka.http.javadsl.ServerBinding;
import akka.http.javadsl.settings.ServerSettings;
import akka.stream.javadsl.Flow;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.swell.node.management.access.LocalToken;
import io.swell.node.management.access.LocalTokenFiles;
import io.swell.node.management.access.TokenFile;
import io.swell.service.outside.OutsideCalls;
import io.swell.shared.config.ManagementSettings;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.ControllerCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server of a node for operators: live page, commands, metrics and probes. It limits connections, the size of requests, and
 * the time until the first request of a connection. It answers until the node has left the cluster; running requests then have two
 * more seconds. See docs/development/adr/0070-management-at-any-node-on-loopback.md.
 */
public final class ManagementEndpoint {

    static final Logger LOG = LoggerFactory.getLogger(ManagementEndpoint.class);

    /** More than may be idle, so that a new connection is accepted while the oldest idle one is being closed. */
    private static final int MOST_CONNECTIONS = 128;

    /** The page requests the history of up to 80 deployments at once, with names of up to 63 characters. */
    private static final String LONGEST_URI = "8k";

    private static final int OWN_PROBE_MILLIS = 10_000;
    private static final Duration CLOSING_LIMIT = Duration.ofSeconds(2);
    private static final Duration TOUCH_INTERVAL = Duration.ofHours(1);

    private final CompletionStage<URI> url;
    private final ManagementRoutes routes;

    private ManagementEndpoint(CompletionStage<URI> url, ManagementRoutes routes) {
        this.routes = routes;
        this.url = url;
    }

    /**
     * Checks whether the token file can be used, before anything starts.
     *
     * @throws io.swell.shared.config.InvalidConfiguration if not
     */
    public static void check(ManagementSettings settings) {
        if (settings.enabled()) {
            requireOwnParts();
        }
        if (settings.enabled()) {
            settings.tokenFile().ifPresent(TokenFile::open);
        }
    }

    /**
     * Begins to listen. If the port is taken, the process runs without an endpoint.
     *
     * @throws io.swell.shared.config.InvalidConfiguration if the token file cannot be used
     */
    public static ManagementEndpoint start(
            ActorSystem<?> system,
            SwellSettings process,
            ActorRef<ControllerCommand> controller,
            Function<DeploymentId, OutsideCalls> clients) {
        ManagementSettings settings = process.management();
        ControllerClient client = new ControllerClient(system, controller, settings.controllerTimeout());
        List<ManagementPart.Answers> parts = parts().stream()
                .map(part -> part.start(system, process, client))
                .toList();
        Optional<LocalToken> local = settings.tokenFile().isEmpty() && !settings.isKnownToBeOpen()
                ? Optional.of(new LocalToken(LocalTokenFiles.ofUser()))
                : Optional.empty();
        AccessGuard access = new AccessGuard(settings.tokenFile().map(TokenFile::open), local);
        ManagementRoutes routes = new ManagementRoutes(
                system, settings, access, client, new CallRoutes(system, process, client, clients), parts);
        IdleConnections connections = new IdleConnections(routes::answer);
        String host = settings.host().replaceAll("[\\[\\]]", "");
        CompletionStage<URI> url = Http.get(system)
                .newServerAt(host, settings.port())
                .withSettings(serverSettings(system, settings))
                .withMaterializer(ManagementStreams.of(system))
                .bindFlow(Flow.fromMaterializer(
                        (materializer, attributes) -> connections.open(IdleConnections.FIRST_REQUEST_TIMEOUT)))
                .thenApplyAsync(
                        binding -> {
                            local.ifPresent(token -> publish(token, binding, system));
                            closeLast(system, binding, local);
                            return settings.withPort(binding.localAddress().getPort())
                                    .url();
                        },
                        system.dispatchers().lookup(DispatcherSelector.blocking()));
        url.whenComplete((listening, failure) -> log(settings, listening, failure));
        return new ManagementEndpoint(url, routes);
    }

    private static void publish(LocalToken token, ServerBinding binding, ActorSystem<?> system) {
        token.publish(binding.localAddress());
        system.scheduler()
                .scheduleWithFixedDelay(
                        TOUCH_INTERVAL,
                        TOUCH_INTERVAL,
                        token::touch,
                        system.dispatchers().lookup(DispatcherSelector.blocking()));
    }

    /**
     * Not earlier, as Akka HTTP would by itself: a node that leaves drains its replicas for minutes, and may run the
     * controller meanwhile, whose metrics no other node has.
     */
    private static void closeLast(ActorSystem<?> system, ServerBinding binding, Optional<LocalToken> local) {
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "swell-management-endpoint", () -> {
                    local.ifPresent(LocalToken::close);
                    return binding.terminate(CLOSING_LIMIT).thenApply(terminated -> Done.getInstance());
                });
    }

    /** The address of the endpoint; fails if the port was taken. */
    public CompletionStage<URI> url() {
        return url;
    }

    /** Answers a probe over HTTP, which needs no token, and writes a deployment's status. That loads the classes of both. */
    public CompletionStage<?> answerItself(DeploymentId deployment, ActorSystem<?> system) {
        return url.thenAcceptAsync(
                        ManagementEndpoint::probe, system.dispatchers().lookup(DispatcherSelector.blocking()))
                .thenCompose(probed -> routes.deployment(deployment));
    }

    private static void probe(URI own) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(own.getHost(), own.getPort()), OWN_PROBE_MILLIS);
            socket.setSoTimeout(OWN_PROBE_MILLIS);
            socket.getOutputStream()
                    .write("GET /alive HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Request timeout: longer than the controller may take, so that its silence can still be answered with 503. */
    private static ServerSettings serverSettings(ActorSystem<?> system, ManagementSettings settings) {
        long seconds = 2 * IdleConnections.FIRST_REQUEST_TIMEOUT.toSeconds()
                + settings.controllerTimeout().toSeconds();
        return ServerSettings.create(ConfigFactory.parseMap(Map.of(
                        "akka.http.server.max-connections",
                        MOST_CONNECTIONS,
                        "akka.http.server.request-timeout",
                        seconds + "s",
                        "akka.http.server.idle-timeout",
                        seconds + 5 + "s",
                        "akka.http.server.server-header",
                        "",
                        // HAProxy checks health with HTTP/1.0 and no Host. Browsers always send one.
                        "akka.http.server.default-host-header",
                        "localhost",
                        "akka.http.server.remote-address-attribute",
                        "on",
                        "akka.http.server.parsing.error-handler",
                        MalformedRequests.class.getName(),
                        "akka.http.server.parsing.illegal-header-warnings",
                        false,
                        "akka.http.server.parsing.max-uri-length",
                        LONGEST_URI,
                        "akka.http.server.parsing.max-content-length",
                        RequestBody.MOST_BYTES))
                // A flow serves only HTTP/1.1, and Pekko 2 would warn of that.
                .withValue("akka.http.server.enable-http2", ConfigValueFactory.fromAnyRef(false))
                .withFallback(system.settings().config()));
    }

    private static void log(ManagementSettings settings, URI url, Throwable failure) {
        if (failure != null) {
            LOG.warn(
                    "swell.management.port must be free at {}, was: {}; this node runs without an endpoint cause=\"{}\"",
                    settings.host(),
                    settings.port(),
                    root(failure).getMessage());
        } else if (ManagementSettings.isLoopback(settings.host())
                || settings.tokenFile().isPresent()) {
            LOG.info("management listens url={}", url);
        } else {
            LOG.warn(
                    "management is open to other machines without a token (swell.management.token-file); set that key unless a proxy protects the port url={}",
                    url);
        }
    }

    private static Throwable root(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    private static List<ManagementPart> parts() {
        return ServiceLoader.load(ManagementPart.class, ManagementEndpoint.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /** Three of Swell's jars register a part in a file of the same name. A merged jar could silently lose its health checks. */
    private static void requireOwnParts() {
        List<String> found =
                parts().stream().map(part -> part.getClass().getName()).toList();
        for (String own : List.of(
                "io.swell.node.health.HealthPart",
                "io.swell.node.page.PagePart",
                "io.swell.node.prometheus.MetricsPart")) {
            if (!found.contains(own)
                    && ManagementEndpoint.class.getResource("/" + own.replace('.', '/') + ".class") != null) {
                throw new BadInput(
                        List.of(
                                "META-INF/services lacks " + own + ": a merged jar must append those files. Add a"
                                        + " ServicesResourceTransformer to Maven's shade plugin, or mergeServiceFiles() to Gradle's shadowJar; see docs/reference/builds.md#build-one-jar"));
            }
        }
    }
}

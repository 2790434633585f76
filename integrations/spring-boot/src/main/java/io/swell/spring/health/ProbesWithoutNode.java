package io.swell.spring.health;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import io.swell.node.NodeMain;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * Answers {@code /alive} and {@code /ready} while Swell is switched off, at the management port that the platform's configuration names.
 * The chart probes that port, and would otherwise restart the pod for ever.
 */
public final class ProbesWithoutNode implements ApplicationListener<ApplicationContextEvent>, DisposableBean {

    private static final Logger LOG = LoggerFactory.getLogger(ProbesWithoutNode.class);

    /** Kubernetes still sends requests to a pod that it has just told to end, and the chart has no {@code preStop} sleep. */
    private static final Duration ROUTES_CHANGE = Duration.ofSeconds(5);

    private final ApplicationContext context;
    private final ApplicationHealth health;
    private volatile @Nullable HttpServer server;
    private volatile boolean isClosing;

    public ProbesWithoutNode(ApplicationContext context, ApplicationHealth health) {
        this.context = context;
        this.health = health;
    }

    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        if (!context.equals(event.getApplicationContext())) {
            return;
        }
        if (event instanceof ContextRefreshedEvent) {
            File file = new File(context.getEnvironment().getRequiredProperty(NodeMain.PLATFORM_CONFIG));
            Config management = ConfigFactory.parseFile(file)
                    .withFallback(ConfigFactory.defaultReferenceUnresolved())
                    .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true))
                    .getConfig("swell.management");
            if (management.getBoolean("enabled")) {
                listen(new InetSocketAddress(management.getString("host"), management.getInt("port")));
            }
        } else if (event instanceof ContextClosedEvent) {
            isClosing = true;
            if (server != null && context.getEnvironment().getProperty("SERVE_CALLERS", Boolean.class, false)) {
                awaitRoutes();
            }
        }
    }

    private void listen(InetSocketAddress address) {
        SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("swell-probes-");
        threads.setDaemon(true);
        try {
            HttpServer created = HttpServer.create(address, 0);
            created.createContext("/", this::answer);
            created.setExecutor(threads);
            // Its own thread is a daemon only if a daemon starts it.
            CompletableFuture.runAsync(created::start, threads).join();
            server = created;
            LOG.info("Swell is switched off, and only answers /alive and /ready. address={}", address);
        } catch (IOException e) {
            // as for a command that is run inside a pod
            LOG.warn(
                    "Swell is switched off, and cannot answer /alive and /ready: {}. address={}",
                    e.getMessage(),
                    address);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            Optional<String> whyNot = Optional.of("Swell is switched off by swell.enabled=false");
            if ("/alive".equals(path)) {
                whyNot = health.whyNotAlive().join();
            } else if ("/ready".equals(path)) {
                whyNot = isClosing
                        ? Optional.of("the application is closing")
                        : health.whyNotReady().join();
            }
            byte[] body = (whyNot.orElse("the application works without Swell") + "\n").getBytes(UTF_8);
            boolean hasBody = !exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(whyNot.isEmpty() ? 200 : 503, hasBody ? body.length : -1);
            if (hasBody) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private static void awaitRoutes() {
        try {
            Thread.sleep(ROUTES_CHANGE.toMillis());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void destroy() {
        HttpServer running = server;
        if (running != null) {
            running.stop(0);
        }
    }
}

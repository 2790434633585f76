package io.swell.spring.servers;

import io.swell.server.ServerLoad;
import io.swell.server.ServerRequest;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterConfig;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.method.HandlerMethod;

/** Counts the requests of a servlet container. It wraps neither request nor response. */
final class ServletRequests implements Filter, Adapter {

    private static final Logger LOG = LoggerFactory.getLogger(ServletRequests.class);
    private static final String ROUTE = "org.springframework.web.servlet.HandlerMapping.bestMatchingPattern";
    private static final String HANDLER = "org.springframework.web.servlet.HandlerMapping.bestMatchingHandler";

    private final ApplicationServers servers;
    private final Environment environment;
    private final HttpRules rules;

    /** Requests that may yet turn out to be streams: Spring sets their content type with the first event. */
    private final Set<Exchange> undecided = ConcurrentHashMap.newKeySet();

    /** Stands for all WebSockets, since a filter does not see them close. */
    private final AtomicReference<@Nullable ServerRequest> newestUpgrade = new AtomicReference<>();

    private @Nullable ServerRequest earlierUpgrade;
    private volatile @Nullable TomcatConnectors tomcat;
    private volatile int configuredThreads = Integer.MAX_VALUE;

    ServletRequests(ApplicationServers servers, Environment environment) {
        this.servers = servers;
        this.environment = environment;
        String prefix = environment.getProperty("server.servlet.context-path", "")
                + environment.getProperty("spring.mvc.servlet.path", "");
        this.rules = new HttpRules(servers.settings(), prefix, environment);
    }

    @Override
    public void init(FilterConfig config) {
        configuredThreads = readThreads(config.getServletContext().getServerInfo());
        Object resources = config.getServletContext().getAttribute("org.apache.catalina.resources");
        if (resources != null) {
            tomcat = new TomcatConnectors(resources, servers.settings().maxConnectionAge());
        } else if (servers.settings().web().isPresent()) {
            LOG.info(
                    "The web server is no Tomcat, so Swell sees neither its queue nor how many of its threads are busy.");
        }
    }

    private ServerLoad load() {
        return servers.web().orElseThrow().get();
    }

    @Override
    public void doFilter(ServletRequest given, ServletResponse answer, FilterChain chain)
            throws IOException, ServletException {
        if (!(given instanceof HttpServletRequest request && answer instanceof HttpServletResponse response)
                || !counts(request)) {
            chain.doFilter(given, answer);
            return;
        }
        Exchange exchange = new Exchange(request, response);
        TomcatConnectors connectors = tomcat;
        if (connectors != null) {
            connectors.closeIfDue(request, load().isDraining());
        }
        if (!exchange.counted.turn().toCompletableFuture().getNow(false)
                && !exchange.counted.awaitTurn(threadsOf(request))) {
            response.setHeader("Retry-After", "1");
            response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
            return;
        }
        String thrown = null;
        try {
            exchange.begin();
            chain.doFilter(request, response);
        } catch (IOException | ServletException | RuntimeException | Error e) {
            boolean hasClientLeft = e instanceof IOException && response.isCommitted();
            thrown = hasClientLeft
                    ? null
                    : (e.getCause() == null ? e : e.getCause()).getClass().getSimpleName();
            throw e;
        } finally {
            exchange.returned(thrown);
        }
    }

    private int threadsOf(ServletRequest request) {
        TomcatConnectors connectors = tomcat;
        return connectors == null
                ? configuredThreads
                : connectors.threadsOf(request).orElse(configuredThreads);
    }

    /** By Spring Boot's properties and their defaults. Jetty also takes acceptors, selectors and a reserve from its pool. */
    private int readThreads(String serverInfo) {
        if (environment.getProperty("spring.threads.virtual.enabled", Boolean.class, false)
                && serverInfo.contains("Tomcat")) {
            return Integer.MAX_VALUE;
        }
        if (serverInfo.contains("Undertow")) {
            int io = environment.getProperty(
                    "server.undertow.threads.io",
                    Integer.class,
                    Math.max(2, Runtime.getRuntime().availableProcessors()));
            return environment.getProperty("server.undertow.threads.worker", Integer.class, 8 * io);
        }
        return serverInfo.startsWith("jetty")
                ? environment.getProperty("server.jetty.threads.max", Integer.class, 200) / 2
                : environment.getProperty("server.tomcat.threads.max", Integer.class, 200);
    }

    /** Calls of gRPC over servlets have their own interceptor. */
    private boolean counts(HttpServletRequest request) {
        String type = request.getContentType();
        return !rules.isProbe(request.getRequestURI(), request.getHeader("User-Agent"))
                && !(type != null
                        && type.startsWith("application/grpc")
                        && servers.settings().grpc().isPresent());
    }

    private final class Exchange implements AsyncListener {
        private final HttpServletRequest request;
        private final HttpServletResponse response;
        private final String method;
        private final ServerRequest counted;
        private volatile @Nullable Object route;
        private volatile boolean isWatched;

        Exchange(HttpServletRequest request, HttpServletResponse response) {
            this.request = request;
            this.response = response;
            this.method = request.getMethod();
            TomcatConnectors connectors = tomcat;
            Supplier<String> name = () -> HttpRules.name(method, route);
            this.counted = connectors == null ? load().begin(name, null) : connectors.begin(load(), name, request);
            if (rules.isLongPoll(request.getRequestURI())) {
                counted.waitsOnPurpose();
            }
        }

        void begin() {
            counted.enter();
            if (HttpRules.EVENTS.equals(request.getHeader("Accept"))) {
                watch(); // it may write events on this thread, and never return
            }
        }

        private void watch() {
            isWatched = true;
            undecided.add(this);
        }

        void returned(@Nullable String thrown) {
            route = request.getAttribute(ROUTE);
            if (thrown == null && request.isAsyncStarted()) {
                counted.leave();
                if (request.getAttribute(HANDLER) instanceof HandlerMethod handler
                        && DeferredResult.class.isAssignableFrom(
                                handler.getMethod().getReturnType())) {
                    counted.waitsOnPurpose();
                }
                request.getAsyncContext().addListener(this);
                if (HttpRules.isStream(response.getContentType())
                        || HttpRules.EVENTS.equals(request.getHeader("Accept"))) {
                    counted.streams();
                } else {
                    watch();
                }
            } else if (response.getStatus() == HttpServletResponse.SC_SWITCHING_PROTOCOLS) {
                counted.streams();
                endUpgrade(newestUpgrade.getAndSet(counted));
            } else {
                end(thrown == null ? HttpRules.failure(response.getStatus()) : thrown);
            }
        }

        /** Under the lock, so that the container has not recycled the response. */
        synchronized void decide() {
            if (isWatched && HttpRules.isStream(response.getContentType())) {
                undecided.remove(this);
                counted.streams();
            }
        }

        private void end(@Nullable String failure) {
            if (isWatched) {
                synchronized (this) {
                    isWatched = false;
                }
                undecided.remove(this);
            }
            TomcatConnectors connectors = tomcat;
            if (HttpRules.isUpload(request.getContentLengthLong(), request.getContentType())
                    || HttpRules.isExport(response::getHeader)
                    || (connectors != null && connectors.hasMovedMuch(request))) {
                counted.pacedByCaller();
            }
            counted.ended(failure);
        }

        @Override
        public void onComplete(AsyncEvent event) {
            end(HttpRules.failure(response.getStatus()));
        }

        @Override
        public void onStartAsync(AsyncEvent event) {
            event.getAsyncContext().addListener(this);
        }

        @Override
        public void onTimeout(AsyncEvent event) {} // the completion follows, with the status

        @Override
        public void onError(AsyncEvent event) {
            if (event.getThrowable() instanceof IOException) {
                end(null); // the client has left
            }
        }
    }

    private static void endUpgrade(@Nullable ServerRequest upgrade) {
        if (upgrade != null) {
            upgrade.ended(null);
        }
    }

    @Override
    public void everySecond() {
        undecided.forEach(Exchange::decide);
        TomcatConnectors connectors = tomcat;
        if (connectors != null) {
            connectors.update(load(), configuredThreads);
            // Tomcat counts a WebSocket only after the filter has returned, so the last second's is checked.
            if (connectors.hasNoWebSocket() && newestUpgrade.compareAndSet(earlierUpgrade, null)) {
                endUpgrade(earlierUpgrade);
            }
            earlierUpgrade = newestUpgrade.get();
        }
    }

    @Override
    public void listening(SharedPorts ports) {
        ports.shareWeb(servers, environment);
    }
}

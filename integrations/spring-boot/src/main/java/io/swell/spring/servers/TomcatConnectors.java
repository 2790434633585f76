package io.swell.spring.servers;

import io.swell.server.NamedPool;
import io.swell.server.ServerLoad;
import io.swell.server.ServerLoad.Usage;
import io.swell.server.ServerRequest;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.catalina.Container;
import org.apache.catalina.Service;
import org.apache.catalina.WebResourceRoot;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.connector.Request;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.apache.tomcat.util.threads.ThreadPoolExecutor;
import org.apache.tomcat.util.threads.VirtualThreadExecutor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads Tomcat's threads, and has it close old connections. */
final class TomcatConnectors {

    private static final Logger LOG = LoggerFactory.getLogger(TomcatConnectors.class);

    /** The client's port in this thread's previous request. */
    private static final ThreadLocal<int[]> PREVIOUS_PORT = ThreadLocal.withInitial(() -> new int[] {-1});

    private final WebResourceRoot resources;
    private final Optional<Duration> maxConnectionAge;
    private final @Nullable TomcatKeepAlive keepAlive = findKeepAlive();

    /** By port. */
    private volatile Map<Integer, Executor> executors = Map.of();

    private volatile @Nullable Executor onlyExecutor;
    private volatile boolean closesByAge;

    /** @param resources leads to the connectors in the same way with Spring Boot 3 and 4, whose own classes differ */
    TomcatConnectors(Object resources, Optional<Duration> maxConnectionAge) {
        this.resources = (WebResourceRoot) resources;
        this.maxConnectionAge = maxConnectionAge;
    }

    private static @Nullable TomcatKeepAlive findKeepAlive() {
        try {
            return new TomcatKeepAlive();
        } catch (IllegalStateException | LinkageError e) {
            LOG.warn(
                    "Swell leaves Tomcat's connections alone, so callers move to other nodes only when they reconnect: {}",
                    e.getMessage());
            return null;
        }
    }

    /** Makes this request the last of its connection, if that is old or the node is about to be removed. */
    void closeIfDue(HttpServletRequest request, boolean isDraining) {
        if (keepAlive != null
                && (isDraining || (closesByAge && keepAlive.isOlderThan(maxConnectionAge.orElseThrow(), request)))) {
            keepAlive.closeAfter(request);
        }
    }

    /** The size of the request's pool of threads; empty if that is of another kind. */
    OptionalInt threadsOf(ServletRequest request) {
        Executor executor = executors.get(request.getLocalPort());
        if (executor instanceof ThreadPoolExecutor pool) {
            return OptionalInt.of(pool.getMaximumPoolSize());
        }
        return executor instanceof java.util.concurrent.ThreadPoolExecutor pool
                ? OptionalInt.of(pool.getPoolSize())
                : OptionalInt.empty();
    }

    /** Counts a request, with its wait for a thread. */
    ServerRequest begin(ServerLoad load, Supplier<String> name, ServletRequest request) {
        Executor only = onlyExecutor;
        Executor executor = only != null ? only : executors.get(request.getLocalPort());
        if (executor != null && request.getProtocol().equals("HTTP/2.0")) {
            // Tomcat runs 20 streams of a connection at a time, and keeps the others in a queue of its own.
            Request own = keepAlive == null ? null : keepAlive.unwrap(request);
            long readNanos = own == null ? -1 : own.getCoyoteRequest().getStartTimeNanos();
            return readNanos == -1 ? load.begin(name, executor) : load.begin(name, executor, readNanos);
        }
        return load.begin(name, followsOnItsThread(request) ? null : executor);
    }

    /** Whether its request or its response had a large body. The headers of a chunked one do not tell. */
    boolean hasMovedMuch(ServletRequest request) {
        Request own = keepAlive == null ? null : keepAlive.unwrap(request);
        return own != null
                && (own.getCoyoteRequest().getBytesRead() >= HttpRules.LARGE_REQUEST_BYTES
                        || own.getResponse().getContentWritten() >= HttpRules.LARGE_RESPONSE_BYTES);
    }

    /** A thread takes its connection's next request directly if that has arrived. AJP may tell no port. */
    private static boolean followsOnItsThread(ServletRequest request) {
        int[] previous = PREVIOUS_PORT.get();
        int before = previous[0];
        previous[0] = request.getRemotePort();
        return before > 0 && before == previous[0];
    }

    private List<Connector> connectors() {
        Service service = Container.getService(resources.getContext());
        return service == null ? List.of() : List.of(service.findConnectors());
    }

    private Stream<AbstractHttp11Protocol<?>> protocols() {
        return connectors().stream()
                .map(Connector::getProtocolHandler)
                .flatMap(handler ->
                        handler instanceof AbstractHttp11Protocol<?> http ? Stream.of(http) : Stream.empty());
    }

    /**
     * To be called once a second.
     *
     * @param configuredThreads by Spring Boot's key, which does not reach an executor of another size
     */
    void update(ServerLoad load, int configuredThreads) {
        Map<Integer, Executor> found = new HashMap<>();
        for (Connector connector : connectors()) {
            Executor executor = connector.getProtocolHandler().getExecutor();
            if (executor instanceof VirtualThreadExecutor) {
                executor = load.counting(executor);
                connector.getProtocolHandler().setExecutor(executor);
            }
            if (executor != null) {
                found.put(connector.getLocalPort(), executor);
            }
            if (executor instanceof ThreadPoolExecutor pool && !executors.containsValue(pool)) {
                load.watchThreads(pool, () -> usageOf(pool), pool::getCompletedTaskCount);
                String key = pool.getMaximumPoolSize() == configuredThreads
                        ? "server.tomcat.threads.max"
                        : "maxThreads of Tomcat's executor";
                NamedPool.ofThreads(key, () -> usageOf(pool)).addTo(load);
            }
        }
        executors = found;
        onlyExecutor = found.size() == 1 ? found.values().iterator().next() : null;
        closesByAge = maxConnectionAge.isPresent()
                && protocols().anyMatch(protocol -> protocol.getMaxKeepAliveRequests() > 0);
    }

    private static Usage usageOf(ThreadPoolExecutor pool) {
        int size = pool.getMaximumPoolSize();
        int tasks = pool.getSubmittedCount();
        return new Usage(size, Math.min(size, tasks), Math.max(0, tasks - size));
    }

    /** Tomcat counts them together with asynchronous requests and connections of HTTP/2. */
    boolean hasNoWebSocket() {
        return protocols().allMatch(protocol -> protocol.getWaitingProcessorCount() == 0);
    }
}

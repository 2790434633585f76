package io.swell.spring.servers;

import io.swell.server.ServerLoad;
import io.swell.server.ServerLoad.Usage;
import jakarta.servlet.ServletRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.catalina.Container;
import org.apache.catalina.Service;
import org.apache.catalina.WebResourceRoot;
import org.apache.catalina.connector.Connector;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.apache.tomcat.util.net.AbstractEndpoint;
import org.apache.tomcat.util.threads.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;

/**
 * Reads Tomcat's threads, and has it close old connections. It uses Tomcat's own count of requests per connection for that: a header
 * {@code Connection: close} from a filter would turn chunking off, and a client could not tell a cut response from a whole one.
 */
final class TomcatConnectors {

    /** The client's port in this thread's previous request. */
    private static final ThreadLocal<int[]> PREVIOUS_PORT = ThreadLocal.withInitial(() -> new int[] {-1});

    private final WebResourceRoot resources;
    private final Optional<Duration> maxConnectionAge;

    /** By port. */
    private volatile Map<Integer, Executor> executors = Map.of();

    private volatile @Nullable Executor onlyExecutor;
    private long seconds;

    /** @param resources leads to the connectors in the same way with Spring Boot 3 and 4, whose own classes differ */
    TomcatConnectors(Object resources, Optional<Duration> maxConnectionAge) {
        this.resources = (WebResourceRoot) resources;
        this.maxConnectionAge = maxConnectionAge;
    }

    /** The executor in whose queue the request was. A thread takes its connection's next request directly if that has arrived. */
    @Nullable
    Executor executorOf(ServletRequest request) {
        int[] previous = PREVIOUS_PORT.get();
        int port = request.getRemotePort();
        if (previous[0] == port) {
            return null;
        }
        previous[0] = port;
        Executor only = onlyExecutor;
        return only != null ? only : executors.get(request.getLocalPort());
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

    /** To be called once a second. */
    void update(ServerLoad load) {
        Map<Integer, Executor> found = new HashMap<>();
        for (Connector connector : connectors()) {
            Executor executor = connector.getProtocolHandler().getExecutor();
            if (executor != null) {
                found.put(connector.getLocalPort(), executor);
            }
            if (executor instanceof ThreadPoolExecutor pool && !executors.containsValue(pool)) {
                load.watchThreads(pool, () -> usageOf(pool));
            }
        }
        executors = found;
        onlyExecutor = found.size() == 1 ? found.values().iterator().next() : null;
        seconds++;
        if (load.isDraining()) {
            protocols().forEach(protocol -> protocol.setMaxKeepAliveRequests(1));
        } else {
            maxConnectionAge.ifPresent(age -> protocols().forEach(protocol -> retire(protocol, age.toSeconds())));
        }
    }

    private static Usage usageOf(ThreadPoolExecutor pool) {
        int size = pool.getMaximumPoolSize();
        int tasks = pool.getSubmittedCount();
        return new Usage(size, Math.min(size, tasks), Math.max(0, tasks - size));
    }

    /** Makes the next request of some connections their last. Each has its own second, so that they do not all reconnect together. */
    private void retire(AbstractHttp11Protocol<?> protocol, long period) {
        if (new DirectFieldAccessor(protocol).getPropertyValue("endpoint") instanceof AbstractEndpoint<?, ?> endpoint) {
            endpoint.getConnections().stream()
                    .filter(connection -> (System.identityHashCode(connection) + seconds) % period == 0)
                    .forEach(connection -> connection.setKeepAliveLeft(1));
        }
    }

    /** Tomcat counts them together with asynchronous requests and connections of HTTP/2. */
    boolean hasNoWebSocket() {
        return protocols().allMatch(protocol -> protocol.getWaitingProcessorCount() == 0);
    }
}

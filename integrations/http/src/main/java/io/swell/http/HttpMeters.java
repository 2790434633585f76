package io.swell.http;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.swell.node.metrics.NodeMetrics;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * The metrics of the HTTP port itself, such as responses by status and open connections. Its calls are counted like those of any
 * handle.
 */
final class HttpMeters {

    /** Counted if the client has gone before its response, as in nginx. */
    static final int CLIENT_CLOSED = 499;

    private final NodeMetrics metrics;
    private final Map<Integer, LongAdder> responses = new ConcurrentHashMap<>();

    HttpMeters(NodeMetrics metrics, Connections connections, BodyMemory memory) {
        this.metrics = metrics;
        metrics.bind(registry -> {
            Gauge.builder("swell.http.connections", connections::count)
                    .description("Open connections of callers.")
                    .register(registry);
            Gauge.builder("swell.http.waiting.uploads", memory::waiting)
                    .description("Requests whose bodies wait for memory.")
                    .register(registry);
            Gauge.builder("swell.http.buffered", memory::used)
                    .baseUnit("bytes")
                    .description("Bodies of unanswered requests and of unread responses.")
                    .register(registry);
        });
    }

    void responded(int status) {
        responses.computeIfAbsent(status, this::register).increment();
    }

    private LongAdder register(int status) {
        LongAdder count = new LongAdder();
        metrics.bind(registry -> FunctionCounter.builder("swell.http.responses", count, LongAdder::sum)
                .tag("status", Integer.toString(status))
                .description("Responses to callers; 499 if the caller has gone first.")
                .register(registry));
        return count;
    }
}

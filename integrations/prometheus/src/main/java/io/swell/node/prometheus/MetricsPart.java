package io.swell.node.prometheus;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.swell.node.management.ControllerClient;
import io.swell.node.management.ManagementPart;
import io.swell.node.management.Refusal;
import io.swell.node.metrics.NodeMetrics;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.lasting.LastingNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** {@code GET /metrics}: what the node counts, in the format that the scraper asks for. */
public final class MetricsPart implements ManagementPart {

    /** Understood by all versions of Prometheus. */
    private static final String PLAIN = "text/plain; version=0.0.4; charset=utf-8";

    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0; charset=utf-8";

    @Override
    public Answers start(ActorSystem<?> system, SwellSettings settings, ControllerClient controller) {
        PrometheusMeterRegistry registry =
                LastingNode.get(system).keep(PrometheusMeterRegistry.class, () -> newRegistry(system));
        NodeMetrics metrics = NodeMetrics.get(system);
        return (request, path) -> {
            if (!path.equals(List.of("metrics"))) {
                return Optional.empty();
            }
            if (!request.method().equals(HttpMethods.GET)) {
                throw Refusal.onlyAllows(HttpMethods.GET, request.method());
            }
            request.discardEntityBytes(system);
            String format = format(request);
            return Optional.of(metrics.refresh()
                    .thenApplyAsync(
                            refreshed -> HttpResponse.create()
                                    .withEntity(HttpEntities.create(
                                            ContentTypes.parse(format),
                                            registry.scrape(format).getBytes(StandardCharsets.UTF_8))),
                            system.dispatchers().lookup(DispatcherSelector.blocking())));
        };
    }

    private static PrometheusMeterRegistry newRegistry(ActorSystem<?> system) {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        // These metrics break naming rules of Prometheus: nanoseconds, and a gauge that looks like a part of a
        // histogram.
        registry.config()
                .meterFilter(MeterFilter.denyNameStartsWith("process.cpu.time"))
                .meterFilter(MeterFilter.denyNameStartsWith("system.cpu.count"));
        NodeMetrics.get(system).add(registry);
        JvmGcMetrics collections = new JvmGcMetrics();
        collections.bindTo(registry);
        LastingNode.get(system).ended().thenRun(collections::close);
        new JvmMemoryMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        return registry;
    }

    private static String format(HttpRequest request) {
        return request.getHeader("Accept")
                .filter(accept -> accept.value().contains("application/openmetrics-text"))
                .map(accept -> OPEN_METRICS)
                .orElse(PLAIN);
    }
}

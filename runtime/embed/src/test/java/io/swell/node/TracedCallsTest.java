package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.TestProbe;
import com.fasterxml.jackson.databind.JsonNode;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import io.swell.node.management.ManagedNode;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.Tracing;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One node calls a deployment on another, whose replicas call a second deployment. */
class TracedCallsTest {

    private static final InMemorySpanExporter SPANS = InMemorySpanExporter.create();
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final String CONFIG = """
            swell.replica-host.resources.cpu = 4
            swell.deployments {
              front.handler = "io.swell.node.TracedCallsTest$Front"
              back.handler = "io.swell.node.TracedCallsTest$Back"
            }
            """;

    /** The traces that the present test began. Spans of an earlier test may end after it. */
    private static final Set<String> TRACES = ConcurrentHashMap.newKeySet();

    private static final String NO_SPAN = "none";

    /** A span processor of the program that fails for some spans. */
    private static final class Fragile implements SpanProcessor {

        private volatile String failing = NO_SPAN;

        @Override
        public void onStart(Context parent, ReadWriteSpan span) {
            if (!span.getParentSpanContext().isValid()) {
                TRACES.add(span.getSpanContext().getTraceId());
            }
            if (span.getName().startsWith(failing)) {
                throw new IllegalStateException("no room for " + span.getName());
            }
        }

        @Override
        public boolean isStartRequired() {
            return true;
        }

        @Override
        public void onEnd(ReadableSpan span) {}

        @Override
        public boolean isEndRequired() {
            return false;
        }
    }

    private static final Fragile FRAGILE = new Fragile();

    private static ManagedNode callers;
    private static ManagedNode workers;

    /** Answers with the id of its request. */
    public static final class Back implements RequestHandlerFactory {
        @Override
        public RequestHandler<String, String> create(ReplicaContext replica) {
            return (request, context) -> request.equals("fail")
                    ? CompletableFuture.failedFuture(new IllegalStateException("<script>"))
                    : CompletableFuture.completedFuture(context.requestId());
        }
    }

    /** Calls {@code back} at once, and again from another thread. */
    public static final class Front implements RequestHandlerFactory {
        @Override
        public RequestHandler<String, String> create(ReplicaContext replica) {
            DeploymentHandle<String, String> back =
                    Swell.get(replica.system()).handle("back", String.class, String.class);
            return (request, context) -> back.call(request)
                    .thenComposeAsync(first -> context.within(() -> back.call(request))
                            .thenApply(second -> context.requestId() + " " + first + " " + second));
        }
    }

    @BeforeAll
    static void start() {
        GlobalOpenTelemetry.set(OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .addSpanProcessor(SimpleSpanProcessor.create(SPANS))
                        .addSpanProcessor(FRAGILE)
                        .build())
                .build());
        workers = ManagedNode.start(CONFIG, "akka.cluster.roles = [controller, handle, replica]");
        callers = ManagedNode.start(
                CONFIG,
                "akka.cluster { roles = [handle], seed-nodes = [\""
                        + workers.system().address() + "\"] }");
    }

    @AfterAll
    static void stop() {
        callers.close();
        workers.close();
        GlobalOpenTelemetry.resetForTest();
        assertThat(Tracing.ofProcess().isOn()).as("whether Swell still traces").isFalse();
    }

    @BeforeEach
    void forget() {
        TRACES.clear();
    }

    @Test
    void nestedCallsHaveTheIdAndTheTraceOfTheirRequest() throws Exception {
        assertThat(call("front", "hello", "order-17")).isEqualTo("order-17 order-17 order-17");

        List<SpanData> spans = spans(9);
        SpanData call = named(spans, "call front").get(0);
        SpanData run = named(spans, "run front").get(0);
        assertThat(TRACES).containsOnly(call.getTraceId());
        assertThat(call.getParentSpanContext().isValid()).isFalse();
        assertThat(run.getParentSpanId()).isEqualTo(call.getSpanId());
        List<SpanData> calls = named(spans, "call back");
        assertThat(calls).hasSize(2).extracting(SpanData::getParentSpanId).containsOnly(run.getSpanId());
        assertThat(named(spans, "run back"))
                .extracting(SpanData::getParentSpanId)
                .containsExactlyInAnyOrderElementsOf(
                        calls.stream().map(SpanData::getSpanId).toList());
        assertThat(named(spans, "wait")).hasSize(3).allSatisfy(wait -> {
            assertThat(wait.getEndEpochNanos()).isGreaterThanOrEqualTo(wait.getStartEpochNanos());
        });
    }

    @Test
    void aJobStartsATraceThatItsCallsContinue() throws Exception {
        Tracing.Step job = Tracing.ofProcess()
                .job(new ReplicaId(new DeploymentId("images"), "a"), CallContext.random(), () -> "images/17");
        try (DeploymentHandle<String, String> back = callers.swell().handle("back", String.class, String.class)) {
            job.endsWith(job.within(() -> back.call("hello", LIMIT)), id -> null);

            List<SpanData> spans = spans(4);
            SpanData span = named(spans, "job images").get(0);
            assertThat(span.getKind()).isEqualTo(SpanKind.CONSUMER);
            assertThat(span.getAttributes().get(AttributeKey.stringKey("swell.job")))
                    .isEqualTo("images/17");
            assertThat(named(spans, "call back").get(0).getParentSpanId()).isEqualTo(span.getSpanId());
        }
    }

    @Test
    void aFailureHasItsRequestIdInTheErrorAndInTheRequestList() throws Exception {
        assertThatThrownBy(() -> call("back", "fail", "order-18"))
                .hasMessageEndingWith("failed with IllegalStateException: <script> [request order-18]");
        SpanData run = named(spans(3), "run back").get(0);
        assertThat(run.getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);

        JsonNode failed = workers.await(
                        "/deployments/back/requests",
                        it -> !it.body().path("failed").isEmpty())
                .body()
                .path("failed")
                .path(0);
        assertThat(failed.path("id").asText()).isEqualTo("order-18");
        assertThat(failed.path("traceId").asText()).isEqualTo(run.getTraceId());
        assertThat(failed.path("kind").asText()).isEqualTo("HANDLER_FAILED");
        assertThat(failed.path("error").asText()).endsWith("<script>");
        assertThat("akka://swell@" + failed.path("caller").asText())
                .isEqualTo(callers.system().address().toString());
    }

    @ParameterizedTest(name = "at {0}")
    @ValueSource(strings = {"call", "wait", "run"})
    void callsSucceedEvenIfTheTracerFails(String span) throws Exception {
        FRAGILE.failing = span;
        try (DeploymentHandle<String, String> front = callers.swell().handle("front", String.class, String.class)) {
            for (int i = 0; i < 3; i++) {
                assertThat(front.call("hello", LIMIT, "order-19")
                                .toCompletableFuture()
                                .get(30, TimeUnit.SECONDS))
                        .isEqualTo("order-19 order-19 order-19");
            }
        } finally {
            FRAGILE.failing = NO_SPAN;
        }
    }

    private static String call(String deployment, String request, String id) throws Exception {
        try (DeploymentHandle<String, String> handle = callers.swell().handle(deployment, String.class, String.class)) {
            return handle.call(request, LIMIT, id).toCompletableFuture().get(30, TimeUnit.SECONDS);
        }
    }

    /** Waits for this many spans; the last ends shortly after the caller has its answer. */
    private static List<SpanData> spans(int expected) {
        return TestProbe.create(callers.system()).awaitAssert(LIMIT, () -> {
            List<SpanData> spans = SPANS.getFinishedSpanItems().stream()
                    .filter(span -> TRACES.contains(span.getTraceId()))
                    .toList();
            assertThat(spans).hasSize(expected);
            return spans;
        });
    }

    private static List<SpanData> named(List<SpanData> spans, String name) {
        return spans.stream().filter(span -> span.getName().equals(name)).toList();
    }
}

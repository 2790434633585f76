package io.swell.spring;

import static io.swell.spring.Applications.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.Swell;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** A web application with the manual's two settings can serve before its node has started. */
@ExtendWith(OutputCaptureExtension.class)
class BackgroundStartIT {

    @ImportAutoConfiguration({
        TomcatServletWebServerAutoConfiguration.class,
        DispatcherServletAutoConfiguration.class,
        WebMvcAutoConfiguration.class
    })
    @RestController
    static class Pages {
        final Semaphore answers = new Semaphore(1);

        @GetMapping("/")
        String home() throws InterruptedException {
            answers.acquire();
            return "home";
        }
    }

    public static class Polite implements StartTest.Greeter {
        @Override
        public String greet(String name) {
            return "Dear " + name;
        }
    }

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final CompletableFuture<Thread> starter = new CompletableFuture<>();
    private final CompletableFuture<Void> mayStart = new CompletableFuture<>();
    private final CompletableFuture<ConfigurableApplicationContext> created = new CompletableFuture<>();
    private final Properties ofBuild = (Properties) System.getProperties().clone();

    /** With these, the node would start first. */
    @BeforeEach
    void hideTheBuildsSettingsOfAkka() {
        System.getProperties().keySet().removeIf(key -> key.toString().startsWith("akka"));
        ConfigFactory.invalidateCaches();
    }

    @AfterEach
    void restoreThem() {
        System.getProperties().putAll(ofBuild);
        ConfigFactory.invalidateCaches();
    }

    private ConfigurableApplicationContext run(String... arguments) {
        Thread test = Thread.currentThread();
        // A node registers its modules halfway through its start.
        NodeCustomizer holdsStart = node -> node.metrics(meters).values(types -> {
            starter.complete(Thread.currentThread());
            if (!test.equals(Thread.currentThread())) {
                mayStart.join();
            }
        });
        return Applications.small(Pages.class)
                .web(WebApplicationType.SERVLET)
                .properties(
                        "spring.config.name=application-shop",
                        "spring.main.banner-mode=off",
                        "logging.level.root=warn",
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "swell.spring.start-node=in-background")
                .initializers(created::complete)
                .initializers(context -> context.getBeanFactory().registerSingleton("holdsStart", holdsStart))
                .run(arguments);
    }

    private static CompletableFuture<Integer> get(ConfigurableApplicationContext shop) {
        return Applications.get(Applications.webServer(shop), "/").thenApply(HttpResponse::statusCode);
    }

    private void awaitCounted(int requests) {
        await().atMost(PATIENCE)
                .until(() -> meters.find("swell.requests").counters().stream()
                                .mapToDouble(Counter::count)
                                .sum()
                        == requests);
    }

    private void assertServesAndCounts(ConfigurableApplicationContext shop) {
        assertThat(shop.getBean(ApplicationAvailability.class).getReadinessState())
                .isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(get(shop).join()).isEqualTo(200);
        awaitCounted(1);
    }

    @Test
    void requestsAreLimitedAndCountedBeforeTheNodeRunsAndLaterDeploymentsWork() {
        try (var shop = run(
                "--swell.deployments.shop.max-ongoing-requests=1", "--swell.deployments.shop.max-queued-requests=1")) {
            Semaphore answers = shop.getBean(Pages.class).answers;
            CompletableFuture<Integer> open;
            try {
                assertThat(starter).succeedsWithin(PATIENCE).isNotEqualTo(Thread.currentThread());
                assertServesAndCounts(shop);
                open = get(shop);
                await().atMost(PATIENCE).until(answers::hasQueuedThreads);
                var first = get(shop);
                var second = get(shop);
                assertThat(CompletableFuture.anyOf(first, second).join()).isEqualTo(503);
            } finally {
                mayStart.complete(null);
            }

            Swell swell = shop.getBean(Swell.class);
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(
                            () -> swell.status(Duration.ofSeconds(1))
                                    .toCompletableFuture()
                                    .join()
                                    .deployments()
                                    .get(0),
                            status -> status.ongoing() == 2 && status.running() == 1);
            answers.release(2);
            assertThat(open.join()).isEqualTo(200);
            awaitCounted(4);

            var greeter = ConfigFactory.parseMap(Map.of("handler", Polite.class.getName()));
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> swell.deployments()
                                    .apply("greeter", greeter)
                                    .toCompletableFuture()
                                    .join()
                            > 0);
            assertThat(swell.client("greeter", StartTest.Greeter.class).greet("Ada"))
                    .isEqualTo("Dear Ada");
        }
    }

    @Test
    void withAutoItIsAliveWhileItsNodeStartsAndThenReadyEvenWithoutAController() {
        Thread main = new Thread(() -> run("--swell.spring.start-node=auto", "--akka.cluster.roles=handle,replica"));
        main.start();
        assertThat(starter).succeedsWithin(PATIENCE);
        try (var shop = created.join()) {
            ApplicationAvailability states = shop.getBean(ApplicationAvailability.class);
            try {
                await().atMost(PATIENCE)
                        .until(() -> states.getLivenessState() == LivenessState.CORRECT
                                && main.getState() != Thread.State.RUNNABLE);
                assertThat(states.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
            } finally {
                mayStart.complete(null);
            }

            await().atMost(PATIENCE).until(() -> !main.isAlive());
            assertServesAndCounts(shop);
        }
    }

    @Test
    void aNodeThatIsStillStartingEndsWithItsContext() {
        var shop = run();
        assertThat(starter).succeedsWithin(PATIENCE);
        Thread closer = new Thread(shop::close);
        closer.start();
        await().atMost(PATIENCE).until(() -> closer.getState() != Thread.State.RUNNABLE);
        mayStart.complete(null);

        await().atMost(PATIENCE)
                .until(() -> !closer.isAlive() && !starter.join().isAlive());
        assertThat(meters.getMeters()).isEmpty();
    }

    @Test
    void theApplicationOutlivesAFailureInTheBackground(CapturedOutput output) {
        mayStart.completeExceptionally(new NoSuchMethodError("an old library"));
        try (var shop = run()) {
            await().atMost(PATIENCE).until(() -> output.getOut().contains("the application serves without it"));

            assertServesAndCounts(shop);
            assertThatThrownBy(() -> shop.getBean(Swell.class)).hasMessageContaining("an old library");
        }
    }

    @Test
    void ifNeededMeasuresWithoutANode() {
        mayStart.complete(null);
        try (var shop = run("--swell.spring.start-node=if-needed")) {
            assertServesAndCounts(shop);
            assertThat(meters.get("swell.standalone").gauge().value()).isOne();
            assertThat(meters.get("swell.requests.late.allowed.ratio")
                            .tag("deployment", "shop")
                            .gauge()
                            .value())
                    .isPositive();
        }
        assertThat(starter).isNotDone();
        assertThat(meters.getMeters()).isEmpty();

        run("--swell.spring.start-node=if-needed", "--swell.management.enabled=true", "--swell.management.port=0")
                .close();
        assertThat(starter).isDone();
    }

    @Test
    void wrongSettingsStillStopTheApplication() throws Exception {
        mayStart.complete(null);
        assertRefused("swell.spring.start-node=later", "must be auto, first, in-background or if-needed");
        assertRefused("swell.deployments.shop.autoscaling.max-replica=3", "nearest: max-replicas");
        assertRefused("akka.remote.artery.transport=pigeon", "pigeon");
        assertRefused("akka.cluster.seed-nodes=nowhere", "must have addresses such as");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertRefused("akka.remote.artery.canonical.port=" + taken.getLocalPort(), "cannot listen");
        }
    }

    private void assertRefused(String setting, String text) {
        assertThatThrownBy(() -> run("--" + setting).close()).hasStackTraceContaining(text);
    }
}

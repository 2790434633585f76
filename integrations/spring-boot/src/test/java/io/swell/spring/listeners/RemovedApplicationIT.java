package io.swell.spring.listeners;

import static io.swell.spring.listeners.TestBroker.await;
import static org.assertj.core.api.Assertions.assertThat;

import akka.cluster.Cluster;
import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.MeterRegistry;
import io.swell.Swell;
import io.swell.service.Idempotent;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.spring.SwellDeployment;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** A controller removes an application with Tomcat, a service and a RabbitMQ listener, under load. {@code -Dremovals} says how often. */
class RemovedApplicationIT {

    private static final int REMOVALS = Integer.getInteger("removals", 2);
    private static final int LONGEST_BACKLOG = 20;

    public interface Prices {
        @Idempotent
        int of(String item);
    }

    @SwellDeployment("prices")
    static class FixedPrices implements Prices {
        @Override
        public int of(String item) {
            return 7;
        }
    }

    @EnableAutoConfiguration
    @Import({FixedPrices.class, BootSupport.class})
    @RestController
    static class Shop {

        final Semaphore longJobMayEnd = new Semaphore(0);
        final Queue<String> finished = new ConcurrentLinkedQueue<>();
        private final Prices prices;

        Shop(Prices prices) {
            this.prices = prices;
        }

        @GetMapping("/home")
        String home() {
            return "welcome";
        }

        @GetMapping("/price")
        int price() {
            return prices.of("tea");
        }

        @SwellDeployment("invoices")
        @RabbitListener(queues = "invoices", concurrency = "2")
        void send(String invoice) throws InterruptedException {
            if (invoice.startsWith("long")) {
                longJobMayEnd.acquire();
            }
            prices.of(invoice);
            finished.add(invoice);
        }
    }

    private final ScheduledExecutorService load = Executors.newScheduledThreadPool(4);
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final Queue<String> sent = new ConcurrentLinkedQueue<>();
    private final AtomicInteger pages = new AtomicInteger();
    private final List<AutoCloseable> started = new ArrayList<>();
    private RabbitServer broker;
    private Swell controller;
    private ConfigurableApplicationContext context;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        broker = new RabbitServer(folder);
        started.add(broker::kill);
        broker.create("invoices");
        controller = Swell.node(ConfigFactory.parseString("""
                        akka.remote.artery.canonical.port = 0
                        swell.cluster.private-network = true
                        akka.coordinated-shutdown.exit-jvm = off
                        akka.cluster.roles = [controller]
                        swell.deployments { shop.server = true, prices {}, invoices.max-ongoing-requests = 2 }
                        """)).start();
        started.add(0, controller);
        context = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.SERVLET)
                .registerShutdownHook(false)
                .properties(broker.properties().toArray(String[]::new))
                .run(
                        "--swell.spring.web.deployment=shop",
                        "--akka.cluster.roles=replica,handle",
                        "--akka.cluster.seed-nodes="
                                + controller.currentSystem().address());
        started.add(0, context);
    }

    @AfterEach
    void stop() throws Exception {
        load.shutdownNow();
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @Test
    void noRequestFailsNoJobIsLostAndNothingIsLeftBehind() throws Exception {
        Shop shop = context.getBean(Shop.class);
        awaitReplicas();
        for (String page : List.of("/home", "/price")) {
            repeat(() -> {
                get(page);
                pages.incrementAndGet();
            });
        }
        repeat(() -> get("/actuator/health/readiness"));
        repeat(() -> {
            if (sent.size() - shop.finished.size() < LONGEST_BACKLOG) {
                send("short-" + sent.size());
            }
        });

        List<WeakReference<?>> oldSystems = new ArrayList<>();
        for (int removal = 1; removal <= REMOVALS; removal++) {
            String job = "long-" + removal;
            send(job);
            await().until(shop.longJobMayEnd::hasQueuedThreads);
            long beganNanos = System.nanoTime();
            oldSystems.add(remove());
            awaitReplicas();
            double seconds = (System.nanoTime() - beganNanos) / 1e9;
            shop.longJobMayEnd.release();
            await().until(() -> shop.finished.contains(job));
            System.gc();
            System.out.printf(
                    "removal %d: replicas run after %.1f s; heap %.1f MiB, %d threads%n",
                    removal,
                    seconds,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1_048_576.0,
                    ManagementFactory.getThreadMXBean().getThreadCount());
        }
        load.shutdown();
        await().until(load::isTerminated);

        assertThat(failures).isEmpty();
        await().until(() -> shop.finished.size() >= sent.size());
        assertThat(shop.finished).containsExactlyInAnyOrderElementsOf(sent);
        await().untilAsserted(() -> assertThat(context.getBean(MeterRegistry.class)
                        .get("swell.requests")
                        .tags("deployment", "shop", "outcome", "completed")
                        .counter()
                        .count())
                .isEqualTo(pages.get()));
        System.out.printf("%d pages and %d jobs%n", pages.get(), sent.size());
        // A thread that a system has left behind would keep it, too.
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            System.gc();
            assertThat(oldSystems).map(system -> system.refersTo(null)).containsOnly(true);
        });
    }

    /** Returns the old system, once there is a new one. */
    private WeakReference<?> remove() {
        Swell swell = context.getBean(Swell.class);
        WeakReference<Object> old = new WeakReference<>(swell.currentSystem().classicSystem());
        Cluster.get(controller.currentSystem()).down(swell.currentSystem().address());
        await().until(() -> !old.refersTo(swell.currentSystem().classicSystem()));
        return old;
    }

    /** Until the application has all its replicas, and none is suspected of crashing it. */
    private void awaitReplicas() {
        await().ignoreExceptions().untilAsserted(() -> {
            assertThat(context.getBean(MeterRegistry.class)
                            .get("swell.replicas")
                            .tag("state", "running")
                            .gauges())
                    .hasSize(3)
                    .allMatch(gauge -> gauge.value() == 1);
            assertThat(context.getBean(Swell.class)
                            .status(Duration.ofSeconds(5))
                            .toCompletableFuture()
                            .join()
                            .deployments())
                    .map(DeploymentStatus::toString)
                    .noneMatch(status -> status.contains("crashing"));
        });
    }

    private void send(String job) {
        sent.add(job);
        broker.send("invoices", List.of(job));
    }

    private void get(String path) throws Exception {
        URI page = URI.create("http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port") + path);
        assertThat(http.send(HttpRequest.newBuilder(page).build(), BodyHandlers.discarding())
                        .statusCode())
                .as(path)
                .isEqualTo(200);
    }

    private void repeat(ThrowingCallable step) {
        Runnable noted = () -> {
            try {
                step.call();
            } catch (Throwable e) {
                failures.add(e);
            }
        };
        var _ = load.scheduleWithFixedDelay(noted, 0, 50, TimeUnit.MILLISECONDS);
    }
}

package io.swell.spring.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.swell.shared.protocol.ClusterStatus.Cure;
import io.swell.spring.servers.SmallPools.OfBoot;
import io.swell.spring.servers.SmallPools.OfItsOwn;
import io.swell.spring.servers.SmallPools.OwnR2dbc;
import io.swell.spring.servers.SmallPools.OwnThreads;
import io.swell.spring.servers.SmallPools.Reactive;
import io.swell.spring.servers.SmallPools.Work;
import io.swell.testsupport.ForkedJvm;
import java.lang.management.ManagementFactory;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Overloads an application until its status has advice, starts it again with what that sentence says, and measures the size. */
@Timeout(900)
class AdvisedSizesIT {

    private static final Pattern CHANGE = Pattern.compile("With (.*), \\d+ nodes? would do");
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** The applications mostly wait. */
    private static final int AT_A_TIME = 5;

    /** @param advised the settings that the sentence must name */
    private record Case(Class<?> application, String path, List<String> settings, List<String> advised) {

        Case(Class<?> application, String path, String... advised) {
            this(application, path, List.of(), List.of(advised));
        }

        Case with(String... given) {
            return new Case(application, path, List.of(given), advised);
        }
    }

    private static final String TASKS = "spring.task.execution.pool.";

    private static final List<Case> CASES = List.of(
            new Case(OfBoot.class, "/jdbc/dataSource", "spring.datasource.hikari.maximum-pool-size")
                    .with("spring.datasource.hikari.maximum-pool-size=4"),
            new Case(OfItsOwn.class, "/jdbc/orders", "app.orders.maximum-pool-size"),
            new Case(OfItsOwn.class, "/jdbc/reports", "maximumPoolSize of reports"),
            new Case(OfBoot.class, "/task/applicationTaskExecutor", TASKS + "core-size", TASKS + "max-size")
                    .with(TASKS + "core-size=4", TASKS + "max-size=6"),
            new Case(OfItsOwn.class, "/task/mail", "app.mail.core-pool-size", "app.mail.max-pool-size")
                    .with("app.mail.core-pool-size=4", "app.mail.max-pool-size=6"),
            new Case(OfItsOwn.class, "/task/print", "app.print.core-pool-size", "maxPoolSize of the bean print"),
            new Case(OfItsOwn.class, "/task/audit", "corePoolSize of the bean audit", "maxPoolSize of the bean audit"),
            new Case(OfBoot.class, "/thread", "server.tomcat.threads.max")
                    .with("server.tomcat.threads.max=4", "server.tomcat.threads.min-spare=4"),
            new Case(OwnThreads.class, "/thread", "maxThreads of Tomcat's executor")
                    .with("server.tomcat.threads.min-spare=4"),
            new Case(Reactive.class, "/r2dbc", "spring.r2dbc.pool.max-size")
                    .with(
                            "spring.r2dbc.url=r2dbc:h2:mem:///plain",
                            "spring.r2dbc.pool.initial-size=1",
                            "spring.r2dbc.pool.max-size=4"),
            new Case(Reactive.class, "/r2dbc", "spring.r2dbc.properties.maxSize")
                    .with("spring.r2dbc.url=r2dbc:pool:h2:mem:///pooled?initialSize=1&maxSize=4"),
            new Case(Reactive.class, "/r2dbc", "spring.r2dbc.properties.maxSize")
                    .with("spring.r2dbc.url=r2dbc:proxy:pool:h2:mem:///traced?initialSize=1&maxSize=4"),
            new Case(OwnR2dbc.class, "/r2dbc", "maxSize of R2DBC pool 1"),
            new Case(Reactive.class, "/client", "maxConnections of the WebClient's ConnectionProvider")
                    .with("spring.r2dbc.url=r2dbc:h2:mem:///unused"));

    @TestFactory
    List<DynamicTest> aPoolGetsTheAdvisedSize() {
        ExecutorService lanes = Executors.newFixedThreadPool(AT_A_TIME);
        List<DynamicTest> tests = new ArrayList<>();
        for (Case each : CASES) {
            Future<Case> played = lanes.submit(() -> {
                follow(each);
                return each;
            });
            tests.add(DynamicTest.dynamicTest(each.toString(), played::get));
        }
        lanes.shutdown();
        return tests;
    }

    private static void follow(Case given) throws InterruptedException {
        Map<String, String> settings = pairs(given.settings().stream(), "=");
        Map<String, String> advised;
        try (RunningShop shop = start(given.application(), settings)) {
            advised = pairs(Stream.of(overload(shop, given.path()).split(" and ")), ": ");
        }
        assertThat(advised.keySet()).containsExactlyElementsOf(given.advised());
        int size = Integer.parseInt(advised.values().iterator().next());
        assertThat(size).isGreaterThan(SmallPools.SIZE);

        advised.forEach((name, value) -> settings.put(name.replaceFirst("(\\w+) of .*", "code.$1"), value));
        try (RunningShop shop = start(given.application(), settings)) {
            Work work = shop.context.getBean(Work.class);
            work.gate = new CompletableFuture<>();
            List<CompletableFuture<HttpResponse<String>>> answers = send(shop, given.path(), size + 3, 20);
            try {
                await(given.toString())
                        .atMost(RunningShop.PATIENCE)
                        .during(Duration.ofSeconds(1))
                        .untilAsserted(() -> assertThat(work.begun).hasValue(size));
            } finally {
                work.gate.complete("done");
            }
            assertThat(answers).allMatch(answer -> answer.join().statusCode() == 200);
        }
    }

    private static Map<String, String> pairs(Stream<String> texts, String separator) {
        Map<String, String> pairs = new LinkedHashMap<>();
        texts.map(text -> text.split(separator, 2)).forEach(pair -> pairs.put(pair[0], pair[1]));
        return pairs;
    }

    /** One at a time, since each sets up the logging of the JVM. */
    private static synchronized RunningShop start(Class<?> application, Map<String, String> settings) {
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.profiles.active=shop",
                "--spring.autoconfigure.exclude=",
                "--swell.metrics-pusher.interval=1s"));
        settings.forEach((key, value) -> arguments.add("--" + key + "=" + value));
        boolean isReactive = application == Reactive.class || application == OwnR2dbc.class;
        return new RunningShop(
                application,
                isReactive ? WebApplicationType.REACTIVE : WebApplicationType.SERVLET,
                arguments.toArray(String[]::new));
    }

    /** After a calm time, ten requests a second come to a pool that serves eight. Returns the advised change. */
    private static String overload(RunningShop shop, String path) throws InterruptedException {
        shop.awaitLoad(0, 0);
        String said = "";
        // A busy machine may spoil the evidence of one peak.
        for (int peak = 0; peak < 3; peak++) {
            assertThat(shop.get(path).join().statusCode()).isEqualTo(200);
            List<CompletableFuture<HttpResponse<String>>> answers = send(shop, path, 45, 333);
            Optional<String> change = Optional.empty();
            for (int second = 0; second < 50 && change.isEmpty(); second++) {
                answers.addAll(send(shop, path, 10, 100));
                said = advice(shop);
                change = changeIn(said);
            }
            answers.forEach(CompletableFuture::join);
            if (change.isPresent()) {
                return change.get();
            }
        }
        throw new AssertionError("no size for " + path + " in: " + said);
    }

    private static List<CompletableFuture<HttpResponse<String>>> send(
            RunningShop shop, String path, int requests, int gapMillis) throws InterruptedException {
        List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
        while (answers.size() < requests) {
            answers.add(shop.get(path));
            Thread.sleep(gapMillis);
        }
        return answers;
    }

    private static String advice(RunningShop shop) {
        return shop.swell.status(PATIENCE).toCompletableFuture().join().deployments().stream()
                .flatMap(status -> status.remedies().stream())
                .flatMap(remedies -> remedies.cures().stream())
                .map(Cure::sentence)
                .collect(Collectors.joining("\n"));
    }

    private static Optional<String> changeIn(String advice) {
        return CHANGE.matcher(advice).results().map(found -> found.group(1)).findFirst();
    }

    @Test
    void aHeapGetsTheAdvisedSizeBesideAnInitialSizeAndAShareOfTheMemory() {
        String flag;
        try (ForkedJvm small = startCache("-Xmx200m")) {
            flag = changeIn(small.awaitLine("With -Xmx", PATIENCE)).orElseThrow();
        }
        try (ForkedJvm large = startCache(flag)) {
            assertThat(flag).isNotEqualTo("-Xmx200m");
            assertThat(large.awaitLine("serves with ", PATIENCE)).isEqualTo("serves with " + flag);
        }
    }

    private static ForkedJvm startCache(String heap) {
        return ForkedJvm.of(LargeCache.class)
                .jvmFlags("-Xms200m", heap, "-XX:MaxRAMPercentage=1")
                .start("cache");
    }

    /** Keeps 165 MiB, calls its own page, and prints its advice. */
    @RestController
    @Import(SpringMvcIT.Tomcat.class)
    static class LargeCache {

        final List<byte[][]> cache = new ArrayList<>();
        volatile byte[] page = {};

        @GetMapping("/render")
        int render() {
            for (int part = 0; part < 4_000; part++) {
                page = new byte[1_000];
            }
            return page.length + cache.size();
        }

        public static void main(String[] arguments) throws InterruptedException {
            try (RunningShop shop =
                    start(LargeCache.class, Map.of("swell.deployments.shop.autoscaling.slo.wait", "20ms"))) {
                shop.awaitLoad(0, 0);
                shop.get("/render").join();
                System.gc();
                long used =
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
                for (; used < 165 << 20; used += 1_000 * 84) { // with header and reference
                    shop.context.getBean(LargeCache.class).cache.add(new byte[1_000][64]);
                }
                String bytes = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                        .getVMOption("MaxHeapSize")
                        .getValue();
                System.out.println("serves with -Xmx" + (Long.parseLong(bytes) >> 20) + "m");
                for (long second = 0; second < PATIENCE.toSeconds(); second++) {
                    send(shop, "/render", 20, 50).forEach(CompletableFuture::join);
                    System.out.println(advice(shop));
                }
            }
        }
    }
}

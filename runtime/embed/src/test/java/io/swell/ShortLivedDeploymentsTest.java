package io.swell;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.handle.DeploymentHandle;
import io.swell.node.management.ManagedNode;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tenants come and go: each is applied, called once, and removed. {@code -Dtests.tenants=10000} sets their number. */
class ShortLivedDeploymentsTest {

    /** What is left of a stopped replica stays in the heap for over a minute. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final int TENANTS = Integer.getInteger("tests.tenants", 1_000);
    private static final int AT_A_TIME = 20;

    /** The controller keeps an empty key for a removed deployment. A running one takes about 60 KiB. */
    private static final long KIB_PER_TENANT = 1;

    /** For caches of a fixed size, which take thousands of tenants to fill. */
    private static final long HEAP_NOISE_KIB = 2_048;

    private static final int THREAD_NOISE = 30;

    private static final Config TENANT = ConfigFactory.parseString("""
            handler = "%s", resources.cpu = 0.01, replicas = 1
            """.formatted(Echo.class.getName()));

    public static final class Echo implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String text, RequestContext request) {
            return completedFuture(text);
        }
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void heapAndThreadsStayLevel() throws Exception {
        try (ManagedNode node = ManagedNode.start("swell.deployments.other.autoscaling.min-replicas = 0")) {
            node.order("/deployments/other/resume", ""); // waits until a controller runs
            visitAll(node.swell(), "first-", 50);
            JvmUse first = JvmUse.now();

            visitAll(node.swell(), "second-", TENANTS);

            await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
                JvmUse use = JvmUse.now();
                System.out.println("from " + first + " to " + use);
                assertThat(use.heapKiB()).isLessThan(first.heapKiB() + KIB_PER_TENANT * TENANTS + HEAP_NOISE_KIB);
                assertThat(use.threads()).isLessThan(first.threads() + THREAD_NOISE);
            });
        }
    }

    private static void visitAll(Swell swell, String prefix, int tenants) {
        IntStream.range(0, tenants)
                .mapToObj(number -> prefix + number)
                .gather(Gatherers.mapConcurrent(AT_A_TIME, name -> visit(swell, name)))
                .forEach(removal -> assertThat(removal).succeedsWithin(PATIENCE));
    }

    private static CompletableFuture<Long> visit(Swell swell, String name) {
        assertThat(swell.deployments().apply(name, TENANT)).succeedsWithin(PATIENCE);
        try (DeploymentHandle<String, String> handle = swell.handle(name, String.class, String.class)) {
            assertThat(handle.call(name)).succeedsWithin(PATIENCE).isEqualTo(name);
        }
        return swell.deployments().remove(name).toCompletableFuture();
    }
}

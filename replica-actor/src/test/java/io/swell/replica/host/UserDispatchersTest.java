package io.swell.replica.host;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.DispatcherSelector;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each deployment has a pool of its own, so blocking code does not delay other deployments. */
final class UserDispatchersTest {

    private static final String DEFAULT = "swell.replica-host.user-code-dispatcher";
    private static final DeploymentId BLOCKS = new DeploymentId("blocks");
    private static final DeploymentId WORKS = new DeploymentId("works");

    private final ActorTestKit kit =
            ActorTestKit.create(ConfigFactory.parseString(DEFAULT + ".thread-pool-executor.fixed-pool-size = 3")
                    .withFallback(ConfigFactory.load()));
    private final CountDownLatch release = new CountDownLatch(1);

    @AfterEach
    void close() {
        release.countDown();
        kit.shutdownTestKit();
    }

    @Test
    void blockedThreadsOfOneDeploymentDoNotDelayAnother() throws Exception {
        UserDispatchers dispatchers = new UserDispatchers(kit.system(), DEFAULT);
        for (int i = 0; i < 10; i++) {
            executor(dispatchers.of(BLOCKS, 1)).execute(this::block);
        }

        String thread = CompletableFuture.supplyAsync(
                        () -> Thread.currentThread().getName(), executor(dispatchers.of(WORKS, 1)))
                .get(10, TimeUnit.SECONDS);

        assertThat(thread).contains("works");
        assertThat(dispatchers.of(WORKS, 1)).isEqualTo(dispatchers.of(WORKS, 1));
    }

    @Test
    void eachOfThreeHundredReplicasCanBlockAThread() throws Exception {
        ActorTestKit shipped = ActorTestKit.create(ConfigFactory.load());
        try {
            String id = new UserDispatchers(shipped.system(), DEFAULT).of(BLOCKS, 300);
            CountDownLatch blocking = new CountDownLatch(300);
            for (int i = 0; i < 300; i++) {
                shipped.system()
                        .dispatchers()
                        .lookup(DispatcherSelector.fromConfig(id))
                        .execute(() -> {
                            blocking.countDown();
                            block();
                        });
            }

            assertThat(blocking.await(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            release.countDown();
            shipped.shutdownTestKit();
        }
    }

    @Test
    void aWrittenLimitOfThreadsHoldsForAnyNumberOfReplicas() throws Exception {
        Executor executor = executor(new UserDispatchers(kit.system(), DEFAULT).of(BLOCKS, 300));
        for (int i = 0; i < 3; i++) {
            executor.execute(this::block);
        }

        CompletableFuture<Void> fourth = CompletableFuture.runAsync(() -> {}, executor);

        assertThat(fourth).failsWithin(Duration.ofMillis(200));
        release.countDown();
        fourth.get(10, TimeUnit.SECONDS);
    }

    @Test
    void theNextDeploymentGetsAReleasedIdWithThreadsOfItsOwn() throws Exception {
        Set<DeploymentId> withThreads = ConcurrentHashMap.newKeySet();
        UserDispatchers dispatchers = new UserDispatchers(kit.system(), DEFAULT);
        dispatchers.whenThreadArrives(withThreads::add);
        String id = dispatchers.of(BLOCKS, 1);
        for (int i = 0; i < 10; i++) {
            executor(id).execute(this::block);
        }

        dispatchers.release(BLOCKS);

        assertThat(dispatchers.of(WORKS, 1)).isEqualTo(id);
        assertThat(CompletableFuture.supplyAsync(() -> Thread.currentThread().getName(), executor(id))
                        .get(10, TimeUnit.SECONDS))
                .contains("works");
        assertThat(withThreads).contains(WORKS);
    }

    @Test
    void aDispatcherSetByTheOperatorIsUsedUnchanged() {
        UserDispatchers dispatchers = new UserDispatchers(kit.system(), "akka.actor.default-blocking-io-dispatcher");

        assertThat(dispatchers.of(WORKS, 1)).isEqualTo("akka.actor.default-blocking-io-dispatcher");
    }

    @Test
    void tasksBeyondTheLimitWaitForAThread() throws Exception {
        Executor executor = executor(new UserDispatchers(kit.system(), DEFAULT).of(WORKS, 1));
        AtomicInteger running = new AtomicInteger();
        List<CompletableFuture<Integer>> all = new ArrayList<>();
        CountDownLatch three = new CountDownLatch(3);
        for (int i = 0; i < 50; i++) {
            all.add(CompletableFuture.supplyAsync(
                    () -> {
                        int together = running.incrementAndGet();
                        three.countDown();
                        await(three);
                        running.decrementAndGet();
                        return together;
                    },
                    executor));
        }

        int most = 0;
        for (CompletableFuture<Integer> each : all) {
            most = Math.max(most, each.get(10, TimeUnit.SECONDS));
        }
        assertThat(most).as("tasks that ran at the same time").isEqualTo(3);
    }

    @Test
    void threadsAreVirtualIfConfigured() throws Exception {
        ActorTestKit virtual =
                ActorTestKit.create(ConfigFactory.parseString("swell.replica-host.virtual-threads = true")
                        .withFallback(ConfigFactory.load()));
        try {
            String dispatcher = new UserDispatchers(virtual.system(), DEFAULT).of(WORKS, 1);
            String thread = CompletableFuture.supplyAsync(
                            () -> Thread.currentThread().toString(),
                            virtual.system().dispatchers().lookup(DispatcherSelector.fromConfig(dispatcher)))
                    .get(10, TimeUnit.SECONDS);

            assertThat(thread).startsWith("VirtualThread");
        } finally {
            virtual.shutdownTestKit();
        }
    }

    private Executor executor(String dispatcher) {
        return kit.system().dispatchers().lookup(DispatcherSelector.fromConfig(dispatcher));
    }

    private void block() {
        await(release);
    }

    private static void await(CountDownLatch latch) {
        try {
            if (!latch.await(30, TimeUnit.SECONDS)) {
                throw new AssertionError("was not released within 30 s");
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}

package io.swell.node.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.swell.server.ServerRequest;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real threads and locks. Each observation stands for a second. */
@Timeout(120)
class ServerStallTest {

    private final CountedServer server = new CountedServer(null, (shared, own) -> {});
    private final ServerStall stall = new ServerStall(
            Duration.ofSeconds(20), () -> Deadlocks.among(server.waits().threads()));
    private final ExecutorService threads = Executors.newFixedThreadPool(20);
    private final ReentrantLock stock = new ReentrantLock();
    private final CountDownLatch database = new CountDownLatch(1);

    private interface Code {
        void run() throws InterruptedException;
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    private void request(Code code) {
        ServerRequest request = server.begin(() -> "GET", null);
        threads.execute(() -> {
            request.enter();
            try {
                code.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                request.ended(null);
            }
        });
    }

    private static Code holding(ReentrantLock lock, Code code) {
        return () -> {
            lock.lockInterruptibly();
            try {
                code.run();
            } finally {
                lock.unlock();
            }
        };
    }

    private void pileUp(int atLocks) {
        await().forever().until(stock::isLocked);
        for (int i = 0; i < 12; i++) {
            request(holding(stock, () -> {}));
        }
        await().forever()
                .until(() -> server.waits().threads().stream()
                                .filter(Deadlocks::waitsForLock)
                                .count()
                        == atLocks);
    }

    private void observe(int seconds) {
        for (int i = 0; i < seconds; i++) {
            stall.observe(server.takeFlow());
        }
    }

    @Test
    void aServerBehindAStalledDatabaseIsNotReadyButStaysAlive() {
        request(holding(stock, database::await));
        pileUp(12);

        observe(50);
        assertThat(stall.whyNotReady()).isEmpty();
        observe(250);
        assertThat(stall.whyNotReady()).contains("requests pile up at its server, which has answered none for 300 s");
        assertThat(stall.whyNotAlive()).isEmpty();

        database.countDown();
        await().forever().until(() -> server.requests().inside() == 0);
        observe(1);
        assertThat(stall.whyNotReady()).isEmpty();
    }

    @Test
    void threadsThatWaitForEachOtherNeedARestart() {
        ReentrantLock prices = new ReentrantLock();
        CountDownLatch both = new CountDownLatch(2);
        for (List<ReentrantLock> order : List.of(List.of(stock, prices), List.of(prices, stock))) {
            request(holding(order.get(0), () -> {
                both.countDown();
                both.await();
                holding(order.get(1), () -> {}).run();
            }));
        }
        pileUp(14);

        observe(60);

        assertThat(stall.whyNotAlive()).get().asString().contains("each other's locks");
    }

    @Test
    void aLockThatWasNeverReleasedNeedsARestart() {
        request(stock::lock);
        pileUp(12);

        await().forever().until(() -> {
            observe(60);
            return stall.whyNotAlive().isPresent();
        });

        assertThat(stall.whyNotAlive()).get().asString().contains("without releasing a lock");
    }

    @Test
    void longRequestsAndAnOverloadAreNoStall() {
        ServerRequest running = server.begin(() -> "GET", null);
        observe(300);
        assertThat(stall.whyNotReady()).isEmpty();

        server.follow(new RoutingLimits(1, -1, Optional.empty()));
        for (int i = 0; i < 10; i++) {
            ServerRequest next = server.begin(() -> "GET", null);
            observe(40);
            assertThat(stall.whyNotReady()).isEmpty();
            running.ended(null);
            running = next;
        }
    }

    @Test
    void requestsThatGetNoTurnAreNoProgress() {
        server.follow(new RoutingLimits(1, -1, Optional.empty()));
        server.begin(() -> "GET", null);
        for (int i = 0; i < 2; i++) {
            ServerRequest waiting = server.begin(() -> "GET", null);
            observe(40);
            server.endWaits(Duration.ZERO);
            assertThat(waiting.awaitTurn(10)).isFalse();
        }
        observe(1);

        assertThat(stall.whyNotReady()).isPresent();
    }
}

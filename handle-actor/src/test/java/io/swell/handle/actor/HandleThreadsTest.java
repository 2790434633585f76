package io.swell.handle.actor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HandleThreadsTest {

    private final ActorTestKit kit = ActorTestKit.create();

    @AfterEach
    void close() {
        kit.shutdownTestKit();
    }

    @Test
    void codeThatBlocksHoldsUpNeitherTheHandleNorOtherCallers() throws Exception {
        ActorRef<List<Runnable>> handle = kit.spawn(
                Behaviors.receiveMessage(callers -> {
                    callers.forEach(code ->
                            HandleThreads.runAfterTurn(code, kit.system().executionContext()));
                    return Behaviors.same();
                }),
                HandleThreads.register(kit.system()));
        CountDownLatch blocking = new CountDownLatch(3);
        CompletableFuture<String> released = new CompletableFuture<>();
        Runnable blocks = () -> {
            blocking.countDown();
            released.join();
        };

        handle.tell(List.of(blocks, blocks, blocks));
        assertThat(blocking.await(30, TimeUnit.SECONDS)).isTrue();
        handle.tell(List.of(() -> released.complete(Thread.currentThread().getName())));

        assertThat(released.get(30, TimeUnit.SECONDS)).contains("default-dispatcher");
    }
}

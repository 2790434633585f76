package io.swell.handle.actor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.shared.protocol.HandleCommand;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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

    @Test
    @Timeout(60)
    void aCallerRunsAnIdleHandleButNoCodeOfCallersAndKeepsItsInterrupt() throws Exception {
        Thread caller = Thread.currentThread();
        BlockingQueue<Thread> continued = new LinkedBlockingQueue<>();
        ActorRef<HandleCommand> handle = kit.spawn(
                Behaviors.receiveMessage(_ -> {
                    if (Thread.currentThread().equals(caller)) {
                        HandleThreads.runAfterTurn(
                                () -> continued.add(Thread.currentThread()),
                                kit.system().executionContext());
                        caller.interrupt();
                    }
                    return Behaviors.same();
                }),
                HandleThreads.register(kit.system()));

        do {
            HandleThreads.tellAndRun(handle, HandleActor.Close.INSTANCE);
            LockSupport.parkNanos(1_000_000);
        } while (!Thread.interrupted());

        assertThat(continued.take()).isNotEqualTo(caller);
    }
}

package io.swell;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import com.typesafe.config.ConfigFactory;
import io.swell.handle.ActorHandle;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Actors spawn a handle, call another node once, and stop. {@code -Dtests.actors=1000000} sets their number. */
class ShortLivedHandlesTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int ACTORS = Integer.getInteger("tests.actors", 20_000);
    private static final int PARTS = Math.max(1, ACTORS / 50_000);
    private static final int AT_A_TIME = 500;

    /** One actor in so many stops without waiting for its reply. */
    private static final int IMPATIENT = 10;

    /** A handle that stays has over 1 KiB, so 20,000 exceed this five times. For a million, it is 4 bytes each. */
    private static final long HEAP_NOISE_KIB = 4_096;

    /** The pools of two nodes start threads on demand. */
    private static final int THREAD_NOISE = 30;

    private final int seed = FreePorts.one();
    private final Semaphore free = new Semaphore(AT_A_TIME);
    private final AtomicInteger failed = new AtomicInteger();

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    @SuppressWarnings("try") // the server only has to run
    void heapAndThreadsStayLevel() throws InterruptedException {
        try (Swell server = node(seed, "controller, replica")
                        .handler("echo", replica -> (number, request) -> completedFuture(number))
                        .start();
                Swell swell = node(0, "handle").start()) {
            ActorRef<Integer> parent = swell.system().systemActorOf(parent(swell), "visitors", Props.empty());
            visit(parent, 2_000);
            JvmUse first = JvmUse.now();
            System.out.println("at first: " + first);
            for (int part = 1; part <= PARTS; part++) {
                visit(parent, ACTORS / PARTS);
                System.out.println("after " + part * (ACTORS / PARTS) + " actors: " + JvmUse.now());
            }

            assertThat(failed).hasValue(0);
            // Repeated, since handles are still stopping, and a full collection may leave some garbage in place.
            JvmUse last = TestProbe.create(swell.system()).awaitAssert(PATIENCE, Duration.ofSeconds(2), () -> {
                JvmUse use = JvmUse.now();
                assertThat(use.heapKiB()).isLessThan(first.heapKiB() + HEAP_NOISE_KIB);
                assertThat(use.threads()).isLessThan(first.threads() + THREAD_NOISE);
                return use;
            });
            System.out.println("at last: " + last);
        }
    }

    private NodeBuilder node(int port, String roles) {
        return Swell.node(ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = %d
                akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%d"], roles = [%s] }
                swell { cluster.state-folder = null, deployments.echo.max-ongoing-requests = %d }
                """.formatted(port, seed, roles, 2 * AT_A_TIME)));
    }

    private void visit(ActorRef<Integer> parent, int actors) throws InterruptedException {
        for (int number = 0; number < actors; number++) {
            acquire(1);
            parent.tell(number);
        }
        acquire(AT_A_TIME);
        free.release(AT_A_TIME);
    }

    private void acquire(int permits) throws InterruptedException {
        assertThat(free.tryAcquire(permits, PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
    }

    private Behavior<Integer> parent(Swell swell) {
        return Behaviors.receive((context, number) -> {
            context.spawnAnonymous(visitor(swell, number));
            return Behaviors.same();
        });
    }

    private Behavior<StatusReply<Integer>> visitor(Swell swell, int number) {
        return Behaviors.setup(context -> {
            context.spawn(swell.handleBehavior("echo", Integer.class, Integer.class), "echo")
                    .tell(new ActorHandle.Call<>(number, context.getSelf()));
            if (number % IMPATIENT == 0) {
                context.getSelf().tell(StatusReply.success(number));
            }
            return Behaviors.receiveMessage(reply -> {
                failed.addAndGet(reply.isSuccess() && reply.getValue() == number ? 0 : 1);
                return Behaviors.stopped(free::release);
            });
        });
    }
}

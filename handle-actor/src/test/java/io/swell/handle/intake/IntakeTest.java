package io.swell.handle.intake;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.handle.actor.HandleActor;
import io.swell.handle.actor.HandleLink;
import io.swell.handle.calls.Answer;
import io.swell.handle.queue.WaitingMemory;
import io.swell.handle.size.RequestSize;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HandleCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** A deployment may take three quarters of 8 MB. */
final class IntakeTest {

    private static final DeploymentId WORK = new DeploymentId("work");
    private static final int LIMIT = 6_000_000;

    private record Upload(int number, byte[] content) {}

    private static final ActorTestKit KIT = ActorTestKit.create();

    private final TestProbe<HandleCommand> handle = KIT.createTestProbe();
    private final WaitingMemory memory = new WaitingMemory(8_000_000, RequestSize::atAGlance);
    private final Intake intake = new Intake(WORK, new HandleLink(null, KIT.system(), handle::ref), _ -> memory);
    private final CountDownLatch stalled = new CountDownLatch(1);
    private final List<Object> refused = new ArrayList<>();

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    /** An actor that takes no message until {@link #stalled} opens, and then passes each on. */
    private ActorRef<Object> stalledActor(ActorRef<Object> next) throws InterruptedException {
        CountDownLatch isGuarded = new CountDownLatch(1);
        ActorRef<Object> actor = KIT.spawn(Behaviors.setup(context -> {
            var _ = IntakeQueue.install(Adapter.toClassic(context), intake, new IntakeQueue.Owner() {
                @Override
                public boolean counts(Object message) {
                    return message instanceof Upload;
                }

                @Override
                public void refuse(Object message, akka.actor.ActorRef sender) {
                    refused.add(message);
                }
            });
            isGuarded.countDown();
            stalled.await();
            return Behaviors.receiveMessage(message -> {
                next.tell(message);
                return Behaviors.same();
            });
        }));
        isGuarded.await();
        return actor;
    }

    @Test
    void aMailboxRefusesWhatExceedsTheLimitAndTakesMoreOnceItIsEmpty() throws InterruptedException {
        TestProbe<Object> passed = KIT.createTestProbe();
        ActorRef<Object> actor = stalledActor(passed.ref());

        IntStream.range(0, 20).forEach(i -> actor.tell(new Upload(i, new byte[500_000])));
        actor.tell("an order");
        stalled.countDown();

        assertThat(passed.receiveSeveralMessages(11))
                .map(it -> ((Upload) it).number())
                .isSorted()
                .endsWith(10);
        passed.expectMessage("an order");
        assertThat(refused).hasSize(9);
        assertThat(handle.expectMessageClass(HandleActor.Refused.class).count()).hasValue(9);

        IntStream.range(0, 11).forEach(i -> actor.tell(new Upload(i, new byte[500_000])));
        assertThat(refused).hasSize(9);
    }

    @Test
    void smallMessagesCountByASample() throws InterruptedException {
        ActorRef<Object> actor = stalledActor(KIT.system().ignoreRef());

        IntStream.range(0, 2_000).forEach(i -> actor.tell(new Upload(i, new byte[10_000])));
        stalled.countDown();

        assertThat(2_000 - refused.size()).isBetween(LIMIT / 11_000, LIMIT / 10_000 + 4 * 64);
    }

    @Test
    void messagesThatShareTheirContentCountItOnce() throws InterruptedException {
        ActorRef<Object> actor = stalledActor(KIT.system().ignoreRef());
        byte[] shared = new byte[5_000_000];

        IntStream.range(0, 2_000).forEach(i -> actor.tell(new Upload(i, shared)));
        stalled.countDown();

        assertThat(refused).isEmpty();
    }

    @Test
    void fewSmallMessagesAreMeasured() {
        int measured = 0;
        for (int i = 0; i < 100_000; i++) {
            if (intake.isDue()) {
                requireNonNull(intake.measure("small")).run();
                measured++;
            }
        }

        assertThat(measured).isBetween(100_000 / 64, 100_000 / 25);
    }

    @Test
    void aFutureThatItsCallerKeepsLetsGoOfTheRequest() {
        AtomicInteger cancelled = new AtomicInteger();
        Answer<String> answer = new Answer<>("id", cancelled::incrementAndGet);

        answer.arrive(() -> "done");
        answer.cancelAtHandle();

        assertThat(cancelled).hasValue(0);
    }
}

package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.actor.Status;
import akka.actor.Terminated;
import akka.serialization.Serialization;
import akka.testkit.javadsl.TestKit;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The reference that an actor gets in place of its caller's acts as that one does. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StandInTest {

    /** Has neither {@code equals} nor a serializer. */
    static final class Booking {
        final ActorRef replyTo;

        Booking(ActorRef replyTo) {
            this.replyTo = replyTo;
        }
    }

    /** Watches each caller, and leaves the reply to the test. */
    static final class Porter extends AbstractActor {
        private final BlockingQueue<Object> seen;

        Porter(BlockingQueue<Object> seen) {
            this.seen = seen;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Booking.class, booking -> seen.add(booking.replyTo))
                    .match(String.class, any -> seen.add(getContext().watch(getSender())))
                    .match(Terminated.class, seen::add)
                    .build();
        }
    }

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final NearAndFar nodes =
            new NearAndFar("swell.deployments { paths {}, watching {}, bookings {} }", it -> it, it -> it);

    @AfterAll
    void stop() {
        nodes.close();
    }

    @Test
    void thePathOfALocalSenderHasTheNodesAddress() throws InterruptedException {
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        TestKit caller = new TestKit(nodes.near.system().classicSystem());

        caller.send(router(nodes.near, "paths", seen), "hello");

        assertThat(Serialization.serializedActorPath((ActorRef) next(seen)))
                .startsWith(nodes.near.system().address().toString())
                .isEqualTo(Serialization.serializedActorPath(caller.getRef()));
    }

    @Test
    void watchingARemoteCallerIsNoReply() throws InterruptedException {
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        TestKit parent = new TestKit(nodes.far.system().classicSystem());
        ActorRef caller = parent.childActorOf(Props.empty());
        router(nodes.far, "watching", seen).tell("hello", caller);
        ActorRef standIn = (ActorRef) next(seen);
        nodes.far.system().classicSystem().stop(caller);
        assertThat(((Terminated) next(seen)).getActor()).isEqualTo(standIn);

        standIn.tell(new Status.Failure(new IllegalStateException("too late")), ActorRef.noSender());

        awaitOneFailure("watching");
    }

    @Test
    void aPlainClassFromAnotherNodeIsWatched() throws InterruptedException {
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        TestKit caller = new TestKit(nodes.far.system().classicSystem());
        router(nodes.far, "bookings", seen).tell(new Booking(caller.getRef()), ActorRef.noSender());

        ((ActorRef) next(seen)).tell(new Status.Failure(new IllegalStateException("full")), ActorRef.noSender());

        caller.expectMsgClass(PATIENCE, Status.Failure.class);
        awaitOneFailure("bookings");
    }

    private static Object next(BlockingQueue<Object> seen) throws InterruptedException {
        return Objects.requireNonNull(seen.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }

    private ActorRef router(Swell caller, String deployment, BlockingQueue<Object> seen) {
        nodes.both()
                .forEach(node -> Swell.node(node.system())
                        .actor(deployment, Object.class, Props.create(Porter.class, seen))
                        .start());
        return new TestKit(caller.system().classicSystem()).childActorOf(caller.routerProps(deployment));
    }

    /** Only a message that is still open can fail by its reply. */
    private void awaitOneFailure(String deployment) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(nodes.near
                                .status(PATIENCE)
                                .toCompletableFuture()
                                .join()
                                .deployments())
                        .filteredOn(it -> it.deployment().name().equals(deployment))
                        .extracting(it -> it.failed())
                        .containsExactly(1L));
    }
}

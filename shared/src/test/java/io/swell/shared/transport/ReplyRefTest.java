package io.swell.shared.transport;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.DeadLetter;
import akka.actor.Status;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class ReplyRefTest {

    private static final Duration LONG = Duration.ofSeconds(60);
    private static final ActorTestKit HERE = start();

    private final CompletableFuture<Object> reply = new CompletableFuture<>();
    private final ActorRef<Object> ref = ReplyRef.completing(reply, HERE.system());

    private static ActorTestKit start() {
        return ActorTestKit.create(ConfigFactory.parseString("""
                        akka.actor.provider = cluster
                        akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                        akka.cluster.jmx.enabled = off
                        """));
    }

    @AfterAll
    static void stop() {
        HERE.shutdownTestKit();
    }

    @Test
    void theFirstReplyCountsAndTheSecondIsADeadLetter() {
        TestProbe<DeadLetter> letters = HERE.createTestProbe();
        HERE.system().classicSystem().eventStream().subscribe(Adapter.toClassic(letters.getRef()), DeadLetter.class);

        ref.tell("first");
        ref.tell("second");

        assertThat(reply).isCompletedWithValue("first");
        letters.awaitAssert(
                LONG, () -> assertThat(letters.receiveMessage().message()).isEqualTo("second"));
    }

    @Test
    void unwrapsAClassicSuccess() {
        ref.tell(new Status.Success("tea"));

        assertThat(reply).isCompletedWithValue("tea");
    }

    @Test
    void failsWithAClassicFailure() {
        ref.tell(new Status.Failure(new IOException()));

        assertThat(reply).failsWithin(LONG).withThrowableThat().withCauseInstanceOf(IOException.class);
    }

    @Test
    void takesAReplyFromAnotherSystem() {
        ActorTestKit there = start();
        try {
            resolvedIn(there).tell("from afar");

            assertThat(reply).succeedsWithin(LONG).isEqualTo("from afar");
        } finally {
            there.shutdownTestKit();
        }
    }

    @Test
    void equalsOnlyItsOwnCopies() {
        assertThat(ref)
                .isEqualTo(resolvedIn(HERE))
                .isNotEqualTo(ReplyRef.completing(new CompletableFuture<>(), HERE.system()));
    }

    @Test
    void watchersLearnThatItWasGivenUp() {
        TestProbe<String> events = HERE.createTestProbe();
        HERE.spawn(Behaviors.<String>setup(context -> {
            context.watchWith(ref, "ended");
            events.getRef().tell("watching");
            return Behaviors.monitor(String.class, events.getRef(), Behaviors.ignore());
        }));
        events.expectMessage(LONG, "watching");
        events.expectNoMessage();

        reply.cancel(false);

        events.expectMessage(LONG, "ended");
    }

    @Test
    void hasEndedForAWatcherThatComesAfterTheReply() {
        ref.tell("tea");

        HERE.createTestProbe().expectTerminated(ref, LONG);
    }

    @Test
    void canBeLoggedAfterItsSystemHasEnded() {
        ActorTestKit ended = ActorTestKit.create();
        ActorRef<Object> late = ReplyRef.completing(reply, ended.system());
        ended.shutdownTestKit();

        assertThat(late.toString()).contains(ended.system().name());
    }

    private ActorRef<Object> resolvedIn(ActorTestKit kit) {
        return ActorRefResolver.get(kit.system())
                .resolveActorRef(ActorRefResolver.get(HERE.system()).toSerializationFormat(ref));
    }
}

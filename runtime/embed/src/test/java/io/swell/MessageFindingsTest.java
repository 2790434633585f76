package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.testkit.javadsl.TestKit;
import io.swell.replica.Routee;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The status says what Swell cannot see of a router's messages. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MessageFindingsTest {

    record Origin(String desk, ActorRef replyTo) {}

    record Claim(Origin origin) {}

    record Notice(Optional<ActorRef> replyTo) {}

    record Mail(List<String> replyTo) {}

    record Offer(AtomicBoolean isOpen, ActorRef replyTo) {
        Offer {
            if (!isOpen.get()) {
                throw new IllegalStateException("closed");
            }
        }
    }

    static final class Slip {
        final ActorRef replyTo;

        Slip(ActorRef replyTo) {
            this.replyTo = replyTo;
        }
    }

    static final class OnlyTexts extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().match(String.class, text -> {}).build();
        }
    }

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final NearAndFar nodes = new NearAndFar("""
            swell.deployments { typed {}, classic {}, offers {} }
            swell.deployments.claims { autoscaling { min-replicas = 1, max-replicas = 2, slo.wait = 1m } }
            """, it -> it, it -> it);
    private final TestKit caller = new TestKit(nodes.near.system().classicSystem());

    @AfterAll
    void stop() {
        nodes.close();
    }

    @Test
    void anUnwatchedClassIsNamedAndNoLongerCalledInTime() {
        ActorRef router = router("claims", Routee.of(Behaviors.ignore()));
        send(router, new Mail(List.of("a@example.com")));
        awaitStatus(
                "claims",
                status -> assertThat(status.lateness()).get().asString().contains("no message is late"));

        send(
                router,
                new Claim(new Origin("north", caller.getRef())),
                new Notice(Optional.empty()),
                new Slip(caller.getRef()));

        awaitStatus("claims", status -> {
            assertThat(status.reason())
                    .contains(
                            Claim.class.getName() + " (its origin.replyTo",
                            Notice.class.getName(),
                            Slip.class.getName())
                    .doesNotContain(Mail.class.getName() + " (");
            assertThat(status.lateness()).isEmpty();
            assertThat(status.unmeasured()).get().asString().contains("replies are not seen");
        });
    }

    @Test
    void aRecordIsNamedOnlyUntilItHasBeenCopied() {
        ActorRef router = router("offers", Routee.of(Behaviors.ignore()));
        Offer closed = new Offer(new AtomicBoolean(true), caller.getRef());
        closed.isOpen().set(false);
        send(router, closed);
        awaitStatus("offers", status -> assertThat(status.reason()).contains("replies to " + Offer.class.getName()));

        send(router, new Offer(new AtomicBoolean(true), caller.getRef()), closed);

        awaitStatus("offers", status -> assertThat(status.reason()).doesNotContain("cannot see"));
    }

    @Test
    void unhandledMessagesAreCountedAndNamed() {
        Routee<Object> typed = Routee.of(Behaviors.receive(Object.class)
                .onMessage(String.class, text -> Behaviors.same())
                .build());

        send(router("typed", typed), "a", 1, 2L, 3, "b");
        send(router("classic", Routee.ofClassic(Props.create(OnlyTexts.class))), "a", 1, 2L, 3, "b");

        for (String deployment : List.of("typed", "classic")) {
            awaitStatus(deployment, status -> {
                assertThat(status.reason()).contains("3 messages were unhandled: java.lang.Integer, java.lang.Long");
                assertThat(status.reason()).doesNotContain("String");
                assertThat(status.failed()).isZero();
            });
        }
    }

    private static void send(ActorRef router, Object... messages) {
        Stream.of(messages).forEach(message -> router.tell(message, ActorRef.noSender()));
    }

    private ActorRef router(String deployment, Routee<Object> routee) {
        Swell.node(nodes.near.system()).actor(deployment, Object.class, routee).start();
        return caller.childActorOf(nodes.near.routerProps(deployment));
    }

    /** As the other node gets it. */
    private void awaitStatus(String deployment, Consumer<DeploymentStatus> check) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(nodes.far
                                .status(PATIENCE)
                                .toCompletableFuture()
                                .join()
                                .deployments())
                        .filteredOn(it -> it.deployment().name().equals(deployment))
                        .singleElement()
                        .satisfies(check));
    }
}

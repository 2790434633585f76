package io.swell.replica.turns;

import static io.swell.replica.life.ReplicaFixture.REPLICA;
import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.actor.StashOverflowException;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.internal.InterceptorImpl;
import akka.actor.typed.javadsl.Behaviors;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.ProducesMessageQueue;
import akka.dispatch.RequiresMessageQueue;
import akka.dispatch.UnboundedMailbox;
import akka.pattern.BackoffOpts;
import akka.pattern.BackoffSupervisor;
import akka.routing.RoundRobinPool;
import com.typesafe.config.Config;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.Routee;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.life.ReplicaFixture;
import io.swell.replica.routees.RouteeHandler;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.runs.RunReceipt.FailedMessage;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;
import scala.Option;

/** Akka runs a replica's actor as it runs any other. */
final class ActorMailboxTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private static final String SETTINGS = """
            noting.mailbox-type = "%1$s"
            noting-threads { type = Dispatcher, mailbox-type = "%1$s" }
            insisting-threads { type = Dispatcher, mailbox-requirement = "%2$s" }
            small-stash { mailbox-type = akka.dispatch.UnboundedDequeBasedMailbox, stash-capacity = 2 }
            akka.actor.mailbox.requirements { "%2$s" = noting }
            akka.actor.deployment { "/*/handler-3".mailbox = noting, "/*/handler-3/*/actor-3".mailbox = noting }
            """.formatted(Noting.class.getName(), Notes.class.getName());

    /** What has entered any {@link Noting} mailbox. */
    private static final Queue<Object> ENQUEUED = new ConcurrentLinkedQueue<>();

    /** A program's own kind of queue. */
    public interface Notes {}

    /** A program's mailbox. */
    public static final class Noting implements MailboxType, ProducesMessageQueue<NotingQueue> {
        public Noting(ActorSystem.Settings settings, Config config) {}

        @Override
        public MessageQueue create(Option<akka.actor.ActorRef> owner, Option<ActorSystem> system) {
            return new NotingQueue();
        }
    }

    static final class NotingQueue implements MessageQueue, Notes {
        private final MessageQueue plain = new UnboundedMailbox.MessageQueue();

        @Override
        public void enqueue(akka.actor.ActorRef receiver, Envelope envelope) {
            ENQUEUED.add(envelope.message());
            plain.enqueue(receiver, envelope);
        }

        @Override
        public Envelope dequeue() {
            return plain.dequeue();
        }

        @Override
        public int numberOfMessages() {
            return 0;
        }

        @Override
        public boolean hasMessages() {
            return plain.hasMessages();
        }

        @Override
        public void cleanUp(akka.actor.ActorRef owner, MessageQueue deadLetters) {
            plain.cleanUp(owner, deadLetters);
        }
    }

    private class Clerk extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("name", any -> note(getSelf().path().name()))
                    .matchEquals("remind", any -> getSelf().tell("reminder", getSelf()))
                    .matchEquals("spin", any -> getSelf().tell("spin", getSelf()))
                    .matchEquals("bad", any -> {
                        throw new IllegalArgumentException("bad");
                    })
                    .matchEquals("deep", any -> {
                        throw new StackOverflowError("deep");
                    })
                    .matchAny(ActorMailboxTest.this::note)
                    .build();
        }
    }

    private final class Demanding extends Clerk implements RequiresMessageQueue<Notes> {}

    private final class Hoarder extends AbstractActorWithStash {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchAny(message -> {
                        try {
                            stash();
                        } catch (StashOverflowException full) {
                            note(message);
                        }
                    })
                    .build();
        }
    }

    private final ReplicaFixture fixture = new ReplicaFixture(SETTINGS);
    private final TestProbe<Object> seen = fixture.kit.createTestProbe();
    private final Props clerk = Props.create(Clerk.class, Clerk::new);

    @AfterEach
    void close() {
        fixture.close();
        ENQUEUED.clear();
    }

    private void note(Object event) {
        seen.getRef().tell(event);
    }

    private Routee<Object> routee(String kind) {
        return kind.equals("classic")
                ? Routee.ofClassic(clerk)
                : Routee.of(Behaviors.receive((context, message) -> {
                    if (message.equals("remind")) {
                        context.getSelf().tell("reminder");
                    } else {
                        note(message.equals("name") ? context.getSelf().path().name() : message);
                    }
                    return Behaviors.same();
                }));
    }

    @Test
    void theMdcIsClearedAfterEachMessageOfARun() {
        ActorRef<ReplicaCommand> replica = fixture.routee(Routee.of(Behaviors.receive((context, user) -> {
            context.getLog().debug("a visit");
            note(String.valueOf(MDC.get("user")));
            MDC.put("user", (String) user);
            return Behaviors.same();
        })));

        fixture.route(replica, "ann", "bob", "cem");

        assertThat(seen.receiveSeveralMessages(3)).containsOnly("null");
    }

    /** Akka Persistence looks for its behavior in this way. */
    @Test
    void theContextKnowsTheActorsPresentBehavior() {
        Behavior<Object> second = Behaviors.receive((context, message) -> {
            Behavior<?> found = context.asScala().currentBehavior();
            while (found instanceof InterceptorImpl<?, ?> layer) {
                found = layer.nestedBehavior();
            }
            note(found);
            return Behaviors.same();
        });

        fixture.route(fixture.routee(Routee.of(Behaviors.receiveMessage(message -> second))), "a", "b");

        assertThat(seen.receiveMessage()).isSameAs(second);
    }

    @ParameterizedTest
    @ValueSource(strings = {"props", "dispatcher", "class"})
    void theProgramsMailboxHasOnlyTheActorsOwnMessages(String chosenBy) {
        Props props = switch (chosenBy) {
            case "props" -> clerk.withMailbox("noting");
            case "dispatcher" -> clerk.withDispatcher("noting-threads");
            default -> Props.create(Demanding.class, Demanding::new);
        };

        fixture.route(fixture.routee(Routee.ofClassic(props)), "a", "remind", "b");

        assertThat(fixture.receipt().taken()).isEqualTo(3);
        assertThat(seen.receiveSeveralMessages(3)).containsExactly("a", "reminder", "b");
        assertThat(ENQUEUED).containsExactly("reminder");
    }

    @ParameterizedTest
    @ValueSource(strings = {"below a supervisor", "on a dispatcher that insists"})
    void aMailboxThatSwellCannotSurroundGetsNoMessageOfSwellsEither(String where) {
        Props props = where.equals("below a supervisor")
                ? BackoffSupervisor.props(BackoffOpts.onFailure(clerk.withMailbox("noting"), "clerk", HOUR, HOUR, 0))
                : clerk.withDispatcher("insisting-threads");

        fixture.route(fixture.routee(Routee.ofClassic(props)), "a", "b", "bad");

        assertThat(fixture.receipt().failures())
                .containsExactly(new FailedMessage(2, "IllegalArgumentException", "bad"));
        assertThat(ENQUEUED).containsExactly("a", "b", "bad");
    }

    @ParameterizedTest
    @ValueSource(strings = {"typed", "classic"})
    void aNodesActorsHaveDifferentNamesAndANewOneTakesAFreeOne(String kind) {
        String first = kind.equals("typed") ? "handler" : "actor";
        ActorRef<ReplicaCommand> oldest = fixture.routee(routee(kind));
        fixture.route(oldest, "name");
        seen.expectMessage(first);
        fixture.route(fixture.routee(routee(kind)), "name");
        seen.expectMessage(first + "-2");

        fixture.kit.stop(oldest);
        fixture.route(fixture.routee(routee(kind)), "name");

        seen.expectMessage(first);
    }

    @ParameterizedTest
    @ValueSource(strings = {"typed", "classic"})
    void aMailboxFromAkkasDeploymentSectionIsSurroundedToo(String kind) {
        fixture.routee(routee(kind));
        fixture.routee(routee(kind));

        fixture.route(fixture.routee(routee(kind)), "remind");

        seen.expectMessage("reminder");
        assertThat(ENQUEUED).containsExactly("reminder");
    }

    @Test
    void aStashHasTheCapacityOfItsMailbox() {
        Props hoarder = Props.create(Hoarder.class, Hoarder::new).withMailbox("small-stash");

        fixture.route(fixture.routee(Routee.ofClassic(hoarder)), "a", "b", "c");

        seen.expectMessage("c");
    }

    @Test
    void anActorThatKeepsSendingToItselfStillGetsItsRequests() {
        fixture.route(fixture.routee(routee("classic")), "spin", "a", "b");

        assertThat(seen.receiveSeveralMessages(2)).containsExactly("a", "b");
    }

    @Test
    void aFatalErrorOnlyRestartsAClassicActor() {
        fixture.route(fixture.routee(routee("classic")), "deep", "a");

        assertThat(fixture.receipt().failures()).containsExactly(new FailedMessage(0, "StackOverflowError", "deep"));
        seen.expectMessage("a");
    }

    @Test
    void theRouteesOfAPoolGetItsMessages() {
        fixture.route(fixture.routee(Routee.ofClassic(new RoundRobinPool(2).props(clerk))), "name", "name");

        assertThat(seen.receiveSeveralMessages(2)).containsExactlyInAnyOrder("$a", "$b");
        assertThat(fixture.receipt().failures()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"no license", "nowhere"})
    void aClassicActorThatCannotBeCreatedIsAFailedStartWithItsCause(String cause) {
        Props props = cause.equals("nowhere")
                ? clerk.withMailbox(cause)
                : Props.create(Clerk.class, () -> {
                    throw new IllegalStateException(cause);
                });

        fixture.spawn(context -> new RouteeHandler<>(Object.class, Routee.ofClassic(props), context.system()));

        assertThat(fixture.host.expectMessageClass(ReplicaNews.Failed.class).detail())
                .contains(cause);
    }

    @Test
    void noThreadWaitsForClassicActorsOnTheirOwnDispatcher() {
        CountDownLatch connection = new CountDownLatch(1);
        Props blocking = Props.create(Clerk.class, () -> new Clerk() {
                    @Override
                    public Receive createReceive() {
                        return receiveBuilder()
                                .matchAny(message -> {
                                    note(message);
                                    connection.await();
                                })
                                .build();
                    }
                })
                .withDispatcher("akka.actor.default-blocking-io-dispatcher");
        try {
            for (int i = 0; i < 6; i++) { // the replicas have four threads
                fixture.route(fixture.routee(Routee.ofClassic(blocking)), i);
                seen.expectMessage(i);
            }
        } finally {
            connection.countDown();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"typed", "classic"})
    void aCatchUpWaitsForTheMessagesThatWereSentStraightToTheActor(String kind) {
        RouteeHandler<Object> handler = new RouteeHandler<>(Object.class, routee(kind), fixture.kit.system());
        fixture.spawn(context -> handler);
        fixture.host.expectMessage(new ReplicaNews.Started(REPLICA));

        for (int i = 0; i < 500; i++) {
            handler.actor().ref().tell(i);
        }
        handler.actor().catchUp().thenRun(() -> note("caught up"));

        assertThat(seen.receiveSeveralMessages(501)).endsWith(499, "caught up");
    }

    @Test
    void anActorAlsoRunsInAContextThatTheProgramHasWrapped() {
        AtomicReference<ReplicaContext> swells = new AtomicReference<>();
        ReplicaContext wrapped = (ReplicaContext) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ReplicaContext.class},
                (proxy, method, arguments) -> method.invoke(swells.get(), arguments));
        RouteeHandler<Object> inner = new RouteeHandler<>(Object.class, routee("typed"), fixture.kit.system());
        ActorRef<ReplicaCommand> replica = fixture.running(new RequestHandler<Object, Done>() {
            @Override
            public CompletionStage<Void> start(ReplicaContext context) {
                swells.set(context);
                return inner.start(wrapped);
            }

            @Override
            public CompletionStage<Done> handle(Object request, RequestContext context) {
                return inner.handle(request, context);
            }
        });

        replica.tell(fixture.request(1, "name"));

        seen.expectMessage("handler");
    }
}

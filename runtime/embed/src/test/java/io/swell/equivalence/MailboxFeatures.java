package io.swell.equivalence;

import static io.swell.equivalence.Feature.classic;
import static io.swell.equivalence.Feature.onAsk;
import static io.swell.equivalence.Feature.props;
import static io.swell.equivalence.Feature.reacting;
import static io.swell.equivalence.Feature.reply;
import static io.swell.equivalence.Feature.setup;

import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.actor.StashOverflowException;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.javadsl.Behaviors;
import akka.dispatch.ControlMessage;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.PriorityGenerator;
import akka.dispatch.ProducesMessageQueue;
import akka.dispatch.RequiresMessageQueue;
import akka.dispatch.UnboundedMailbox;
import akka.dispatch.UnboundedStablePriorityMailbox;
import com.typesafe.config.Config;
import java.util.List;
import java.util.stream.Stream;
import scala.Option;

/** Akka's chapters on mailboxes. */
final class MailboxFeatures {

    static final String SETTINGS = """
            shortest-first.mailbox-type = "io.swell.equivalence.MailboxFeatures$ShortestFirst"
            stamping.mailbox-type = "io.swell.equivalence.MailboxFeatures$Stamping"
            akka.actor.mailbox.requirements."io.swell.equivalence.MailboxFeatures$Stamps" = stamping
            control-first.mailbox-type = "akka.dispatch.UnboundedControlAwareMailbox"
            two-at-most { mailbox-type = "akka.dispatch.NonBlockingBoundedMailbox", mailbox-capacity = 2 }
            small-stash { mailbox-type = "akka.dispatch.UnboundedDequeBasedMailbox", stash-capacity = 2 }
            sorting-dispatcher { type = Dispatcher, mailbox-type = "io.swell.equivalence.MailboxFeatures$ShortestFirst" }
            """;

    /** Knows only texts. */
    public static final class ShortestFirst extends UnboundedStablePriorityMailbox {
        public ShortestFirst(ActorSystem.Settings unusedSettings, Config unused) {
            super(new PriorityGenerator() {
                @Override
                public int gen(Object message) {
                    return ((String) message).length();
                }
            });
        }
    }

    interface Stamps {}

    /** Turns whatever passes through it into a text, so that its actor shows that. */
    @SuppressWarnings("serial") // never serialized
    static final class StampingQueue extends UnboundedMailbox.MessageQueue implements Stamps {
        @Override
        public void enqueue(ActorRef receiver, Envelope letter) {
            super.enqueue(receiver, letter.copy("stamped " + letter.message(), letter.sender()));
        }
    }

    public static final class Stamping implements MailboxType, ProducesMessageQueue<StampingQueue> {
        public Stamping(ActorSystem.Settings unusedSettings, Config unused) {}

        @Override
        public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
            return new StampingQueue();
        }
    }

    private enum Urgent implements ControlMessage {
        ALARM
    }

    private MailboxFeatures() {}

    /** At "fill", it sends itself these messages. */
    private static Props filling(Trace trace, Object... own) {
        return props(trace, (actor, message, same) -> {
            if (message.equals("fill")) {
                Stream.of(own).forEach(each -> actor.getSelf().tell(each, actor.getSelf()));
            } else if (message.equals("hold")) {
                trace.hold();
            } else {
                trace.actor(message);
            }
        });
    }

    static Feature sortsItsOwnMessagesByPriority() {
        return classic(trace -> filling(trace, "ccc", "a", "bb").withMailbox("shortest-first"))
                .whenSent("fill")
                .shows("actor: a", "actor: bb", "actor: ccc");
    }

    static Feature takesItsMailboxFromItsDispatcher() {
        return classic(trace -> filling(trace, "ccc", "a", "bb").withDispatcher("sorting-dispatcher"))
                .whenSent("fill")
                .shows("actor: a", "actor: bb", "actor: ccc");
    }

    static Feature sortsTheRoutersMessagesByPriority() {
        return classic(trace -> filling(trace).withMailbox("shortest-first"))
                .when(caller -> caller.sendWhileHeld("ccc", "a", "bb"))
                .shows("actor: holds", "actor: a", "actor: bb", "actor: ccc")
                .butWithSwell(Difference.MAILBOX, "actor: holds", "actor: ccc", "actor: a", "actor: bb");
    }

    static Feature takesItsOwnControlMessagesFirst() {
        return classic(trace -> filling(trace, "a", Urgent.ALARM).withMailbox("control-first"))
                .whenSent("fill")
                .shows("actor: ALARM", "actor: a");
    }

    static Feature dropsItsOwnMessagesBeyondItsBound() {
        return classic(trace -> filling(trace, "a", "b", trace.mark("c")).withMailbox("two-at-most"))
                .whenSent("fill")
                .shows("actor: a", "actor: b", "dead letter: c");
    }

    static Feature dropsTheRoutersMessagesBeyondItsBound() {
        return classic(trace -> filling(trace).withMailbox("two-at-most"))
                .when(caller -> caller.sendWhileHeld("a", "b", caller.trace.mark("c")))
                .shows("actor: holds", "actor: a", "actor: b", "dead letter: c")
                .butWithSwell(Difference.MAILBOX, "actor: holds", "actor: a", "actor: b", "actor: c");
    }

    static Feature requiresAMailboxOfItsOwn() {
        final class Demanding extends AbstractActor implements RequiresMessageQueue<Stamps> {
            private final Trace trace;

            Demanding(Trace trace) {
                this.trace = trace;
                getSelf().tell("own", getSelf());
            }

            @Override
            public Receive createReceive() {
                return receiveBuilder().matchAny(trace::actor).build();
            }
        }
        return classic(trace -> Props.create(Demanding.class, () -> new Demanding(trace)))
                .shows("actor: stamped own");
    }

    static Feature seesTheRoutersMessagesInItsMailbox() {
        return classic(trace -> filling(trace).withMailbox("stamping"))
                .whenSent("a", "b")
                .shows("actor: stamped a", "actor: stamped b")
                .butWithSwell(Difference.MAILBOX, "actor: a", "actor: b");
    }

    static Feature limitsItsStashInItsMailboxSettings() {
        final class Hoarder extends AbstractActorWithStash {
            @Override
            public Receive createReceive() {
                return receiveBuilder()
                        .matchAny(message -> {
                            try {
                                stash();
                            } catch (StashOverflowException full) {
                                reply(this, "no room for " + message);
                            }
                        })
                        .build();
            }
        }
        return classic(trace -> Props.create(Hoarder.class, Hoarder::new).withMailbox("small-stash"))
                .whenSent("a", "b", "c")
                .shows("caller: no room for c");
    }

    static Feature hasAChildWhoseMailboxSeesOnlyItsMessages() {
        Feature.Reaction working = (child, work, trace) -> {
            if (work.equals("stamped hold")) {
                trace.hold();
            } else {
                trace.note("child", work);
            }
        };
        return reacting((actor, message, trace) -> {
                    actor.getContext()
                            .findChild("worker")
                            .orElseGet(() -> actor.getContext()
                                    .actorOf(props(trace, working).withMailbox("stamping"), "worker"))
                            .tell(message, actor.getSelf());
                    trace.note("parent", message);
                })
                .when(caller -> {
                    caller.router.tell("hold", ActorRef.noSender());
                    caller.await("actor: holds");
                    caller.router.tell("a", ActorRef.noSender());
                    caller.await("parent: a");
                    caller.trace.release();
                })
                .shows("parent: hold", "actor: holds", "parent: a", "child: stamped a");
    }

    static Feature hasATypedChildWithABoundedMailbox() {
        return setup((context, trace) -> onAsk(ask -> {
                    context.spawnAnonymous(
                            Behaviors.<Object>setup(child -> {
                                List.of("a", "b", trace.mark("c")).forEach(child.getSelf()::tell);
                                return Behaviors.receiveMessage(ask::answer);
                            }),
                            MailboxSelector.fromConfig("two-at-most"));
                    return Behaviors.same();
                }))
                .whenSent("a")
                .shows("caller: a", "caller: b", "dead letter: c");
    }
}

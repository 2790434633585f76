package io.swell.bench.soak;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.bench.soak.Journal.Event;
import io.swell.handle.ActorHandle;
import io.swell.handle.CallOptions;
import io.swell.replica.RequestHandler;
import java.time.Duration;

/** Two deployments of actors. Each actor of the first calls the second through a handle that it spawns. */
final class SoakChain {

    static final String FIRST = "first-link";
    static final String SECOND = "second-link";

    /** After a kill, the second link can have to wait for a new node of the pool. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    static final CallOptions OPTIONS = CallOptions.defaults().withTimeout(TIMEOUT);

    private static final Duration WORK = Duration.ofMillis(200);

    private sealed interface Command {}

    private record Begin(long call, ActorRef<StatusReply<Long>> replyTo) implements Command {}

    private record Finish(StatusReply<Long> reply, ActorRef<StatusReply<Long>> replyTo) implements Command {}

    private record Multiply(long call, ActorRef<Long> replyTo) {}

    private SoakChain() {}

    /** Each link changes the number, so that the caller notices a link that was left out. */
    static long rightAnswer(long call) {
        return 2 * call + 1;
    }

    static void register(NodeBuilder node, Journal journal) {
        node.handler(FIRST, replica -> {
            journal.note(Event.REPLICA, replica.replica());
            return RequestHandler.ofBehaviorWithStatus(Long.class, Long.class, first(journal), Begin::new);
        });
        node.handler(SECOND, replica -> {
            journal.note(Event.REPLICA, replica.replica());
            return RequestHandler.ofBehavior(Long.class, Long.class, second(journal), Multiply::new);
        });
    }

    /** Passes a failure on as it is: its text names a lost replica of the second link, which can excuse it. */
    private static Behavior<Command> first(Journal journal) {
        return Behaviors.setup(context -> {
            ActorRef<ActorHandle<Long, Long>> second = context.spawn(
                    Swell.get(context.getSystem()).handleBehavior(SECOND, Long.class, Long.class), SECOND);
            return Behaviors.receive(Command.class)
                    .onMessage(Begin.class, begin -> {
                        journal.note(Event.CALL, begin.call());
                        context.askWithStatus(
                                Long.class,
                                second,
                                TIMEOUT.plusSeconds(1),
                                replyTo -> new ActorHandle.Call<>(begin.call(), OPTIONS, replyTo),
                                (product, failure) -> new Finish(
                                        failure == null ? StatusReply.success(product + 1) : StatusReply.error(failure),
                                        begin.replyTo()));
                        return Behaviors.same();
                    })
                    .onMessage(Finish.class, finish -> {
                        finish.replyTo().tell(finish.reply());
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    /** Replies later, so that kills and drains find open calls in both links. */
    private static Behavior<Multiply> second(Journal journal) {
        return Behaviors.receive((context, multiply) -> {
            journal.note(Event.NESTED_CALL, multiply.call());
            context.scheduleOnce(WORK, multiply.replyTo(), 2 * multiply.call());
            return Behaviors.same();
        });
    }
}

package io.swell.equivalence;

import static io.swell.equivalence.Trace.PATIENCE;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.actor.Identify;
import akka.actor.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.pattern.Patterns;
import io.swell.equivalence.Protocol.Ask;
import java.util.Collections;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** The side of a play that sends to the pool or router. It traces each reply as {@code caller: reply}. */
final class Caller {

    final ActorSystem system;
    final Trace trace;
    final ActorRef router;
    final ActorRef self;
    private final boolean isTyped;

    Caller(ActorSystem system, Props router, boolean isTyped, Trace trace) {
        this.system = system;
        this.trace = trace;
        this.isTyped = isTyped;
        this.router = spawn(router, "router");
        this.self = witness("caller");
    }

    /** An actor on the caller's node, which traces what it gets under this name. */
    ActorRef witness(String name) {
        return spawn(Feature.props(trace, (actor, message, same) -> trace.note(name, message)), name);
    }

    ActorRef spawn(Props props, String name) {
        return ((ExtendedActorSystem) system).systemActorOf(props, trace.id() + "-" + name);
    }

    akka.actor.typed.ActorRef<Object> replyTo() {
        return Adapter.toTyped(self);
    }

    /** A typed actor gets each text in an {@link Ask}, and a classic one with a sender. */
    void send(String... texts) {
        for (String text : texts) {
            sendFrom(self, text);
        }
    }

    void sendFrom(ActorRef sender, String text) {
        router.tell(isTyped ? new Ask(text, Adapter.toTyped(sender)) : text, isTyped ? ActorRef.noSender() : sender);
    }

    void tell(Object message) {
        router.tell(message, isTyped ? ActorRef.noSender() : self);
    }

    /** The reply is not traced. */
    Object ask(String text) throws InterruptedException, ExecutionException {
        return (isTyped
                        ? Patterns.askWithReplyTo(router, replyTo -> new Ask(text, Adapter.toTyped(replyTo)), PATIENCE)
                        : Patterns.ask(router, text, PATIENCE))
                .toCompletableFuture()
                .get();
    }

    /** Sends "hold", and the texts while the actor is in {@link Trace#hold}. */
    void sendWhileHeld(String... texts) throws InterruptedException, ExecutionException {
        send("hold");
        await("actor: holds");
        send(texts);
        awaitRouter();
        trace.release();
    }

    /** Waits until the router has passed on all that it was sent. */
    void awaitRouter() throws InterruptedException, ExecutionException {
        Patterns.ask(router, new Identify(0), PATIENCE).toCompletableFuture().get();
    }

    void await(String line) throws InterruptedException {
        await(line, 1);
    }

    void await(String line, int times) throws InterruptedException {
        trace.await(line, lines -> Collections.frequency(lines, line) >= times);
    }

    /** Traces a finding of the script itself. */
    void note(@Nullable Object what) {
        trace.note("script", what);
    }
}

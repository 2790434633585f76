package io.swell.shared.transport;

import akka.actor.ActorPath;
import akka.actor.ActorRefProvider;
import akka.actor.InternalActorRef;
import akka.dispatch.sysmsg.SystemMessage;
import scala.collection.Iterator;

/** A reference that takes its messages itself, and in all else is another one: it equals that, and is watched and serialized as that. */
@SuppressWarnings("serial") // never serialized by Java
public abstract class ForwardingRef extends InternalActorRef {

    /** Always the same one. */
    protected abstract InternalActorRef target();

    @Override
    public ActorPath path() {
        return target().path();
    }

    @Override
    public ActorRefProvider provider() {
        return target().provider();
    }

    @Override
    public void sendSystemMessage(SystemMessage message) {
        target().sendSystemMessage(message);
    }

    @Override
    public InternalActorRef getParent() {
        return target().getParent();
    }

    @Override
    public InternalActorRef getChild(Iterator<String> names) {
        return target().getChild(names);
    }

    @Override
    public boolean isLocal() {
        return target().isLocal();
    }

    @Override
    @SuppressWarnings("deprecation") // Akka still requires it
    public boolean isTerminated() {
        return target().isTerminated();
    }

    @Override
    public void start() {
        target().start();
    }

    @Override
    public void resume(Throwable cause) {
        target().resume(cause);
    }

    @Override
    public void suspend() {
        target().suspend();
    }

    @Override
    public void restart(Throwable cause) {
        target().restart(cause);
    }

    @Override
    public void stop() {
        target().stop();
    }
}

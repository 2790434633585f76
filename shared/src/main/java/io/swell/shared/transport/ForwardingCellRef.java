package io.swell.shared.transport;

import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorRefProvider;
import akka.actor.ActorRefWithCell;
import akka.actor.Cell;
import akka.actor.InternalActorRef;
import akka.dispatch.sysmsg.SystemMessage;
import scala.collection.Iterator;
import scala.collection.immutable.Iterable;

/**
 * A {@link ForwardingRef} to a local actor, with the superclass of such an actor's reference. Akka finds the actor's system only
 * through that, as when {@code Serialization.serializedActorPath} adds the node's address.
 */
@SuppressWarnings("serial") // Java serializes what the inner one gives it
final class ForwardingCellRef extends ActorRefWithCell {

    final ForwardingRef inner;
    private final ActorRefWithCell target;

    ForwardingCellRef(ForwardingRef inner, ActorRefWithCell target) {
        this.inner = inner;
        this.target = target;
    }

    @Override
    public void $bang(Object message, ActorRef sender) {
        inner.$bang(message, sender);
    }

    @Override
    public ActorPath path() {
        return inner.path();
    }

    @Override
    public void sendSystemMessage(SystemMessage message) {
        inner.sendSystemMessage(message);
    }

    private Object writeReplace() {
        return inner;
    }

    @Override
    public Cell underlying() {
        return target.underlying();
    }

    @Override
    public Iterable<ActorRef> children() {
        return target.children();
    }

    @Override
    public InternalActorRef getSingleChild(String name) {
        return target.getSingleChild(name);
    }

    @Override
    public ActorRefProvider provider() {
        return inner.provider();
    }

    @Override
    public InternalActorRef getParent() {
        return inner.getParent();
    }

    @Override
    public InternalActorRef getChild(Iterator<String> names) {
        return inner.getChild(names);
    }

    @Override
    public boolean isLocal() {
        return inner.isLocal();
    }

    @Override
    @SuppressWarnings("deprecation") // Akka still requires it
    public boolean isTerminated() {
        return inner.isTerminated();
    }

    @Override
    public void start() {
        inner.start();
    }

    @Override
    public void resume(Throwable cause) {
        inner.resume(cause);
    }

    @Override
    public void suspend() {
        inner.suspend();
    }

    @Override
    public void restart(Throwable cause) {
        inner.restart(cause);
    }

    @Override
    public void stop() {
        inner.stop();
    }
}

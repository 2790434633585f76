package io.swell.shared.transport;

import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorRefProvider;
import akka.actor.ActorRefWithCell;
import akka.actor.InternalActorRef;
import akka.dispatch.sysmsg.SystemMessage;
import akka.dispatch.sysmsg.Unwatch;
import akka.dispatch.sysmsg.Watch;
import scala.collection.Iterator;

/** A reference that takes its messages itself, and in all else is another one: it equals that, and is watched and serialized as that. */
@SuppressWarnings("serial") // never serialized by Java
public abstract class ForwardingRef extends InternalActorRef {

    /** Always the same one. */
    protected abstract InternalActorRef target();

    /** This reference for the program's code, where Akka must take it for its target. */
    protected final ActorRef disguised() {
        return target() instanceof ActorRefWithCell local ? new ForwardingCellRef(this, local) : this;
    }

    /** The opposite; any other reference stays as it is. */
    protected static ActorRef undisguised(ActorRef ref) {
        return ref instanceof ForwardingCellRef outer ? outer.inner : ref;
    }

    @Override
    public ActorPath path() {
        return target().path();
    }

    @Override
    public ActorRefProvider provider() {
        return target().provider();
    }

    /** Akka keeps the watched reference, and sends it to the target's node. That must not look like a use of this one. */
    @Override
    public void sendSystemMessage(SystemMessage message) {
        InternalActorRef target = target();
        if (message instanceof Watch watch && target.equals(watch.watchee())) {
            target.sendSystemMessage(new Watch(target, watch.watcher()));
        } else if (message instanceof Unwatch unwatch && target.equals(unwatch.watchee())) {
            target.sendSystemMessage(new Unwatch(target, unwatch.watcher()));
        } else {
            target.sendSystemMessage(message);
        }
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

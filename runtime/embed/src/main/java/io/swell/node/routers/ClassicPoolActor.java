package io.swell.node.routers;

import akka.actor.ActorContext;
import akka.actor.ActorRef;
import akka.actor.ChildRestartStats;
import akka.actor.DeadLetterSuppression;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.PoisonPill;
import akka.actor.SupervisorStrategy;
import akka.actor.Terminated;
import akka.japi.pf.ReceiveBuilder;
import akka.routing.ActorRefRoutee;
import akka.routing.AdjustPoolSize;
import akka.routing.Broadcast;
import akka.routing.ConsistentHashingRouter;
import akka.routing.GetRoutees;
import akka.routing.RemoveRoutee;
import akka.routing.Routee;
import akka.routing.Routees;
import akka.routing.RouterActor;
import akka.routing.RouterEnvelope;
import akka.routing.RouterManagementMesssage;
import scala.PartialFunction;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/** The actor of a classic {@link LocalPool}. Akka may restart it, so it has no state of its own. */
final class ClassicPoolActor extends RouterActor {

    /** Stands for a {@link PoisonPill}, with which Akka would stop the pool before its messages. */
    record End() implements NoSerializationVerificationNeeded, DeadLetterSuppression {}

    private final LocalPool pool;
    private final SupervisorStrategy strategy;

    ClassicPoolActor(LocalPool pool, SupervisorStrategy written) {
        this.pool = pool;
        this.strategy = new Observed(written, pool);
    }

    @Override
    public SupervisorStrategy supervisorStrategy() {
        return strategy;
    }

    @Override
    public PartialFunction<Object, BoxedUnit> receive() {
        return ReceiveBuilder.create().matchAny(this::onMessage).build().onMessage();
    }

    private void onMessage(Object message) {
        switch (message) {
            case LocalPool.Event event -> pool.onEvent(event);
            case Terminated ended -> pool.actorHasEnded(ended.getActor());
            case End _ -> pool.end(sender());
            case Broadcast all -> pool.broadcast(all.message(), sender());
            case ConsistentHashingRouter.ConsistentHashableEnvelope keyed -> pool.send(keyed, sender());
            case RouterEnvelope envelope -> pool.send(envelope.message(), sender());
            case GetRoutees _ -> sender().tell(routees(), self());
            case AdjustPoolSize adjust -> pool.adjust(adjust.change());
            case RemoveRoutee removal
            when removal.routee() instanceof ActorRefRoutee routee -> pool.remove(routee.ref());
            case RouterManagementMesssage command ->
                pool.refuse(command, sender(), "Swell gives messages only to the pool's own actors");
            default -> pool.send(message, sender());
        }
        if (pool.hasEnded()) {
            context().stop(self());
        }
    }

    private Routees routees() {
        return new Routees(CollectionConverters.asScala(
                        pool.actors().stream().<Routee>map(ActorRefRoutee::new).toList())
                .toIndexedSeq());
    }

    @Override
    public void postStop() {
        pool.close();
    }

    /** The program's strategy. Only a supervisor learns what a classic actor has thrown, and Swell must count that message as failed. */
    private static final class Observed extends SupervisorStrategy {
        private final SupervisorStrategy written;
        private final LocalPool pool;

        Observed(SupervisorStrategy written, LocalPool pool) {
            this.written = written;
            this.pool = pool;
        }

        @Override
        public boolean handleFailure(
                ActorContext context,
                ActorRef child,
                Throwable cause,
                ChildRestartStats stats,
                scala.collection.Iterable<ChildRestartStats> children) {
            pool.hasThrown(child, cause);
            return written.handleFailure(context, child, cause, stats, children);
        }

        @Override
        public PartialFunction<Throwable, Directive> decider() {
            return written.decider();
        }

        @Override
        public void handleChildTerminated(
                ActorContext context, ActorRef child, scala.collection.Iterable<ActorRef> children) {
            written.handleChildTerminated(context, child, children);
        }

        @Override
        public void processFailure(
                ActorContext context,
                boolean restart,
                ActorRef child,
                Throwable cause,
                ChildRestartStats stats,
                scala.collection.Iterable<ChildRestartStats> children) {
            written.processFailure(context, restart, child, cause, stats, children);
        }
    }
}

package io.swell.node.demo;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import java.util.concurrent.TimeUnit;

/** The demo's plain actor. It takes one message at a time, and blocks for as long as the request says, as one that calls a database does. */
public final class DemoActor implements RequestHandlerFactory {

    public record Work(WorkRequest request, ActorRef<WorkDone> replyTo) implements DemoMessage {}

    public static Behavior<Work> worker() {
        return Behaviors.receiveMessage(work -> {
            TimeUnit.MICROSECONDS.sleep(work.request().serviceMicros());
            work.replyTo().tell(new WorkDone(work.request().serviceMicros()));
            return Behaviors.same();
        });
    }

    @Override
    public RequestHandler<WorkRequest, WorkDone> create(ReplicaContext replica) {
        return RequestHandler.ofBehavior(WorkRequest.class, WorkDone.class, worker(), Work::new);
    }
}

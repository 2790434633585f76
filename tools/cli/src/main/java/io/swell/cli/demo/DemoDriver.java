package io.swell.cli.demo;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.pattern.StatusReply;
import io.swell.Swell;
import io.swell.cli.demo.DemoWorkload.DeploymentLoad;
import io.swell.handle.ActorHandle;
import io.swell.node.demo.DemoMessage;
import io.swell.node.demo.WorkDone;
import io.swell.node.demo.WorkRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Generates the demo's load in one of its processes. Its children are the callers, each of which spawns a handle of its own. */
final class DemoDriver extends AbstractBehavior<DemoDriver.Command> {

    static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "swell-demo-driver");

    /** That of Akka's scheduler. */
    private static final Duration TICK = Duration.ofMillis(10);

    /** Messages to a driver. */
    sealed interface Command extends DemoMessage {}

    /** Starts the load. */
    record Begin() implements Command {}

    record GetProgress(ActorRef<Progress> replyTo) implements Command {}

    private record SendDue(long beganNanos) implements Command {}

    private record Ended(OutcomeCounts call) implements Command {}

    /**
     * The progress of a driver.
     *
     * @param done whether all of the load has been sent; requests may still be open
     */
    record Progress(OutcomeCounts counts, int handles, boolean done) implements DemoMessage {}

    private final TimerScheduler<Command> timers;
    private final List<OpenLoopLoad> loads = new ArrayList<>();
    private OutcomeCounts counts = OutcomeCounts.ZERO;

    /**
     * @param part which share of the workload it sends, from 0
     * @param handles of this process, distributed over the deployments; at least one each
     */
    static Behavior<Command> create(Swell swell, DemoWorkload workload, int part, int handles) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            DemoDriver driver = new DemoDriver(context, timers);
            int deployments = workload.loads().size();
            for (int i = 0; i < deployments; i++) {
                driver.add(
                        swell,
                        workload.loads().get(i),
                        part,
                        Math.max(1, (handles - i + deployments - 1) / deployments));
            }
            context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
            return driver;
        }));
    }

    private DemoDriver(ActorContext<Command> context, TimerScheduler<Command> timers) {
        super(context);
        this.timers = timers;
    }

    private void add(Swell swell, DeploymentLoad load, int part, int count) {
        String deployment = load.deployment().name();
        ActorRef<StatusReply<?>> outcomes =
                getContext().spawnAnonymous(counter(getContext().getSelf()));
        List<Consumer<WorkRequest>> callers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            callers.add(getContext().spawn(caller(swell, deployment, outcomes), deployment + "-caller-" + i)::tell);
        }
        loads.add(new OpenLoopLoad(load, part, callers));
    }

    private static Behavior<WorkRequest> caller(Swell swell, String deployment, ActorRef<StatusReply<?>> replyTo) {
        return Behaviors.setup(context -> {
            var handle = context.spawn(swell.handleBehavior(deployment, WorkRequest.class, WorkDone.class), "handle");
            return Behaviors.receiveMessage(request -> {
                handle.tell(new ActorHandle.Call<>(request, replyTo));
                return Behaviors.same();
            });
        });
    }

    private static Behavior<StatusReply<?>> counter(ActorRef<Command> driver) {
        return Behaviors.receiveMessage(reply -> {
            driver.tell(new Ended(OutcomeCounts.ended(reply.isError() ? reply.getError() : null)));
            return Behaviors.same();
        });
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Begin.class, begin -> onBegin())
                .onMessage(SendDue.class, this::onSendDue)
                .onMessage(Ended.class, ended -> count(ended.call()))
                .onMessage(GetProgress.class, this::onGetProgress)
                .build();
    }

    private Behavior<Command> onBegin() {
        timers.startTimerAtFixedRate(new SendDue(System.nanoTime()), TICK);
        return this;
    }

    private Behavior<Command> onSendDue(SendDue due) {
        double seconds = (System.nanoTime() - due.beganNanos()) / 1e9;
        int sent = 0;
        for (OpenLoopLoad load : loads) {
            sent += load.sendUntil(seconds);
        }
        return count(OutcomeCounts.sent(sent));
    }

    private Behavior<Command> count(OutcomeCounts more) {
        counts = counts.plus(more);
        return this;
    }

    private Behavior<Command> onGetProgress(GetProgress ask) {
        int handles = loads.stream().mapToInt(OpenLoopLoad::callers).sum();
        ask.replyTo().tell(new Progress(counts, handles, loads.stream().allMatch(OpenLoopLoad::isSent)));
        return this;
    }
}

package io.swell.cli.demo;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.pattern.StatusReply;
import io.swell.Swell;
import io.swell.handle.ActorHandle;
import io.swell.node.demo.DemoActor;
import io.swell.node.demo.DemoActor.Work;
import io.swell.node.demo.DemoMessage;
import io.swell.node.demo.WorkDone;
import io.swell.node.demo.WorkRequest;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Sends one process's share of the demo's load: the wave through Swell's routers and a group router, or a trace through handles. */
final class DemoDriver extends AbstractBehavior<DemoDriver.Command> {

    static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "swell-demo-driver");

    private static final ServiceKey<Work> FIXED_ACTORS = ServiceKey.create(Work.class, "swell-demo-fixed");

    private static final Duration REPLY_LIMIT = Duration.ofMinutes(1);

    /** That of Akka's scheduler. */
    private static final Duration TICK = Duration.ofMillis(10);

    /** Messages to a driver. */
    sealed interface Command extends DemoMessage {}

    /** Starts the load. */
    record Begin() implements Command {}

    record GetProgress(ActorRef<Progress> replyTo) implements Command {}

    private record SendDue(long beganNanos) implements Command {}

    private record Ended(OutcomeCounts call, LateCounts ofSwell, LateCounts ofGroup) implements Command {}

    /**
     * The progress of a driver.
     *
     * @param done whether all of the load has been sent, and the group router has answered; requests to Swell may still be open
     */
    record Progress(OutcomeCounts counts, LateCounts ofSwell, LateCounts ofGroup, int handles, boolean done)
            implements DemoMessage {

        static final Progress NONE = new Progress(OutcomeCounts.ZERO, LateCounts.ZERO, LateCounts.ZERO, 0, true);

        Progress plus(Progress other) {
            return new Progress(
                    counts.plus(other.counts),
                    ofSwell.plus(other.ofSwell),
                    ofGroup.plus(other.ofGroup),
                    handles + other.handles,
                    done && other.done);
        }
    }

    private final TimerScheduler<Command> timers;
    private final OpenLoopLoad load;
    private OutcomeCounts counts = OutcomeCounts.ZERO;
    private LateCounts ofSwell = LateCounts.ZERO;
    private LateCounts ofGroup = LateCounts.ZERO;
    private long sentToGroup;

    /**
     * @param part which share of the workload it sends, from 0
     * @param handles or routers of this process
     */
    static Behavior<Command> create(DemoWorkload workload, int part, int handles) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new DemoDriver(context, timers, workload, part, handles)));
    }

    private DemoDriver(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            DemoWorkload workload,
            int part,
            int handles) {
        super(context);
        this.timers = timers;
        Swell swell = Swell.get(context.getSystem());
        String deployment = workload.deployment().name();
        Supplier<Consumer<WorkRequest>> callers =
                workload.isWave() ? routers(swell, deployment) : handles(swell, deployment);
        this.load = new OpenLoopLoad(
                workload.schedule(),
                part,
                Stream.generate(callers).limit(handles).toList());
        context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
    }

    /** A JVM has one group router, since round robin is most even that way. */
    private Supplier<Consumer<WorkRequest>> routers(Swell swell, String deployment) {
        for (int i = 0; i < Wave.FIXED_ACTORS / DemoNode.PROCESSES; i++) {
            ActorRef<Work> fixed = getContext().spawnAnonymous(DemoActor.worker(), DispatcherSelector.blocking());
            getContext().getSystem().receptionist().tell(Receptionist.register(FIXED_ACTORS, fixed));
        }
        ActorRef<Work> group =
                getContext().spawnAnonymous(Routers.group(FIXED_ACTORS).withRoundRobinRouting());
        return () -> {
            ActorRef<Work> router = getContext().spawnAnonymous(swell.router(deployment, Work.class));
            return request -> {
                sentToGroup++;
                ask(group, request, (outcome, late) -> new Ended(OutcomeCounts.ZERO, LateCounts.ZERO, late));
                ask(router, request, (outcome, late) -> new Ended(outcome, late, LateCounts.ZERO));
            };
        };
    }

    private void ask(ActorRef<Work> router, WorkRequest request, BiFunction<OutcomeCounts, LateCounts, Command> ended) {
        long lateNanos = System.nanoTime() + 1_000 * request.serviceMicros() + Wave.LATE.toNanos();
        getContext()
                .ask(
                        WorkDone.class,
                        router,
                        REPLY_LIMIT,
                        replyTo -> new Work(request, replyTo),
                        (done, failure) -> ended.apply(
                                OutcomeCounts.ended(failure),
                                new LateCounts(1, System.nanoTime() - lateNanos > 0 ? 1 : 0)));
    }

    private Supplier<Consumer<WorkRequest>> handles(Swell swell, String deployment) {
        ActorRef<StatusReply<?>> replyTo =
                getContext().spawnAnonymous(counter(getContext().getSelf()));
        return () -> {
            var handle =
                    getContext().spawnAnonymous(swell.handleBehavior(deployment, WorkRequest.class, WorkDone.class));
            return request -> handle.tell(new ActorHandle.Call<>(request, replyTo));
        };
    }

    private static Behavior<StatusReply<?>> counter(ActorRef<Command> driver) {
        return Behaviors.receiveMessage(reply -> {
            driver.tell(new Ended(
                    OutcomeCounts.ended(reply.isError() ? reply.getError() : null), LateCounts.ZERO, LateCounts.ZERO));
            return Behaviors.same();
        });
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Begin.class, begin -> onBegin())
                .onMessage(SendDue.class, this::onSendDue)
                .onMessage(Ended.class, this::onEnded)
                .onMessage(GetProgress.class, this::onGetProgress)
                .build();
    }

    private Behavior<Command> onBegin() {
        timers.startTimerAtFixedRate(new SendDue(System.nanoTime()), TICK);
        return this;
    }

    private Behavior<Command> onSendDue(SendDue due) {
        double seconds = (System.nanoTime() - due.beganNanos()) / 1e9;
        counts = counts.plus(OutcomeCounts.sent(load.sendUntil(seconds)));
        return this;
    }

    private Behavior<Command> onEnded(Ended ended) {
        counts = counts.plus(ended.call());
        ofSwell = ofSwell.plus(ended.ofSwell());
        ofGroup = ofGroup.plus(ended.ofGroup());
        return this;
    }

    private Behavior<Command> onGetProgress(GetProgress ask) {
        boolean done = load.isSent() && ofGroup.ended() == sentToGroup;
        ask.replyTo().tell(new Progress(counts, ofSwell, ofGroup, load.callers(), done));
        return this;
    }
}

package io.swell.bench.truth;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.javadsl.StashBuffer;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Ordinary actors, which know nothing of Swell. Each replies with the milliseconds for which it has worked on that call. */
@SuppressWarnings("ImmutableEnumChecker") // it does not know that the records and lists are immutable
enum PlainActors {
    BLOCKS(new Demand(500, 3), new Demand(200, 25), 1, 2, 5, 50),
    /** It takes less than half a CPU. */
    COMPUTES(new Demand(300, 1.5), new Demand(300, 1.5), 1, 5),
    REPLIES_LATER(new Demand(400, 20), new Demand(400, 50), 5, 20, 100),
    STASHES(new Demand(500, 3), new Demand(200, 25), 1, 2, 5, 50),
    /** Forwards to a pool of children that block. */
    CHILDREN(new Demand(800, 8), new Demand(400, 40), 2, 4, 8, 20),
    /** Blocks once for each batch. A call's time in the open batch is work, since no further replica would shorten it. */
    BATCHES(new Demand(200, 15), new Demand(200, 60), 10, 20, 100);

    /** Akka's dispatcher for blocking has 16 threads, for which the deployments of a JVM would compete. */
    static final String DISPATCHER = "children { type = PinnedDispatcher, executor = thread-pool-executor }";

    private static final int POOL_SIZE = 4;
    private static final int BATCH_SIZE = 10;
    private static final Duration BATCH_TIME = Duration.ofMillis(300);

    /** @param millis of work for a call, or for a batch */
    record Demand(int millis, double perSecond) {}

    sealed interface Command {}

    record Work(int millis, ActorRef<Integer> replyTo) implements Command {}

    private record Begun(Work work, long nanoTime) implements Command {

        Begun(Work work) {
            this(work, System.nanoTime());
        }

        void reply() {
            work.replyTo().tell((int) ((System.nanoTime() - nanoTime) / 1_000_000));
        }
    }

    private record Flush() implements Command {}

    final Demand steady;

    /** After a step. */
    final Demand peak;

    /** The numbers for {@code max-ongoing-requests} that a user might try, in rising order. */
    final List<Integer> fixedSlots;

    PlainActors(Demand steady, Demand peak, Integer... fixedSlots) {
        this.steady = steady;
        this.peak = peak;
        this.fixedSlots = List.of(fixedSlots);
    }

    Behavior<Command> create() {
        return switch (this) {
            case BLOCKS -> blocks();
            case COMPUTES -> computes();
            case REPLIES_LATER -> Behaviors.setup(PlainActors::repliesLater);
            case STASHES -> Behaviors.withStash(10_000, stash -> Behaviors.setup(context -> idle(context, stash)));
            case CHILDREN -> Behaviors.setup(PlainActors::parent);
            case BATCHES -> batches();
        };
    }

    private static Behavior<Command> blocks() {
        return Behaviors.receive(Command.class)
                .onMessage(Work.class, work -> {
                    Begun begun = new Begun(work);
                    Thread.sleep(work.millis());
                    begun.reply();
                    return Behaviors.same();
                })
                .build();
    }

    /** A wait for a CPU is no work. */
    private static Behavior<Command> computes() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Behaviors.receive(Command.class)
                .onMessage(Work.class, work -> {
                    long end = threads.getCurrentThreadCpuTime() + work.millis() * 1_000_000L;
                    while (threads.getCurrentThreadCpuTime() < end) {
                        Thread.onSpinWait();
                    }
                    work.replyTo().tell(work.millis());
                    return Behaviors.same();
                })
                .build();
    }

    private static void beginOperation(ActorContext<Command> context, Work work) {
        context.scheduleOnce(Duration.ofMillis(work.millis()), context.getSelf(), new Begun(work));
    }

    private static Behavior<Command> repliesLater(ActorContext<Command> context) {
        return Behaviors.receive(Command.class)
                .onMessage(Work.class, work -> {
                    beginOperation(context, work);
                    return Behaviors.same();
                })
                .onMessage(Begun.class, operation -> {
                    operation.reply();
                    return Behaviors.same();
                })
                .build();
    }

    private static Behavior<Command> idle(ActorContext<Command> context, StashBuffer<Command> stash) {
        return Behaviors.receive(Command.class)
                .onMessage(Work.class, work -> {
                    beginOperation(context, work);
                    return busy(context, stash);
                })
                .build();
    }

    private static Behavior<Command> busy(ActorContext<Command> context, StashBuffer<Command> stash) {
        return Behaviors.receive(Command.class)
                .onMessage(Work.class, work -> {
                    stash.stash(work);
                    return Behaviors.same();
                })
                .onMessage(Begun.class, operation -> {
                    operation.reply();
                    return stash.unstashAll(idle(context, stash));
                })
                .build();
    }

    private static Behavior<Command> parent(ActorContext<Command> context) {
        ActorRef<Command> pool = context.spawn(
                Routers.pool(POOL_SIZE, blocks()).withRouteeProps(DispatcherSelector.fromConfig("children")), "pool");
        return Behaviors.receiveMessage(work -> {
            pool.tell(work);
            return Behaviors.same();
        });
    }

    private static Behavior<Command> batches() {
        return Behaviors.withTimers(timers -> {
            List<Begun> batch = new ArrayList<>();
            return Behaviors.receiveMessage(message -> {
                if (message instanceof Work work) {
                    batch.add(new Begun(work));
                }
                if (message instanceof Flush || batch.size() == BATCH_SIZE) {
                    timers.cancelAll();
                    Thread.sleep(batch.getFirst().work().millis());
                    batch.forEach(Begun::reply);
                    batch.clear();
                } else if (batch.size() == 1) {
                    timers.startSingleTimer(new Flush(), BATCH_TIME);
                }
                return Behaviors.same();
            });
        });
    }
}

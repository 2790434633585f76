package io.swell.sharding;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.sharding.typed.ChangeNumberOfProcesses;
import akka.cluster.sharding.typed.GetNumberOfProcesses;
import akka.cluster.sharding.typed.NumberOfProcesses;
import akka.cluster.sharding.typed.ShardedDaemonProcessCommand;
import io.swell.worker.ScaleTarget;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * The number of processes of a sharded daemon process that was started with {@code initWithContext}. It never becomes 0: Akka ends
 * a rescale when the last old process has stopped, so one from 0 would never end.
 */
public final class DaemonProcesses implements ScaleTarget {

    /** Persistence divides entities into so many slices. */
    private static final int SLICES = 1_024;

    private static final Duration SIZE_TIMEOUT = Duration.ofSeconds(5);

    /** A rescale that takes longer goes on, and {@link #size} fails until it has ended. */
    private static final Duration RESIZE_TIMEOUT = Duration.ofMinutes(1);

    private final ActorSystem<?> system;
    private final ActorRef<ShardedDaemonProcessCommand> processes;
    private final List<Integer> allowedSizes;

    private DaemonProcesses(
            ActorSystem<?> system, ActorRef<ShardedDaemonProcessCommand> processes, List<Integer> allowedSizes) {
        this.system = system;
        this.processes = processes;
        this.allowedSizes = allowedSizes;
    }

    /** Processes of which there may be any number from 1. */
    public static ScaleTarget of(ActorSystem<?> system, ActorRef<ShardedDaemonProcessCommand> processes) {
        return new DaemonProcesses(system, processes, List.of());
    }

    /** Projections of equal ranges of slices, so their number must divide 1,024. */
    public static ScaleTarget bySlices(ActorSystem<?> system, ActorRef<ShardedDaemonProcessCommand> projections) {
        return new DaemonProcesses(
                system,
                projections,
                IntStream.rangeClosed(1, SLICES)
                        .filter(size -> SLICES % size == 0)
                        .boxed()
                        .toList());
    }

    @Override
    public CompletionStage<Integer> size() {
        return AskPattern.<ShardedDaemonProcessCommand, NumberOfProcesses>ask(
                        processes, GetNumberOfProcesses::new, SIZE_TIMEOUT, system.scheduler())
                .thenApply(state -> {
                    if (state.rescaleInProgress()) {
                        throw new IllegalStateException("a rescale is in progress");
                    }
                    if (state.numberOfProcesses() == 0) {
                        throw new IllegalStateException(
                                "a daemon process cannot be rescaled from 0; start it with 1 or more");
                    }
                    return state.numberOfProcesses();
                });
    }

    @Override
    public CompletionStage<Void> resize(int size) {
        return AskPattern.<ShardedDaemonProcessCommand, Done>askWithStatus(
                        processes,
                        replyTo -> new ChangeNumberOfProcesses(Math.max(1, size), replyTo),
                        RESIZE_TIMEOUT,
                        system.scheduler())
                .thenAccept(done -> {
                    if (size < 1) {
                        throw new IllegalArgumentException("a daemon process cannot return from 0, so it keeps 1");
                    }
                });
    }

    @Override
    public List<Integer> allowedSizes() {
        return allowedSizes;
    }
}

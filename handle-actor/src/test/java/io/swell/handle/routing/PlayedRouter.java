package io.swell.handle.routing;

import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.ReplicaPause;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.RunReceipt;
import io.swell.shared.trace.CallContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** A router and its actors in virtual time. The test says how each actor answers. Messages are numbered from 0. */
public final class PlayedRouter extends DrivenHandle {

    /** How a run ends. */
    public record Answer(long afterNanos, ReplicaPace pace, boolean hasFailed) {}

    private record Event(long nanos, long order, Runnable action) {}

    /** The numbers of each actor's messages. */
    public final List<List<Integer>> got = new ArrayList<>();

    public final List<Integer> failed = new ArrayList<>();
    long now;

    private final MessageRouting routing = new MessageRouting(dispatcher, Nanos.LONGEST, () -> CallContext.NONE);
    private final RoutedMessage.Source router = Loads.router(failed);
    private final PriorityQueue<Event> agenda =
            new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::order));
    private final List<ReplicaLoad> actors = new ArrayList<>();
    private final BiFunction<Integer, Integer, Answer> answers;
    private final int poolSize;
    private RunningReplicas routes = Loads.held(Loads.table(3, List.of()));
    private int messages;
    private long answered;

    /** @param answers by the index of the actor, and the number of a run's first message */
    public PlayedRouter(int first, int poolSize, BiFunction<Integer, Integer, Answer> answers) {
        this.answers = answers;
        this.poolSize = poolSize;
        start(first);
    }

    public PlayedRouter start(int count) {
        for (int i = 0; i < count; i++) {
            actors.add(Loads.replica(actors.size()));
            got.add(new ArrayList<>());
        }
        RoutingLimits limits = routes.limits().withPoolSize(poolSize).withAtMaximum(actors.size() == poolSize);
        routes = new RunningReplicas(
                routes.version() + 1, routes.availability(), "", limits, actors, routes.line(), routes.history(), null);
        route(routes, now);
        return this;
    }

    public PlayedRouter send(int count) {
        routing.route(
                IntStream.range(messages, messages + count)
                        .mapToObj(number -> new RoutedMessage(number, null, router, null))
                        .toList(),
                null,
                now,
                now);
        messages += count;
        return this;
    }

    /** The handle's timer is due as often as it may be. */
    public PlayedRouter pass(long nanos) {
        for (long end = now + nanos; now < end; ) {
            long tick = Math.min(end, now + ReplicaPause.SHORTEST_NANOS);
            if (!agenda.isEmpty() && agenda.element().nanos() <= tick) {
                now = agenda.element().nanos();
                agenda.remove().action().run();
            } else {
                now = tick;
                dispatcher.dispatch(now);
            }
            routing.advance(now);
        }
        return this;
    }

    public List<Integer> counts() {
        return got.stream().map(List::size).toList();
    }

    @Override
    public Optional<RequestOutcome.Failure> execute(Attempt run, long waitedNanos, long nextWaitedNanos) {
        int actor = actors.indexOf(run.replica());
        List<Integer> numbers = Loads.numbersIn(run);
        got.get(actor).addAll(numbers);
        Answer answer = answers.apply(actor, numbers.getFirst());
        List<RunReceipt.FailedMessage> failures = IntStream.range(0, answer.hasFailed() ? numbers.size() : 0)
                .mapToObj(index -> new RunReceipt.FailedMessage(index, "Down", "the partner is down"))
                .toList();
        RunReceipt receipt = new RunReceipt(
                answer.pace(), Math.min(answer.afterNanos(), answer.pace().turnNanos()), numbers.size(), failures);
        agenda.add(new Event(now + answer.afterNanos(), answered++, () -> complete(run.id(), receipt, now)));
        return super.execute(run, waitedNanos, nextWaitedNanos);
    }
}

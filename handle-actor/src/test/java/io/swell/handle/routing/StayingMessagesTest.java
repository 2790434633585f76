package io.swell.handle.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.choice.CallHistory;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.load.RouterNeeds.Staying;
import io.swell.shared.probes.NodeState;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Failure;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.RunReceipt;
import io.swell.shared.trace.CallContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Messages that cannot reach another process, with actors that the test lets work. */
class StayingMessagesTest {

    private static final ReplicaPace SLOW = new ReplicaPace(ServingState.SERVING, DrivenHandle.SECOND, 1, true);
    private static final ReplicaPace QUICK = new ReplicaPace(ServingState.SERVING, 1_000, 1, true);

    private final ReplicaLoad here = Loads.replica(0);
    private final ReplicaLoad far = new ReplicaLoad(new ReplicaId(Loads.ECHO, "far"), "far", false);

    @Test
    void laterMessagesPassThoseThatWaitForABusyLocalActor() {
        Story story = new Story(SLOW, here, far);
        story.isUnsendable = number -> number < 5;

        story.send(8);
        story.finish(far);
        assertThat(story.got(far)).containsExactly(5, 6, 7);

        story.finish(here);
        assertThat(story.got(here)).containsExactly(0, 1, 2, 3, 4);
        story.assertIsEmpty();
    }

    @Test
    void theyWaitInOrderForAFirstLocalActorWhileOthersPass() {
        Story story = new Story(SLOW, far);
        story.isUnsendable = number -> number % 2 == 0;
        story.send(6);
        story.finish(far);
        assertThat(story.got(far)).containsExactly(1, 3, 5);
        assertThat(story.needs.getLast())
                .isEqualTo(new RouterNeeds(
                        Loads.ECHO,
                        false,
                        Staying.WITHOUT_ACTOR,
                        3,
                        RouterNeeds.Unseen.NONE,
                        RouterNeeds.Demand.AS_COUNTED));

        story.isUnsendable = number -> true;
        story.has(here, far).send(1);
        story.finish(here);

        assertThat(story.got(here)).containsExactly(0, 2, 4, 6);
        story.assertIsEmpty();
    }

    @Test
    void theyFailWithTheCauseIfTheNodeCannotGetAnActor() {
        Map<String, Consumer<Story>> causes = Map.of(
                "has not registered the actor", story -> story.mayRunActor = false,
                "after a broadcast", story -> story.route(Loads.held(story.ongoing.replicas()), 0),
                "this node stops", story -> story.routing.handOver(),
                "for a minute", story -> story.pass(LocalActorWait.LONGEST_NANOS));
        causes.forEach((words, event) -> {
            Story story = new Story(SLOW, new ReplicaLoad(new ReplicaId(Loads.ECHO, "far"), "far", false));
            story.isUnsendable = number -> true;
            story.send(2);
            assertThat(story.failed).isEmpty();

            event.accept(story);
            story.pass(0);
            story.send(1);

            assertThat(story.failed).as(words).containsExactly(0, 1, 2);
            assertThat(story.failures).hasSize(3).allMatch(it -> it.contains("has a thread") && it.contains(words));
            story.assertIsEmpty();
        });
    }

    @Test
    void longAfterAWaitInVainTheyWaitAgain() {
        Story story = new Story(SLOW, far);
        story.isUnsendable = number -> true;
        story.send(1);
        story.pass(3 * LocalActorWait.LONGEST_NANOS);

        story.send(1);

        assertThat(story.failed).containsExactly(0);
    }

    @Test
    void aBacklogOfThemIsReportedAlsoIfNoneWasEverEncoded() {
        for (List<ReplicaLoad> actors : List.of(List.of(here, far), List.of(Loads.replica(1)))) {
            Story story = new Story(SLOW, actors.toArray(ReplicaLoad[]::new));
            story.isUnsendable = number -> true;
            story.send(101);

            story.pass(2 * NeedsReporter.OVERDUE_NANOS);

            assertThat(story.needs.getLast())
                    .isEqualTo(new RouterNeeds(
                            Loads.ECHO,
                            false,
                            Staying.OVERDUE,
                            100,
                            RouterNeeds.Unseen.NONE,
                            RouterNeeds.Demand.AS_COUNTED));
        }
    }

    @Test
    void aBacklogThatCanTravelIsNotReported() {
        Story story = new Story(SLOW, here);
        story.isUnsendable = number -> number % 2 == 1;
        story.send(100);

        story.pass(2 * NeedsReporter.OVERDUE_NANOS);

        assertThat(story.needs).isEmpty();
    }

    @Test
    void aDrainingActorTakesWhatHasWaitedForIt() {
        Story story = new Story(SLOW, here, far);
        story.isUnsendable = number -> true;
        story.send(3);

        here.drains();
        story.routing.advance(0);
        story.finish(here);

        assertThat(story.got(here)).containsExactly(0, 1, 2);
    }

    @Test
    void theyWaitForTheReplacementOfTheLastLocalActor() {
        Story story = new Story(SLOW, here, far);
        story.isUnsendable = number -> true;
        story.send(3);
        story.answer(here, false);

        here.drains();
        here.ends();
        story.routing.advance(0);

        ReplicaLoad next = Loads.replica(1);
        story.has(next, far).finish(next);
        assertThat(story.failed).isEmpty();
        assertThat(story.got(next)).containsExactly(2);
    }

    @Test
    void aNodeThatStopsKeepsABacklogWithOneThatWasNeverTried() {
        Story story = new Story(SLOW, here, far);
        story.isUnsendable = number -> number == 30;
        story.send(30);
        story.routing.holdBacklog(0).orElseThrow().release(0);

        story.send(2);

        assertThat(story.routing.holdBacklog(0)).isEmpty();
    }

    @Test
    void aNodeThatStopsGivesThemToItsOwnActors() {
        Story story = new Story(SLOW, here, far);
        story.isUnsendable = number -> true;
        story.send(StayingMessages.MOST_WAITING + 50);
        assertThat(story.ongoing.attempts.queue().size()).isLessThanOrEqualTo(StayingMessages.MOST_WAITING + 1);

        assertThat(story.routing.holdBacklog(0)).isEmpty();
        story.routing.handOver();
        story.routing.advance(0);

        assertThat(story.ongoing.hasWaiting()).isFalse();
        assertThat(story.failed).isEmpty();
    }

    @Test
    void theLimitOfTheQueueAppliesToThem() {
        Story story = new Story(SLOW, here, far);
        RunningReplicas old = story.ongoing.replicas();
        story.route(
                new RunningReplicas(
                        2,
                        old.availability(),
                        "",
                        new RoutingLimits(3, 2, Optional.empty()),
                        old.replicas(),
                        old.line(),
                        new CallHistory(),
                        /* tried= */ null),
                0);
        story.isUnsendable = number -> true;

        story.send(5);

        assertThat(story.failed).containsExactlyInAnyOrder(3, 4);
        assertThat(story.memory.used()).isPositive();
        story.finish(here);
        story.assertIsEmpty();
    }

    @Test
    void whatAnotherProcessCannotReadComesBack() {
        Story story = new Story(SLOW, here, far);
        story.isUnreadable = number -> true;
        here.setNodeState(NodeState.UNREACHABLE);
        story.send(1);
        here.setNodeState(NodeState.REACHABLE);

        story.finish(far);
        story.finish(here);

        assertThat(story.got(here)).containsExactly(0);
    }

    @Test
    void eachMessageRunsOnceAndInOrderAndOnlyUnreadableOnesCanFail() {
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            ReplicaLoad[] all = {
                Loads.replica(0), Loads.replica(1), new ReplicaLoad(new ReplicaId(Loads.ECHO, "far"), "far", false)
            };
            Story story = new Story(random.nextBoolean() ? SLOW : QUICK, all);
            int period = 1 + random.nextInt(6);
            story.isUnsendable = number -> number % period == 0;
            story.isUnreadable = number -> number % 7 < 3 && period > 3;
            for (int step = 0; step < 200 || story.ongoing.unanswered() > 0; step++) {
                assertThat(step).as("seed %d", seed).isLessThan(20_000);
                if (step < 200 && random.nextInt(4) == 0) {
                    story.send(1 + random.nextInt(8));
                }
                story.answer(all[random.nextInt(all.length)], random.nextInt(10) == 0);
            }

            List<Integer> ended = new ArrayList<>(story.failed);
            for (ReplicaLoad replica : all) {
                assertThat(story.got(replica)).as("seed %d", seed).isSorted();
                ended.addAll(story.got(replica));
            }
            assertThat(ended).as("seed %d", seed).hasSize(story.count).doesNotHaveDuplicates();
            assertThat(story.failed)
                    .as("seed %d", seed)
                    .allMatch(it -> story.isUnreadable.test(it) && !story.isUnsendable.test(it));
            story.assertIsEmpty();
        }
    }

    private static final class Story extends DrivenHandle {

        final List<Integer> failed = new ArrayList<>();
        final MessageRouting routing = new MessageRouting(dispatcher, Nanos.LONGEST, () -> CallContext.NONE);
        final List<String> failures = new ArrayList<>();
        IntPredicate isUnsendable = number -> false;
        IntPredicate isUnreadable = number -> false;
        int count;

        private final RoutedMessage.Source router = Loads.router(failed);
        private final Map<ReplicaLoad, List<Integer>> got = new HashMap<>();
        private final Map<ReplicaLoad, Deque<Attempt>> open = new HashMap<>();
        private final ReplicaPace pace;
        private long now;

        Story(ReplicaPace pace, ReplicaLoad... replicas) {
            this.pace = pace;
            route(Loads.table(3, List.of(replicas)), 0);
            for (ReplicaLoad replica : replicas) {
                replies.paceChanged(replica.replica(), pace, 0);
            }
        }

        Story has(ReplicaLoad... replicas) {
            route(Loads.table(3, List.of(replicas)), now);
            return this;
        }

        void pass(long nanos) {
            now += nanos;
            dispatcher.dispatch(now);
            routing.advance(now);
        }

        @Override
        public void answered(Call call, RequestOutcome outcome, long queuedNanos, long atReplicaNanos, long tookNanos) {
            if (outcome instanceof Failure failure) {
                failures.add(failure.message());
            }
        }

        List<Integer> got(ReplicaLoad replica) {
            return got.computeIfAbsent(replica, first -> new ArrayList<>());
        }

        private Deque<Attempt> openAt(ReplicaLoad replica) {
            return open.computeIfAbsent(replica, first -> new ArrayDeque<>());
        }

        void send(int more) {
            List<RoutedMessage> messages = IntStream.range(count, count + more)
                    .mapToObj(number -> new RoutedMessage(number, null, router, null))
                    .toList();
            count += more;
            routing.route(messages, null, now, now);
        }

        void finish(ReplicaLoad replica) {
            while (!openAt(replica).isEmpty()) {
                answer(replica, false);
            }
        }

        /** Answers its oldest request, or refuses all. */
        void answer(ReplicaLoad replica, boolean refuses) {
            now += 20 * MILLI;
            Deque<Attempt> requests = openAt(replica);
            if (refuses) {
                List<Long> ids = requests.stream().map(Attempt::id).toList();
                requests.clear();
                ids.forEach(id -> refuse(id, now));
            } else if (!requests.isEmpty()) {
                run(requests.remove(), replica);
            }
            dispatcher.dispatch(now);
            routing.advance(now);
        }

        private void run(Attempt request, ReplicaLoad replica) {
            List<Integer> numbers = Loads.numbersIn(request);
            List<RunReceipt.FailedMessage> failures = new ArrayList<>();
            for (int i = 0; i < numbers.size(); i++) {
                if (!replica.isHere() && isUnreadable.test(numbers.get(i))) {
                    failures.add(new RunReceipt.FailedMessage(i, HandlerFailed.REQUEST_UNREADABLE, "unknown"));
                } else {
                    got(replica).add(numbers.get(i));
                }
            }
            if (numbers.size() == 1 && !failures.isEmpty()) {
                fail(request.id(), HandlerFailed.REQUEST_UNREADABLE, now);
            } else {
                complete(request.id(), new RunReceipt(pace, 0, numbers.size(), failures), now);
            }
        }

        void assertIsEmpty() {
            assertThat(ongoing.unanswered()).isZero();
            assertThat(meter.read(now).queued()).isZero();
            assertThat(meter.ongoing()).isZero();
            assertThat(memory.used()).isZero();
            assertThat(ongoing.replicas().replicas()).allMatch(it -> it.reserved() == 0);
        }

        @Override
        public int pack(List<RoutedMessage> messages, ReplicaId replica) {
            boolean isHere = ongoing.replicas().find(replica).orElseThrow().isHere();
            return (int) Math.max(
                    1,
                    messages.stream()
                            .takeWhile(it -> isHere || !isUnsendable.test((Integer) it.content()))
                            .count());
        }

        @Override
        public boolean mustStay(RoutedMessage message) {
            return isUnsendable.test((Integer) message.content());
        }

        @Override
        public Optional<Failure> execute(Attempt run, long waitedNanos, long nextWaitedNanos) {
            if (!run.replica().isHere()
                    && isUnsendable.test(Loads.numbersIn(run).get(0))) {
                return Optional.of(new HandlerFailed(Loads.ECHO, HandlerFailed.REQUEST_UNSENDABLE, "has a thread"));
            }
            openAt(run.replica()).add(run);
            return Optional.empty();
        }
    }
}

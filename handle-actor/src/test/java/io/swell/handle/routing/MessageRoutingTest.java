package io.swell.handle.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.choice.BusyLimit;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.Window;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.RunReceipt;
import io.swell.shared.trace.CallContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Windows, runs, suspects and overload, with actors that take one message at a time in virtual time. */
class MessageRoutingTest {

    private static final long MILLI = DrivenHandle.MILLI;
    private static final long SECOND = DrivenHandle.SECOND;

    private static final ReplicaPace STUCK_IN_STASH = new ReplicaPace(
            ServingState.STUCK,
            SECOND,
            1,
            true,
            true,
            /* cap= */ 0,
            /* occupied= */ false,
            ReplicaPace.Work.SEEN,
            false);

    private static ReplicaPace serving(long turnNanos) {
        return new ReplicaPace(ServingState.SERVING, turnNanos, 1, true);
    }

    private static ReplicaPace suspect(long turnNanos) {
        return new ReplicaPace(ServingState.SUSPECT, turnNanos, 1, false);
    }

    private static int window(long turnNanos, long tripNanos) {
        Window window = Window.UNKNOWN;
        for (int answer = 0; answer < 100; answer++) {
            window = window.with(serving(turnNanos), tripNanos, 1, window.limit(5));
        }
        return window.limit(5);
    }

    @Test
    void aWindowCoversTheRoundTripAndNoLongTurn() {
        assertThat(window(25 * MILLI, MILLI)).isEqualTo(1);
        assertThat(window(25 * MILLI, 5 * MILLI)).isEqualTo(2);
        assertThat(window(MILLI, 20 * MILLI)).isBetween(42, 43);
        assertThat(window(200 * MILLI, 100 * MILLI)).isEqualTo(1);
        assertThat(window(0, 100 * MILLI)).isEqualTo(1);
    }

    @Test
    void anActorInTheSameProcessKeepsUpWhileItsAnswersWaitForThreads() {
        Story story = new Story(serving(25 * MILLI));
        story.tripNanos = 8 * MILLI;

        story.play(1_000, 1, 30 * MILLI);

        assertThat(story.waits).hasSize(1_000).allMatch(wait -> wait < 25 * MILLI);
    }

    @Test
    void aWindowGrowsOnlyWhileItIsUsed() {
        Story story = new Story(serving(1_000)).play(1_000, 1, MILLI);
        story.sent.clear();

        story.send(1_000);

        assertThat(story.sent).extracting(run -> run.call().size()).containsExactly(4, 4);
    }

    @Test
    void aBurstFillsAGrownWindowAtOnceInRunsOfHalfOfIt() {
        Story story = new Story(serving(MILLI / 20)).play(1, 1_000, 0);
        story.sent.clear();

        story.send(1_000);

        assertThat(story.sent).extracting(run -> run.call().size()).containsExactly(20, 20, 20);
        assertThat(story.meter.read(story.now).queued()).isEqualTo(940);
        assertThat(story.memory.used()).isEqualTo(940 * 64);
    }

    @Test
    void writtenSlotsTakeSingleMessages() {
        Story story = new Story(new ReplicaPace(ServingState.SERVING, 1_000, 0, true));
        story.send(1_000);

        assertThat(story.sent).extracting(run -> run.call().size()).containsExactly(1, 1, 1);
    }

    @Test
    void aMessageWithItsOwnContextTravelsAlone() {
        Story story = new Story(serving(1_000));
        RoutedMessage.Own own =
                new RoutedMessage.Own(new CallContext("own", "", ""), outcome -> {}, /* isBroadcast= */ false);
        story.routing.route(
                IntStream.range(0, 5)
                        .mapToObj(number -> new RoutedMessage(number, null, story.router, number == 2 ? own : null))
                        .toList(),
                null,
                0,
                0);

        assertThat(story.sent).map(Loads::numbersIn).containsExactly(List.of(0, 1), List.of(2), List.of(3, 4));
        assertThat(story.sent).map(run -> run.call().context().requestId()).containsExactly("", "own", "");
    }

    @Test
    void aLimitOnBusyActorsPassesOverStuckAndSuspectOnes() {
        Story story = new Story(STUCK_IN_STASH, suspect(SECOND), serving(SECOND), serving(SECOND), serving(SECOND));

        assertThat(story.limitedTo(2).play(1, 100, 0).got).containsExactly(0, 0, 50, 50, 0);
    }

    @Test
    void underALimitSuspectsGetMessagesIfNoActorIsSound() {
        Story story = new Story(suspect(SECOND), suspect(SECOND), suspect(SECOND));

        assertThat(story.limitedTo(2).play(1, 100, 0).got).containsExactly(50, 50, 0);
    }

    @Test
    void actorsThatWereBusyBeforeALimitCountUntilTheyAreDone() {
        Story story = new Story(serving(MILLI * 200), serving(SECOND));
        story.send(2);

        story.limitedTo(1).play(1, 1, 0);

        assertThat(story.got).containsExactly(2, 1);
        assertThat(story.waits.get(2)).isGreaterThan(900 * MILLI);
    }

    @Test
    void aBroadcastAlsoReachesActorsBeyondALimit() {
        Story story = new Story(serving(SECOND), serving(SECOND), serving(SECOND)).limitedTo(1);
        story.broadcast(0);

        assertThat(story.play(1, 2, 0).got).containsExactly(3, 1, 1);
    }

    @Test
    void allProcessesSpreadALimitOverTheSameNodes() {
        List<ReplicaLoad> actors = IntStream.range(0, 5)
                .mapToObj(i -> new ReplicaLoad(Loads.replica(i).replica(), i < 3 ? "a" : "b", false))
                .toList();
        List<ReplicaLoad> reversed = new ArrayList<>(actors);
        Collections.reverse(reversed);

        assertThat(BusyLimit.inOrder(reversed))
                .isEqualTo(BusyLimit.inOrder(actors))
                .map(ReplicaLoad::node)
                .containsExactly("a", "b", "a", "b", "a");
    }

    @Test
    void aBroadcastWaitsForABusyReplicaWithoutHoldingUpTheOthers() {
        Story story = new Story(serving(SECOND), serving(SECOND));
        story.send(1);
        Attempt slow = story.sent.get(0);
        story.broadcast(7);
        story.send(2);
        RunReceipt receipt = new RunReceipt(serving(SECOND), 0, 1, List.of());

        story.complete(story.sent.get(1).id(), receipt, 0);
        story.complete(slow.id(), receipt, 0);

        assertThat(story.sent).flatMap(Loads::numbersIn).containsExactly(0, 7, 0, 7);
        assertThat(story.sent.get(3).replica()).isSameAs(slow.replica());
    }

    @Test
    void aBroadcastReachesActorsWhoseStashesAreStuckBehindTheEarlierMessages() {
        Story story = new Story(STUCK_IN_STASH, STUCK_IN_STASH);
        story.send(4);
        assertThat(story.sent).isEmpty();

        story.broadcast(7);
        story.send(1);

        assertThat(story.sent).flatMap(Loads::numbersIn).containsExactly(0, 1, 2, 3, 7, 7);
        assertThat(story.sent).allMatch(Attempt::isForced);
        assertThat(story.got).containsExactly(3, 3);
    }

    /** The actor that has the first message refuses it for good, when the other one has a later message. */
    private static Story refusedForHeap(boolean hasBroadcast) {
        Story story = new Story(serving(SECOND), serving(SECOND));
        story.send(2);
        Attempt first = story.sent.get(0);
        Attempt later = story.sent.get(1);
        RunReceipt receipt = new RunReceipt(serving(SECOND), 0, 1, List.of());
        story.complete(later.id(), receipt, 0);
        if (hasBroadcast) {
            story.broadcast(7);
        }
        story.sent.clear();
        story.replies.paceChanged(first.replica().replica(), serving(SECOND).withState(ServingState.WITHOUT_HEAP), 0);
        story.refuse(first.id(), 0);
        story.routing.advance(0);
        return story;
    }

    @Test
    void aMessageLeavesAnActorWithoutHeapEvenIfAllOthersHavePassedIt() {
        Story story = refusedForHeap(false);

        assertThat(story.sent).flatMap(Loads::numbersIn).containsExactly(0);
        assertThat(story.sent.getFirst().replica().lacksHeap()).isFalse();
    }

    @Test
    void aMessageStaysBeforeItsBroadcastEvenAtAnActorWithoutHeap() {
        Story story = refusedForHeap(true);

        assertThat(story.sent.getFirst().replica().lacksHeap()).isTrue();
        assertThat(story.sent).flatMap(Loads::numbersIn).endsWith(0, 7);
    }

    @Test
    void besideAServingActorAStuckStashGetsOnlyTheBroadcast() {
        Story story = new Story(serving(SECOND), STUCK_IN_STASH);
        story.send(1);
        story.broadcast(7);
        assertThat(story.got).containsExactly(1, 0);

        story.complete(story.sent.get(0).id(), new RunReceipt(serving(SECOND), 0, 1, List.of()), 0);
        story.routing.advance(0);

        assertThat(story.got).containsExactly(2, 1);
    }

    @Test
    void aBroadcastForcesNothingIntoAnActorThatHangs() {
        Story story = new Story(new ReplicaPace(ServingState.STUCK, SECOND, 1, true));
        story.send(4);

        story.broadcast(7);

        assertThat(story.sent).isEmpty();
    }

    @Test
    void aRefusedBroadcastGoesToNoOtherReplicaAndEndsWithItsOwn() {
        Story story = new Story(serving(SECOND), serving(SECOND));
        story.broadcast(7);
        List<Integer> failedAtEnd = new ArrayList<>();
        story.router.afterLastMessage(() -> failedAtEnd.addAll(story.failed));
        ReplicaLoad refusing = story.sent.get(0).replica();

        story.complete(story.sent.get(1).id(), new RunReceipt(serving(SECOND), 0, 1, List.of()), 0);
        story.refuse(story.sent.get(0).id(), 0);
        refusing.drains();
        refusing.ends();
        story.routing.advance(0);

        assertThat(story.sent).hasSize(2);
        assertThat(failedAtEnd).containsExactly(7);
        assertThat(story.meter.ongoing()).isZero();
    }

    @Test
    void aTailIsSentAgainWhileTheFrontOfItsRunAwaitsAReply() {
        Story story = new Story(serving(1_000));
        story.send(4);
        Attempt run = story.sent.get(0);

        story.replies.refused(new RequestRefused(run.id(), run.replica().replica(), false, false, 2), MILLI);

        assertThat(story.sent).map(Loads::numbersIn).containsExactly(List.of(0, 1), List.of(2, 3));
        assertThat(story.sent.get(1).afterId()).isZero();
    }

    @Test
    void aHeldBacklogIsForcedInOrderIfNoNodeTakesIt() {
        Story story = new Story(serving(SECOND));
        story.send(4);
        HeldBacklog held = story.routing.holdBacklog(0).orElseThrow();
        story.routing.handOver();
        story.routing.advance(0);
        assertThat(held.size()).isEqualTo(3);

        held.release(0);
        story.routing.advance(0);

        assertThat(story.sent).flatMap(Loads::numbersIn).containsExactly(0, 1, 2, 3);
        assertThat(story.meter.read(0).queued()).isZero();
    }

    @Test
    void aMessageThatComesBackAfterLaterOnesHaveLeftForAnotherNodeIsGivenUp() {
        Story story = new Story(serving(SECOND));
        story.send(4);
        HeldBacklog held = story.routing.holdBacklog(0).orElseThrow();
        held.moved(held.take(3, 0), 0);

        story.refuse(story.sent.get(0).id(), MILLI);

        assertThat(story.failed).containsExactly(0);
        assertThat(story.meter.ongoing()).isZero();
        assertThat(story.memory.used()).isZero();
    }

    @Test
    void messagesGatherOnlyBehindSeveralRequestsAtAQuickActorThatIsNear() {
        Story quick = new Story(serving(1_000));
        quick.send(1);
        assertThat(quick.routing.expectsAnswerSoon()).isFalse();
        quick.send(1);
        assertThat(quick.routing.expectsAnswerSoon()).isTrue();

        assertThat(Window.UNKNOWN.with(serving(MILLI)).answersSoon(2)).isFalse();
        assertThat(Window.UNKNOWN.with(serving(1_000), 20 * MILLI, 1, 1).answersSoon(2))
                .isFalse();
    }

    @Test
    void aStuckActorGetsNothing() {
        Story story =
                new Story(serving(50 * MILLI), new ReplicaPace(ServingState.STUCK, MILLI, 1, true)).play(1, 100, 0);

        assertThat(story.got).containsExactly(100, 0);
    }

    @Test
    void aSuspectOrCollapsedActorGetsAtMostAnEvenShareOfABurstAndElseOnlyProbes() {
        ReplicaPace sound = serving(50 * MILLI);
        for (ReplicaPace sick : List.of(suspect(1_000), new ReplicaPace(ServingState.SERVING, 1_000, 1, false))) {
            assertThat(new Story(sound, sound, sound, sick).play(1, 1_000, 0).got[3])
                    .isBetween(200, 250);
            assertThat(new Story(sound, sound, sound, sick).play(1_000, 1, 30 * MILLI).got[3])
                    .isBetween(5, 10);
        }
    }

    private static Story withOccupiedActors(boolean atMaximum) {
        ReplicaPace occupied =
                new ReplicaPace(ServingState.SERVING, 0, 16, true, false, 0, true, ReplicaPace.Work.SEEN, false);
        ReplicaPace slowToTell =
                new ReplicaPace(ServingState.SERVING, 0, 2, true, false, 0, true, ReplicaPace.Work.SEEN, false);
        return new Story(occupied, slowToTell).with(limits -> limits.withAtMaximum(atMaximum));
    }

    @Test
    void aMessageWaitsASecondForAnActorOfItsOwnBeforeItGoesToAnOccupiedOne() {
        Story story = withOccupiedActors(false);

        story.send(1);
        story.dispatcher.dispatch(SECOND - MILLI);
        assertThat(story.sent).isEmpty();
        assertThat(story.dispatcher.nextDue().orElseThrow()).isLessThan(SECOND + 100 * MILLI);

        story.dispatcher.dispatch(SECOND);
        assertThat(story.sent).hasSize(1);
    }

    @Test
    void atTheMaximumMessagesGoRoundOccupiedActorsEvenly() {
        Story story = withOccupiedActors(true);

        story.send(10);

        assertThat(story.got).containsExactly(3, 2);
    }

    @Test
    void aQuickActorThatRepliesIsNoSuspect() {
        assertThat(new Story(serving(50 * MILLI), serving(1_000)).play(1, 1_000, 0).got[0])
                .isLessThan(3);
    }

    @Test
    void suspectsShareEvenlyWithoutASoundActor() {
        assertThat(new Story(suspect(50 * MILLI), suspect(MILLI)).play(1, 1_000, 0).got[0])
                .isBetween(490, 510);
    }

    @Test
    void underOverloadMessagesBeginWithHalfOfTheirTimeLeft() {
        Story story = new Story(5 * SECOND, serving(300 * MILLI)).play(360, 1, SECOND / 6);

        assertThat(story.waits).hasSizeGreaterThan(200);
        assertThat(story.waits.subList(50, 200)).allMatch(wait -> wait <= 5 * SECOND / 2);
        assertThat(story.waits.size() + story.failed.size()).isEqualTo(360);
    }

    @Test
    void aBurstThatIsServedJustInTimeLosesNothing() {
        Story story = new Story(5 * SECOND, serving(300 * MILLI)).play(37, 1, SECOND / 6);

        assertThat(story.waits).anyMatch(wait -> wait > 4 * SECOND);
        assertThat(story.failed).isEmpty();
    }

    private static final class Story extends DrivenHandle {
        private record Event(long nanos, Runnable action) {}

        final List<Integer> failed = new ArrayList<>();
        final List<Long> waits = new ArrayList<>();
        final RoutedMessage.Source router = Loads.router(failed);
        final MessageRouting routing;
        final int[] got;
        long tripNanos;
        private final PriorityQueue<Event> agenda = new PriorityQueue<>(Comparator.comparingLong(Event::nanos));
        private final List<ReplicaLoad> replicas;
        private final long[] busyUntil;
        private long now;

        Story(ReplicaPace... paces) {
            this(Nanos.LONGEST, paces);
        }

        Story(long timeoutNanos, ReplicaPace... paces) {
            routing = new MessageRouting(dispatcher, timeoutNanos, () -> CallContext.NONE);
            replicas = Loads.replicas(paces.length);
            got = new int[paces.length];
            busyUntil = new long[paces.length];
            route(Loads.held(Loads.table(3, replicas)), 0);
            for (int i = 0; i < paces.length; i++) {
                replies.paceChanged(replicas.get(i).replica(), paces[i], 0);
            }
        }

        void send(int count) {
            routing.route(
                    IntStream.range(0, count)
                            .mapToObj(number -> new RoutedMessage(number, null, router, null))
                            .toList(),
                    null,
                    now,
                    now);
        }

        Story limitedTo(int mostBusy) {
            return with(limits -> limits.withMostBusyActors(mostBusy));
        }

        Story with(UnaryOperator<RoutingLimits> change) {
            RunningReplicas all = ongoing.replicas();
            route(
                    new RunningReplicas(
                            2,
                            all.availability(),
                            "",
                            change.apply(all.limits()),
                            replicas,
                            all.line(),
                            all.history(),
                            null),
                    now);
            return this;
        }

        void broadcast(int number) {
            RoutedMessage.Own own = new RoutedMessage.Own(CallContext.NONE, outcome -> {}, true);
            routing.route(List.of(new RoutedMessage(number, null, router, own)), null, now, now);
        }

        Story play(int bursts, int size, long gapNanos) {
            IntStream.range(0, bursts).forEach(burst -> agenda.add(new Event(burst * gapNanos, () -> send(size))));
            while (!agenda.isEmpty()) {
                Event next = agenda.remove();
                now = next.nanos();
                next.action().run();
            }
            assertThat(ongoing.unanswered()).isZero();
            return this;
        }

        @Override
        public Optional<RequestOutcome.Failure> execute(Attempt run, long waitedNanos, long nextWaitedNanos) {
            int actor = replicas.indexOf(run.replica());
            int size = run.call().size();
            ReplicaPace pace = run.replica().window().pace();
            got[actor] += size;
            waits.add(waitedNanos);
            busyUntil[actor] = Math.max(now, busyUntil[actor]) + size * pace.turnNanos();
            RunReceipt receipt = new RunReceipt(pace, busyUntil[actor] - now, size, List.of());
            agenda.add(new Event(busyUntil[actor] + tripNanos, () -> complete(run.id(), receipt, now)));
            return super.execute(run, waitedNanos, nextWaitedNanos);
        }
    }
}

package io.swell.handle.routing;

import static io.swell.handle.routing.DrivenHandle.MILLI;
import static io.swell.handle.routing.DrivenHandle.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.MessageKeys;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.LoadCounters;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.RunReceipt;
import io.swell.shared.trace.CallContext;
import io.swell.shared.transport.EarlyMessages;
import io.swell.shared.transport.MessageArrivals;
import io.swell.shared.transport.Passage;
import io.swell.testsupport.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Routers in virtual time, with replicas that other processes fill, that give messages back, that move and that die, behind a network that delays and loses. */
class DrawnMessagesTest {

    private enum Seen {
        REFUSED_AS_FULL,
        REFUSED_FOR_ORDER,
        AWAITED_EARLIER,
        FORCED_INTO_DRAIN,
        HANDED_OVER,
        FOUND_MISSING,
        PASSED_ON,
        RUN,
        TAIL_GIVEN_BACK,
        ASKED_FOR_PACE,
        PASSED_BY_ANOTHER_ROUTER,
        GIVEN_UP,
        REPEATED,
        COPIED
    }

    /** Of 300 messages: those that free actors, and those of a few round trips, are about to begin. */
    private static final int MOST_WITHOUT_COPY = 150;

    private final Set<Seen> seen = EnumSet.noneOf(Seen.class);

    @Test
    void everyMessageRunsOnceAndInOrderThroughRefusalsAndMoves() {
        Seeds.check(300, random -> {
            Day day = new Day(random, false).play();
            assertThat(day.givenUp).containsExactlyInAnyOrderElementsOf(day.thrown);
            assertThat(day.handled()).isEqualTo(day.all());
        });
        assertThat(seen)
                .contains(
                        Seen.REFUSED_AS_FULL,
                        Seen.REFUSED_FOR_ORDER,
                        Seen.AWAITED_EARLIER,
                        Seen.FORCED_INTO_DRAIN,
                        Seen.HANDED_OVER,
                        Seen.RUN,
                        Seen.TAIL_GIVEN_BACK,
                        Seen.PASSED_BY_ANOTHER_ROUTER,
                        Seen.PASSED_ON);
    }

    @Test
    void withCrashesAndLossesNoMessageRunsTwiceOrOutOfOrderOrVanishes() {
        Seeds.check(300, random -> {
            Day day = new Day(random, true).play();
            assertThat(day.handled()).doesNotHaveDuplicates();
            assertThat(Stream.concat(day.handled().stream(), day.givenUp.stream())
                            .distinct()
                            .sorted()
                            .toList())
                    .isEqualTo(day.all());
        });
        assertThat(seen).contains(Seen.FOUND_MISSING, Seen.ASKED_FOR_PACE, Seen.GIVEN_UP);
    }

    @Test
    void aBroadcastReachesEachReplicaThatStaysOnceAndInOrder() {
        Seeds.check(300, random -> {
            Day day = new Day(random, random.nextBoolean());
            day.all().stream().filter(any -> random.nextInt(10) == 0).forEach(day.broadcasts::add);
            day.play();

            for (Actor actor : day.actors.values()) {
                assertThat(actor.received).doesNotHaveDuplicates();
                if (!actor.drains) {
                    assertThat(actor.owed).isSubsetOf(actor.received);
                }
            }
            assertThat(day.routers).allMatch(router -> router.open == 0);
        });
    }

    @Test
    void aKeysMessageBeginsWhenTheOneBeforeItHasEndedAndNoBroadcastPassesIt() {
        Seeds.check(300, random -> {
            Day day = new Day(random, false)
                    .withKeys(number -> MessageKeys.forOrder(number % 7 == 0 ? null : number * number % 23));
            day.all().stream().filter(any -> random.nextInt(40) == 0).forEach(day.broadcasts::add);
            day.play();

            assertThat(day.handled()).containsAll(day.all());
            assertThat(day.begunByKey.values())
                    .allSatisfy(numbers -> assertThat(numbers).isSorted().doesNotHaveDuplicates());
            assertThat(day.overlaps).isEmpty();
        });
    }

    @Test
    void withIdempotenceAMessageOutlivesItsReplicaAndStaysAheadOfItsKey() {
        Seeds.check(300, random -> {
            Day day = new Day(random, true).withKeys(number -> MessageKeys.forOrder(number % 11));
            day.isIdempotent = true;
            day.play();

            assertThat(day.begunByKey.values())
                    .allSatisfy(numbers -> assertThat(numbers).isSorted());
            assertThat(day.overlaps).isEmpty();
            // All replicas share a node here, so a message has two attempts.
            assertThat(day.lostWithReplica)
                    .allSatisfy((_, losses) -> assertThat(losses).isOne());
            assertThat(day.givenUp).containsAll(day.lostWithReplica.keySet());
            if (day.events.contains(CallEvent.RETRY_REPLICA_LOST)) {
                seen.add(Seen.REPEATED);
            }
        });

        assertThat(seen).contains(Seen.REPEATED);
    }

    @Test
    void aHashKeyStaysOnItsActorAndInOrder() {
        Seeds.check(100, random -> {
            Day day = new Day(random, false).withKeys(number -> MessageKeys.forActor(number % 17));
            day.mostMoves = 0;
            day.play();

            assertThat(day.handled()).isEqualTo(day.all());
            assertThat(day.actors.values().stream()
                            .flatMap(actor ->
                                    actor.received.stream().map(it -> it % 17).distinct()))
                    .doesNotHaveDuplicates();
        });
    }

    @Test
    void aHolderNeverHasAMessageThatHasBegunAndHasNearlyAllThatHaveWaitedLong() {
        Seeds.check(200, random -> {
            int kind = random.nextInt(3);
            Day day = new Day(random, false)
                    .withKeys(number -> kind == 0
                            ? MessageKeys.NONE
                            : kind == 1 ? MessageKeys.forOrder(number % 13) : MessageKeys.forActor(number % 13));
            day.mostMoves = kind == 2 ? 0 : day.mostMoves;
            day.keepsCopies = true;
            day.play();

            assertThat(day.handled()).isEqualTo(day.all());
            assertThat(day.begunWithCopy).isEmpty();
            assertThat(day.mostWithoutCopy).isLessThan(MOST_WITHOUT_COPY);
        });

        assertThat(seen).contains(Seen.COPIED);
    }

    private record Event(long nanos, long number, Runnable action) {}

    private record Request(long id, long after, boolean isForced, List<Integer> run) {}

    private static final class Actor {
        final ReplicaLoad load;
        final MessageArrivals<String> arrivals = new MessageArrivals<>();
        final EarlyMessages<String, Request> early = new EarlyMessages<>(arrivals);
        final List<Integer> received = new ArrayList<>();
        final List<Integer> owed = new ArrayList<>();
        final Set<Long> running = new HashSet<>();
        long inboundNanos;
        long outboundNanos;
        long lastUsedNanos;
        boolean drains;
        boolean hasEnded;
        boolean isRouted = true;

        boolean isFull;
        boolean isSuspect;

        /** The latest run whose tail it has given back; 0 for none. */
        long cutId;

        /** 0 for a replica that tells no pace. */
        final long turnNanos;

        Actor(int number, long turnNanos) {
            this.load = Loads.replica(number);
            this.turnNanos = turnNanos;
        }

        ReplicaPace pace() {
            ServingState working = isSuspect ? ServingState.SUSPECT : ServingState.SERVING;
            return new ReplicaPace(isFull ? ServingState.FULL : working, turnNanos, 1, false);
        }
    }

    private final class Day extends DrivenHandle implements OtherRoutees {
        private static final int MESSAGES = 300;
        private static final long LINGER = 2 * SECOND;

        private final SplittableRandom random;
        private final boolean hasFaults;
        private final int slots;
        private final double fullShare;
        private double othersShare;
        private final long workNanos;
        private final MessageRouting routing = new MessageRouting(dispatcher, Nanos.LONGEST, () -> CallContext.NONE);
        private final PriorityQueue<Event> agenda =
                new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::number));
        private final Map<ReplicaId, Actor> actors = new HashMap<>();
        private final List<Actor> listed = new ArrayList<>();
        private final List<Integer> atOthers = new ArrayList<>();
        private final List<Integer> givenUp = new ArrayList<>();
        private final Set<Integer> broadcasts = new HashSet<>();
        private final List<Integer> thrown = new ArrayList<>();
        private final List<RoutedMessage.Source> routers;
        private long now;
        private long lastEvent;
        private int mostMoves = 12;
        private boolean isIdempotent;
        private IntToLongFunction keys = _ -> MessageKeys.NONE;
        private final Map<Long, List<Integer>> begunByKey = new HashMap<>();

        /** By key, the actor and the request of its latest message. */
        private final Map<Long, Map.Entry<Actor, Long>> latestOfKey = new HashMap<>();

        private final List<Integer> overlaps = new ArrayList<>();

        /** Those that were given up for that, each with its earlier losses. */
        private final Map<Integer, Integer> lostWithReplica = new HashMap<>();

        private boolean keepsCopies;
        private final List<RoutedMessage> routed = new ArrayList<>();
        private final Set<Long> atHolder = new HashSet<>();
        private final List<Integer> begunWithCopy = new ArrayList<>();
        private long mostWithoutCopy;

        Day(SplittableRandom random, boolean hasFaults) {
            this.random = random;
            this.hasFaults = hasFaults;
            this.slots = Seeds.between(random, 1, 20);
            this.fullShare = random.nextDouble(0.6);
            this.othersShare = random.nextInt(4) == 0 ? random.nextDouble(0.5) : 0;
            this.workNanos = Seeds.between(random, 1, 50) * MILLI;
            this.routers = Stream.generate(() -> Loads.router(givenUp))
                    .limit(List.of(1, 2, 7, 100).get(random.nextInt(4)))
                    .toList();
        }

        /** Other routees get no messages with keys. */
        Day withKeys(IntToLongFunction ofNumber) {
            keys = ofNumber;
            othersShare = 0;
            return this;
        }

        private long keyOf(int number) {
            return broadcasts.contains(number) ? MessageKeys.NONE : keys.applyAsLong(number);
        }

        private boolean hasOrderKey(int number) {
            return keyOf(number) != MessageKeys.NONE && !MessageKeys.isForActor(keyOf(number));
        }

        /** Plays a {@code CopySender}, and its holder a few milliseconds away. */
        private void keepCopies() {
            Runnable[] drop = new Runnable[1];
            SpareCopies copies = routing.beginSpareCopies(() -> at(now, drop[0]), now);
            drop[0] = () -> {
                List<Long> ranges = copies.toDrop(now);
                if (!ranges.isEmpty()) {
                    at(now + random.nextLong(3 * MILLI), () -> {
                        for (int i = 0; i < ranges.size(); i += 2) {
                            LongStream.rangeClosed(ranges.get(i), ranges.get(i + 1))
                                    .forEach(atHolder::remove);
                        }
                        at(now + random.nextLong(3 * MILLI), () -> {
                            copies.dropped(now);
                            dispatcher.slotFreed(now);
                            drop[0].run();
                        });
                    });
                }
            };
            copyEachTick(copies, drop[0]);
        }

        private void copyEachTick(SpareCopies copies, Runnable drop) {
            drop.run();
            for (List<RoutedMessage> due = copies.due(_ -> true, now);
                    !due.isEmpty();
                    due = copies.due(_ -> true, now)) {
                assertThat(copies.copied(due.size())).isTrue();
                due.forEach(message -> atHolder.add(message.number));
                seen.add(Seen.COPIED);
            }
            mostWithoutCopy = Math.max(
                    mostWithoutCopy,
                    routed.stream()
                            .filter(it ->
                                    now - it.arrivedNanos > SECOND && !it.wasSent() && !atHolder.contains(it.number))
                            .count());
            if (routed.size() < MESSAGES || ongoing.unanswered() > 0) {
                at(now + 100 * MILLI, () -> copyEachTick(copies, drop));
            }
        }

        @Override
        public void answered(Call call, RequestOutcome outcome, long queuedNanos, long atReplicaNanos, long tookNanos) {
            if (outcome instanceof RequestOutcome.ReplicaDied) {
                call.run().messages().forEach(it -> lostWithReplica.put((Integer) it.content(), it.losses()));
            }
        }

        Day play() {
            routing.shareWith(this);
            if (keepsCopies) {
                keepCopies();
            }
            IntStream.range(0, Seeds.between(random, 1, 4)).forEach(any -> start());
            long time = 0;
            for (int next = 0; next < MESSAGES; ) {
                List<Integer> batch = all().subList(next, Math.min(MESSAGES, next + Seeds.between(random, 1, 6)));
                next += batch.size();
                time += random.nextBoolean() ? random.nextLong(20 * MILLI) : 0;
                at(time, () -> send(batch));
            }
            for (int moves = mostMoves == 0 ? 0 : random.nextInt(mostMoves); moves > 0; moves--) {
                at(random.nextLong(2 * time), this::move);
            }
            if (random.nextInt(4) == 0 && !keepsCopies) {
                at(random.nextLong(2 * time), routing::handOver);
            }
            while ((!agenda.isEmpty() || ongoing.unanswered() > 0) && now < 3_600 * SECOND) {
                step();
            }
            assertThat(ongoing.unanswered()).as("messages that are stuck").isZero();
            assertThat(atOthers).isSorted();
            for (Actor actor : actors.values()) {
                actor.received.stream()
                        .collect(Collectors.groupingBy(this::routerOf))
                        .values()
                        .forEach(this::requireOrder);
                if (!actor.received.equals(actor.received.stream().sorted().toList())) {
                    seen.add(Seen.PASSED_BY_ANOTHER_ROUTER);
                }
                assertThat(actor.load.reserved()).isZero();
            }
            assertThat(memory.used()).isZero();
            assertThat(meter.ongoing()).isZero();
            long arrivals = meter.read(now).get(LoadCounters.ARRIVALS);
            assertThat(arrivals - MESSAGES).as("copies").isBetween(0L, (long) broadcasts.size() * actors.size());
            assertThat(meter.read(now).get(LoadCounters.FAILURES)).isEqualTo(givenUp.size());
            assertThat(meter.read(now).get(LoadCounters.COMPLETIONS))
                    .isEqualTo(arrivals - givenUp.size() - atOthers.size());
            if (!thrown.containsAll(givenUp)) {
                seen.add(Seen.GIVEN_UP);
            }
            return this;
        }

        /** Messages with order keys pass each other, but no broadcast. One that is repeated has no order. */
        private void requireOrder(List<Integer> ofRouter) {
            assertThat(ofRouter.stream().filter(it -> !hasOrderKey(it)).toList())
                    .isSorted();
            ofRouter.stream().filter(broadcasts::contains).forEach(broadcast -> {
                int place = ofRouter.indexOf(broadcast);
                assertThat(ofRouter.subList(0, place)).allMatch(it -> it < broadcast);
                assertThat(ofRouter.subList(place, ofRouter.size())).allMatch(it -> it >= broadcast);
            });
        }

        private void step() {
            long due = Math.max(now + 1, dispatcher.nextDue().orElse(Long.MAX_VALUE));
            if (agenda.isEmpty() || due < agenda.element().nanos()) {
                now = due;
                dispatcher.dispatch(now);
            } else {
                Event next = agenda.remove();
                now = Math.max(now, next.nanos());
                next.action().run();
            }
            routing.advance(now);
        }

        List<Integer> all() {
            return IntStream.range(0, MESSAGES).boxed().toList();
        }

        List<Integer> handled() {
            return Stream.concat(atOthers.stream(), actors.values().stream().flatMap(actor -> actor.received.stream()))
                    .sorted()
                    .toList();
        }

        private RoutedMessage.Source routerOf(int number) {
            return routers.get(number % routers.size());
        }

        private void send(List<Integer> numbers) {
            RoutedMessage.Own toAll = new RoutedMessage.Own(CallContext.NONE, outcome -> {}, true);
            numbers.stream()
                    .filter(broadcasts::contains)
                    .forEach(number -> listed.forEach(actor -> actor.owed.add(number)));
            List<RoutedMessage> messages = numbers.stream()
                    .map(number -> RoutedMessage.of(
                            number, null, routerOf(number), broadcasts.contains(number) ? toAll : null, keyOf(number)))
                    .toList();
            routed.addAll(messages);
            routing.route(messages, null, now, now);
        }

        @Override
        public int pack(List<RoutedMessage> messages, ReplicaId replica) {
            return random.nextInt(5) == 0 ? Seeds.between(random, 1, messages.size()) : messages.size();
        }

        private void start() {
            Actor actor = new Actor(
                    actors.size(), List.of(0L, 10_000L, 100_000L, 2 * MILLI).get(random.nextInt(4)));
            actors.put(actor.load.replica(), actor);
            listed.add(actor);
            publish();
        }

        /** The replica learns of its drain before or after the router does. */
        private void move() {
            Actor old = listed.get(random.nextInt(listed.size()));
            if (listed.size() == 1 || random.nextBoolean()) {
                start();
            }
            boolean crashes = hasFaults && random.nextBoolean();
            at(now + random.nextLong(20 * MILLI), () -> {
                old.drains = true;
                old.hasEnded |= crashes;
                old.lastUsedNanos = now;

                endWhenQuiet(old);
            });
            at(now + random.nextLong(20 * MILLI), () -> {
                if (listed.size() == 1) {
                    start();
                }
                listed.remove(old);
                old.load.setListed(false);
                publish();
            });
        }

        private void endWhenQuiet(Actor actor) {
            if (!actor.hasEnded && (!actor.running.isEmpty() || now - actor.lastUsedNanos < LINGER)) {
                at(now + SECOND, () -> endWhenQuiet(actor));
                return;
            }
            actor.hasEnded = true;
            actor.early.clear().forEach(request -> refuse(actor, request.id(), true));
            at(now + SECOND, () -> {
                actor.isRouted = false;
                publish();
                ongoing.replicaEnded(actor.load.replica(), now);
            });
        }

        private void publish() {
            route(
                    Loads.idempotent(
                            Loads.held(Loads.table(
                                    slots,
                                    listed.stream().map(actor -> actor.load).toList())),
                            isIdempotent),
                    now);
            routing.followRoutes(now);
        }

        @Override
        public Optional<RequestOutcome.Failure> execute(Attempt attempt, long waitedNanos, long nextWaitedNanos) {
            Actor actor = actorOf(attempt);
            long id = attempt.id();
            long after = attempt.afterId();
            boolean isForced = attempt.isForced();
            List<Integer> run = Loads.numbersIn(attempt);
            if (run.size() > 1) {
                seen.add(Seen.RUN);
                assertThat(run.size() * actor.turnNanos).isBetween(1L, ReplicaPace.MOST_AHEAD_NANOS / 2);
            }
            Runnable arrival = () -> {
                arrive(actor, new Request(id, after, isForced, run));
                admitEarly(actor);
            };
            if (random.nextInt(30) == 0) { // a large message, which others overtake
                at(now + random.nextLong(30 * MILLI), arrival);
            } else {
                toReplica(actor, arrival);
            }
            return Optional.empty();
        }

        private void admitEarly(Actor actor) {
            for (Request next = actor.early.next("router"); next != null; next = actor.early.next("router")) {
                arrive(actor, next);
            }
        }

        private void arrive(Actor actor, Request request) {
            long id = request.id();
            long after = request.after();
            boolean isForced = request.isForced();
            actor.lastUsedNanos = now;
            if (actor.hasEnded || (actor.drains && !isForced)) {
                refuse(actor, id, true);
            } else if (actor.arrivals.isEarly("router", after)) {
                seen.add(Seen.AWAITED_EARLIER);
                actor.early.hold("router", id, after, 0, request);
            } else if ((after != 0 && after == actor.cutId) || !actor.arrivals.isInOrder("router", id, after)) {
                seen.add(Seen.REFUSED_FOR_ORDER);
                refuse(actor, id, false);
            } else if (!isForced && (actor.isFull || random.nextDouble() < fullShare)) {
                seen.add(Seen.REFUSED_AS_FULL);
                refuse(actor, id, false);
            } else {
                if (isForced) {
                    seen.add(actor.drains ? Seen.FORCED_INTO_DRAIN : Seen.HANDED_OVER);
                }
                take(actor, id, request.run(), isForced);
            }
        }

        private void take(Actor actor, long id, List<Integer> run, boolean isForced) {
            int kept = !isForced && random.nextInt(8) == 0 ? Seeds.between(random, 1, run.size()) : run.size();
            actor.arrivals.taken("router", id);
            actor.received.addAll(run.subList(0, kept));
            for (int number : run.subList(0, kept)) {
                if (atHolder.contains(routed.get(number).number)) {
                    begunWithCopy.add(number);
                }
                if (hasOrderKey(number)) {
                    begunByKey
                            .computeIfAbsent(keyOf(number), _ -> new ArrayList<>())
                            .add(number);
                    Map.Entry<Actor, Long> before = latestOfKey.put(keyOf(number), Map.entry(actor, id));
                    if (before != null
                            && !before.getKey().hasEnded
                            && (before.getKey().running.contains(before.getValue()) || before.getValue() == id)) {
                        overlaps.add(number);
                    }
                }
            }
            actor.running.add(id);
            if (kept < run.size()) {
                giveBackTail(actor, id, kept);
            }
            List<RunReceipt.FailedMessage> failures = IntStream.range(0, kept)
                    .filter(any -> actor.turnNanos > 0 && random.nextInt(10) == 0)
                    .mapToObj(index -> new RunReceipt.FailedMessage(index, "thrown", ""))
                    .toList();
            failures.forEach(failed -> thrown.add(run.get(failed.index())));
            long held = random.nextLong(workNanos);
            at(now + held, () -> {
                actor.running.remove(id);
                actor.isSuspect ^= random.nextInt(20) == 0;
                RunReceipt receipt = new RunReceipt(actor.pace(), held, kept, failures);
                if (actor.hasEnded) {
                    return;
                }
                if (actor.turnNanos == 0) {
                    toRouter(actor, () -> complete(id, "done", false, now));
                } else if (kept == run.size()) {
                    toRouter(actor, () -> complete(id, receipt, now));
                } else { // a cut is told twice, and only the first may be lost
                    actor.outboundNanos = Math.max(actor.outboundNanos, now);
                    at(actor.outboundNanos, () -> complete(id, receipt, now));
                }
            });
        }

        private void giveBackTail(Actor actor, long id, int kept) {
            seen.add(Seen.TAIL_GIVEN_BACK);
            actor.cutId = id;
            actor.isFull = true;
            tellPace(actor);
            toRouter(
                    actor,
                    () -> replies.refused(new RequestRefused(id, actor.load.replica(), false, false, kept), now));
            at(now + random.nextLong(SECOND), () -> {
                actor.isFull = false;
                if (!hasFaults || random.nextBoolean()) {
                    tellPace(actor);
                }
            });
        }

        private void tellPace(Actor actor) {
            ReplicaPace pace = actor.pace();
            toRouter(actor, () -> replies.paceChanged(actor.load.replica(), pace, now));
        }

        @Override
        public void askForPace(ReplicaId replica) {
            seen.add(Seen.ASKED_FOR_PACE);
            Actor actor = Objects.requireNonNull(actors.get(replica));
            toReplica(actor, () -> tellPace(actor));
        }

        private void refuse(Actor actor, long id, boolean draining) {
            actor.arrivals.close("router", id);
            toRouter(actor, () -> replies.refused(new RequestRefused(id, actor.load.replica(), draining, false), now));
        }

        @Override
        public Optional<Passage> roundTrip(ReplicaId replica) {
            return Optional.empty();
        }

        @Override
        public void inquire(Attempt attempt) {
            Actor actor = actorOf(attempt);
            long id = attempt.id();
            toReplica(actor, () -> {
                if (actor.hasEnded || actor.running.contains(id)) {
                    return;
                }
                if (actor.early.has("router", id)) {
                    actor.arrivals.close("router", id);
                } else if (actor.arrivals.declareMissing("router", id)) {
                    seen.add(Seen.FOUND_MISSING);
                    refuse(actor, id, false);
                } else {
                    toRouter(actor, () -> replies.unknown(new RequestUnknown(id), now));
                }
                admitEarly(actor);
            });
        }

        @Override
        public boolean reaches(ReplicaId replica) {
            return actors.values().stream()
                    .anyMatch(actor -> actor.isRouted && actor.load.replica().equals(replica));
        }

        @Override
        public double share() {
            return othersShare;
        }

        @Override
        public void tell(RoutedMessage message) {
            seen.add(Seen.PASSED_ON);
            if (!message.isBroadcast()) {
                atOthers.add((Integer) message.content());
            }
        }

        private Actor actorOf(Attempt attempt) {
            return Objects.requireNonNull(actors.get(attempt.replica().replica()));
        }

        private void toReplica(Actor actor, Runnable arrival) {
            actor.inboundNanos = Math.max(actor.inboundNanos, now + random.nextLong(3 * MILLI));
            transmit(actor.inboundNanos, arrival);
        }

        private void toRouter(Actor actor, Runnable arrival) {
            actor.outboundNanos = Math.max(actor.outboundNanos, now + random.nextLong(3 * MILLI));
            transmit(actor.outboundNanos, arrival);
        }

        private void transmit(long nanos, Runnable arrival) {
            if (!hasFaults || random.nextInt(100) > 0) {
                at(nanos, arrival);
            }
        }

        private void at(long nanos, Runnable action) {
            agenda.add(new Event(nanos, ++lastEvent, action));
        }
    }
}

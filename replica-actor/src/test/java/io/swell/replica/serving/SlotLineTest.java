package io.swell.replica.serving;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import com.typesafe.config.ConfigFactory;
import io.swell.replica.serving.SlotLine.Offer;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SlotLineTest {

    /** Only resolves refs of other processes; nothing is sent. */
    private static final ActorTestKit KIT =
            ActorTestKit.create(ConfigFactory.parseString("""
                    akka.actor.provider = cluster
                    akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                    akka.cluster.jmx.enabled = off
                    """).withFallback(ConfigFactory.load()));

    private static final ActorRef<HandleCommand> A = handle(1);
    private static final ActorRef<HandleCommand> B = handle(2);
    private static final ActorRef<HandleCommand> C = handle(3);
    private static final long SECOND = 1_000_000_000;

    private final SlotLine line = new SlotLine();

    @AfterAll
    static void shutdown() {
        KIT.shutdownTestKit();
    }

    private static ActorRef<HandleCommand> handle(int process) {
        return ActorRefResolver.get(KIT.system())
                .resolveActorRef("akka://SlotLineTest@127.0.0.1:" + process + "/user/handle");
    }

    private static Execute request(ActorRef<HandleCommand> handle, long waitedMillis, long nextWaitedMillis) {
        return new Execute(
                1,
                Payload.of("x"),
                Duration.ofSeconds(9),
                handle,
                1 + waitedMillis * 1_000,
                nextWaitedMillis * 1_000,
                CallContext.NONE,
                CallChain.NONE);
    }

    private static Execute low(ActorRef<HandleCommand> handle, long waitedMillis) {
        return new Execute(
                1,
                Payload.of("x"),
                Duration.ofSeconds(9),
                handle,
                waitedMillis * 1_000,
                waitedMillis * 1_000,
                CallContext.NONE,
                CallChain.NONE.withPriority(-1));
    }

    @Test
    void aProcessKeepsThePlaceOfItsMostImportantRequest() {
        line.admits(low(A, 5_000), 0, 0);
        line.admits(request(B, 1, 0), 0, 0);
        line.admits(low(B, 1_000), 0, 0);
        line.ended(low(B, 1_000), 0);

        assertThat(line.offers(1, 0)).containsExactly(new Offer(B, true));
    }

    /** It sent several requests at once, the oldest first, and all were refused. */
    @Test
    void aProcessKeepsThePlaceOfItsOldestRequest() {
        line.admits(request(A, 7_000, 100), 0, 0);
        line.admits(request(A, 100, 0), 0, 0);
        line.admits(request(B, 3_000, 0), 0, 0);

        assertThat(line.offers(1, 0)).containsExactly(new Offer(A, true));
    }

    /** B is near, and asks again as soon as it has its answers. */
    @Test
    void slotsThatBecomeFreeTogetherGoToOldRequestsThoughAFreshOneArrivesFirst() {
        line.admits(request(A, 5_000, 4_990), 0, 0);
        assertThat(line.offers(3, 0)).containsExactly(new Offer(A, false));

        assertThat(line.admits(request(B, 0, 0), 3, 0)).isFalse();
        assertThat(line.offers(3, 0)).isEmpty();
        assertThat(line.admits(request(A, 5_000, 4_990), 3, 0)).isTrue();
        assertThat(line.offers(2, 0)).containsExactly(new Offer(A, true));
        assertThat(line.admits(request(A, 4_990, 0), 2, 0)).isTrue();
        assertThat(line.offers(1, 0)).containsExactly(new Offer(B, false));
    }

    @Test
    void aProcessThatIgnoresItsOfferHoldsUpOthersOnlyAsLongAsItsSlotIsReserved() {
        line.admits(request(A, 5_000, 4_990), 0, 0);
        line.admits(request(B, 1, 0), 0, 0);
        assertThat(line.offers(3, 0)).containsExactly(new Offer(A, true));

        assertThat(line.offers(3, SlotLine.HOLD.toNanos())).containsExactly(new Offer(B, false));
    }

    @Test
    void aHigherPriorityGetsTheSlotBeforeALongerWait() {
        line.admits(low(A, 5_000), 0, 0);
        line.admits(request(B, 1, 0), 0, 0);

        assertThat(line.offers(1, 0)).containsExactly(new Offer(B, true));
        assertThat(line.admits(request(B, 1, 0), 1, 0)).isTrue();
    }

    @Test
    void offersAFreeSlotToTheProcessWhoseRequestHasWaitedLongestAndHoldsItFromOthers() {
        assertThat(line.admits(request(A, 1, 0), 0, 0)).isFalse();
        assertThat(line.admits(request(B, 900, 0), 0, 0)).isFalse();
        assertThat(line.offers(0, 0)).isEmpty();

        assertThat(line.offers(1, SECOND)).containsExactly(new Offer(B, true));
        assertThat(line.admits(request(C, 0, 0), 1, SECOND)).isFalse();
        assertThat(line.admits(request(B, 1_900, 0), 1, SECOND)).isTrue();
        assertThat(line.offers(1, SECOND)).containsExactly(new Offer(A, true));
    }

    @Test
    void skipsAProcessThatDoesNotUseOrDeclinesItsSlot() {
        line.admits(request(A, 3, 0), 0, 0);
        line.admits(request(B, 2, 0), 0, 0);
        line.admits(request(C, 1, 0), 0, 0);
        assertThat(line.offers(1, 0)).containsExactly(new Offer(A, true));
        assertThat(line.offers(1, SlotLine.HOLD.toNanos() - 1)).isEmpty();
        assertThat(line.holdsSlots()).isTrue();

        assertThat(line.offers(1, SlotLine.HOLD.toNanos())).containsExactly(new Offer(B, true));
        line.decline(B);
        assertThat(line.offers(1, SlotLine.HOLD.toNanos())).containsExactly(new Offer(C, false));
        line.decline(C);
        assertThat(line.holdsSlots()).isFalse();
    }

    @Test
    void aSlotIsRefusedToARequestMuchYoungerThanTheOneItWasOfferedFor() {
        line.admits(request(A, 5_000, 0), 0, 0);
        line.admits(request(B, 4_000, 0), 0, 0);
        assertThat(line.offers(1, 0)).containsExactly(new Offer(A, true));

        assertThat(line.admits(request(A, 10, 0), 1, 0)).isFalse();
        assertThat(line.offers(1, 0)).containsExactly(new Offer(B, true));
    }

    @Test
    void aProcessThatHasAllRequestsIsNotPutInLine() {
        Execute busy = request(A, 50, 40);
        assertThat(line.admits(busy, 1, 0)).isTrue();
        line.ended(busy, 0);
        assertThat(line.stands(busy)).isFalse();
        line.admits(request(A, 50, 40), 0, 0);
        line.ended(busy, 0);
        assertThat(line.stands(busy)).as("it alone was refused").isFalse();
        assertThat(line.offers(1, 0)).isEmpty();
    }

    @Test
    void remembersALimitedNumberOfProcesses() {
        for (int process = 1; process <= SlotLine.MOST_PROCESSES; process++) {
            line.admits(request(handle(process), 1, 0), 0, 0);
        }
        Execute tooMany = request(handle(SlotLine.MOST_PROCESSES + 1), 1, 0);
        line.admits(tooMany, 0, 0);
        assertThat(line.stands(tooMany)).isFalse();
    }

    /**
     * Processes with few or many callers, near and far, share one replica. A single queue would serve all requests in
     * the order of arrival. Here, only few later requests may overtake one, and throughput must be nearly the same.
     */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void servesAllProcessesNearlyInTheOrderOfArrival(long seed) {
        new Contest(seed).run();
    }

    private final class Contest {

        private static final long MOMENT = 1_000;
        private static final int ROUNDS = 4_000;

        private record Event(long at, long number, Runnable action) {}

        private record Waiting(long arrived) {}

        /** A process with one handle that calls the replica. */
        private final class CallingProcess {
            private final ActorRef<HandleCommand> handle;
            private final long distance;
            private final ArrayDeque<Waiting> queue = new ArrayDeque<>();
            private boolean inLine;
            private int reserved;

            CallingProcess(int number, long distance) {
                this.handle = handle(number);
                this.distance = distance;
            }

            void call() {
                queue.add(new Waiting(now));
                send(false);
            }

            void send(boolean offered) {
                boolean once = offered && inLine;
                while (!queue.isEmpty() && reserved < slots && (!inLine || once)) {
                    once = false;
                    Waiting request = queue.poll();
                    reserved++;
                    long next = queue.isEmpty() ? 0 : 1 + (now - queue.peek().arrived()) / 1_000;
                    inLine &= next > 0;
                    Execute execute = new Execute(
                            1,
                            Payload.of("x"),
                            Duration.ofHours(1),
                            handle,
                            1 + (now - request.arrived()) / 1_000,
                            next,
                            CallContext.NONE,
                            CallChain.NONE);
                    later(distance, () -> arrive(this, request, execute));
                }
            }
        }

        private final PriorityQueue<Event> events =
                new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
        private final List<CallingProcess> processes = new ArrayList<>();
        private final List<Waiting> begun = new ArrayList<>();
        private final SplittableRandom chance;
        private final String setting;
        private final int slots;
        private final long work;
        private long now;
        private long lastEvent;
        private int running;

        Contest(long seed) {
            chance = new SplittableRandom(seed);
            slots = 1 + chance.nextInt(5);
            work = MOMENT * 1_000 * (1 + chance.nextInt(100));
            int callers = 0;
            for (int process = 1; process <= 2 + chance.nextInt(6); process++) {
                CallingProcess next = new CallingProcess(process, MOMENT * (1 + chance.nextInt(500)));
                processes.add(next);
                int own = 1 + (chance.nextBoolean() ? chance.nextInt(3) : chance.nextInt(40));
                callers += own;
                for (int caller = 0; caller < own; caller++) {
                    later(chance.nextLong(work), next::call);
                }
            }
            setting = "seed %d: %d slots, %d processes, %d callers, %d us of work"
                    .formatted(seed, slots, processes.size(), callers, work / 1_000);
        }

        void run() {
            while (begun.size() < ROUNDS) {
                Event next = events.remove();
                now = next.at();
                next.action().run();
            }
            int worst = 0;
            for (int i = 0; i < begun.size(); i++) {
                long arrived = begun.get(i).arrived();
                int overtaken = 0;
                for (int before = 0; before < i; before++) {
                    overtaken += begun.get(before).arrived() > arrived ? 1 : 0;
                }
                worst = Math.max(worst, overtaken);
            }
            assertThat(worst).as("overtaken, %s", setting).isLessThanOrEqualTo(3 * (slots + processes.size()));
            long farthest = processes.stream()
                    .mapToLong(process -> process.distance)
                    .max()
                    .orElseThrow();
            long busy = ROUNDS * (work + 2 * farthest) / slots;
            assertThat(now)
                    .as("no slot stays free for longer than a message takes, %s", setting)
                    .isLessThan(busy * 11 / 10);
        }

        private void later(long delay, Runnable action) {
            events.add(new Event(now + delay, lastEvent++, action));
        }

        private void arrive(CallingProcess from, Waiting request, Execute execute) {
            if (line.admits(execute, slots - running, now)) {
                running++;
                begun.add(request);
                long since = now;
                later(work, () -> end(from, execute, since));
            } else {
                boolean inLine = line.stands(execute);
                later(from.distance, () -> {
                    from.reserved--;
                    from.queue.addFirst(request);
                    from.inLine = inLine;
                    from.send(false);
                });
            }
            offer();
        }

        private void end(CallingProcess from, Execute execute, long since) {
            running--;
            line.ended(execute, since);
            boolean inLine = line.stands(execute);
            later(from.distance, () -> {
                from.reserved--;
                from.inLine = inLine;
                from.send(false);
                from.call(); // the caller has its answer and asks again
            });
            offer();
        }

        private void offer() {
            for (Offer offer : line.offers(slots - running, now)) {
                CallingProcess to = processes.stream()
                        .filter(process -> process.handle.equals(offer.handle()))
                        .findFirst()
                        .orElseThrow();
                later(to.distance, () -> {
                    if (to.queue.isEmpty()) {
                        to.inLine = false;
                        later(to.distance, () -> {
                            line.decline(to.handle);
                            offer();
                        });
                    } else {
                        to.inLine &= offer.othersWait();
                        to.send(true);
                    }
                });
            }
        }
    }
}

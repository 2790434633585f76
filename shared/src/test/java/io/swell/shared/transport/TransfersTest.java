package io.swell.shared.transport;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.LargeMessage;
import io.swell.shared.protocol.LargeMessage.Fetch;
import io.swell.shared.protocol.LargeMessage.Offer;
import io.swell.shared.protocol.LargeMessage.Piece;
import io.swell.shared.protocol.LargeMessage.Withdrawn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Both sides of transfers in pieces, with a network that the test controls. */
class TransfersTest {

    private static final int MIB = 1 << 20;

    private final ActorRef<LargeMessage> anyone =
            TestInbox.<LargeMessage>create().getRef();
    private final Deque<LargeMessage> network = new ArrayDeque<>();
    private final OutgoingTransfers sender = new OutgoingTransfers(to -> 100_000, (step, to) -> network.add(step));
    private final IncomingTransfers receiver =
            new IncomingTransfers(20 * MIB, 7 * MIB, anyone, (step, to) -> network.add(step));
    private final Map<Long, List<byte[]>> sent = new HashMap<>();
    private final List<Long> arrived = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);

    private final ActorRef<LargeMessage> dying =
            TestInbox.<LargeMessage>create("dying").getRef();
    private boolean isRemoved;

    private long offer(int... sizes) {
        return offerFrom(anyone, sizes);
    }

    private long offerFrom(ActorRef<LargeMessage> self, int... sizes) {
        List<byte[]> arrays = IntStream.of(sizes).mapToObj(byte[]::new).toList();
        arrays.forEach(random::nextBytes);
        long id = sender.offer(
                arrays,
                self,
                anyone,
                new OutgoingTransfers.Ending(this::end, failures::add, () -> failures.add("lost")));
        sent.put(id, arrays);
        return id;
    }

    private void run(int ticks, Predicate<LargeMessage> isLost) {
        for (int tick = 0; tick < ticks; tick++) {
            for (LargeMessage step = network.poll(); step != null; step = network.poll()) {
                if (!isLost.test(step)) {
                    deliver(step);
                }
            }
            sender.tick(address -> isRemoved);
            receiver.tick(address -> isRemoved);
        }
    }

    private void deliver(LargeMessage step) {
        if (step instanceof Offer offer) {
            receiver.onOffer(offer);
        } else if (step instanceof Fetch fetch) {
            sender.onFetch(fetch);
        } else if (step instanceof Piece piece) {
            receiver.onPiece(piece);
        } else {
            end(((Withdrawn) step).id());
        }
    }

    private void end(long id) {
        receiver.end(id).ifPresent(arrays -> {
            assertThat(Arrays.deepEquals(
                            arrays.toArray(),
                            Objects.requireNonNull(sent.get(id)).toArray()))
                    .isTrue();
            arrived.add(id);
        });
    }

    @AfterEach
    void nothingIsKept() {
        assertThat(sender.bytes()).isZero();
        assertThat(receiver.isEmpty()).isTrue();
    }

    @Test
    void fetchesOnlyWhatItsMemoryHoldsAndEachByteOnce() {
        List<Long> all = List.of(offer(3 * MIB), offer(0, 1, 3 * MIB - 1), offer(9 * MIB));
        all.forEach(any -> deliver(network.remove()));
        assertThat(network).extracting("id").containsOnly(all.get(0), all.get(1));
        AtomicInteger bytes = new AtomicInteger();

        run(1, step -> {
            bytes.addAndGet(step instanceof Piece piece ? piece.bytes().length : 0);
            return false;
        });

        assertThat(arrived).containsExactlyInAnyOrderElementsOf(all);
        assertThat(bytes).hasValue(15 * MIB);
    }

    @Test
    void lostPiecesAreFetchedAgainWhileOthersWait() {
        List<Long> all = List.of(offer(17, 9 * MIB, 70_000), offer(6 * MIB), offer(5 * MIB));

        run(500, step -> random.nextInt(15) == 0);

        assertThat(arrived).containsExactlyInAnyOrderElementsOf(all);
        assertThat(failures).isEmpty();
    }

    private List<Long> offersOfDeadSender(int size) {
        return IntStream.range(0, 8).mapToObj(any -> offerFrom(dying, size)).toList();
    }

    @Test
    void aDeadSenderTakesNoTurnOfAnother() {
        List<Long> dead = offersOfDeadSender(MIB);
        long alive = offer(MIB);

        run(1, step -> step instanceof Fetch fetch && dead.contains(fetch.id()));
        assertThat(arrived).containsExactly(alive);

        run(IncomingTransfers.MOST_SILENT_TICKS, step -> true);
        assertThat(failures).hasSize(8).containsOnly("lost");
    }

    @Test
    void aDeadSenderGivesUpItsMemoryAndItsTransfersGoWithItsNode() {
        List<Long> dead = offersOfDeadSender(6 * MIB);
        long alive = offer(6 * MIB);

        run(IncomingTransfers.SUSPECT_TICKS + 2, step -> step instanceof Fetch fetch && dead.contains(fetch.id()));
        assertThat(arrived).containsExactly(alive);
        assertThat(receiver.isEmpty()).isFalse();

        isRemoved = true;
        run(IncomingTransfers.SUSPECT_TICKS + 1, step -> true);
        assertThat(failures).hasSize(8).containsOnly("lost");
    }

    @Test
    void aLostOfferIsRepeatedWithinTwoTicks() {
        long id = offer(6 * MIB);
        network.clear();

        run(3, step -> false);

        assertThat(arrived).containsExactly(id);
    }

    @Test
    void aWithdrawnPayloadNeverArrives() {
        long id = offer(6 * MIB);
        deliver(network.remove());
        deliver(network.remove());

        assertThat(sender.remove(id)).isPresent();
        run(1, step -> false);

        assertThat(arrived).isEmpty();
    }
}

package io.swell.handle.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.queue.MessageKeys;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.routing.StreamLoad.Hindrance;
import io.swell.shared.load.LoadCounters;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.trace.CallContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A stream at one actor that takes one message. */
class StreamLoadTest {

    private final DrivenHandle handle = new DrivenHandle();
    private final MessageRouting routing = new MessageRouting(handle.dispatcher, Nanos.LONGEST, () -> CallContext.NONE);
    private final List<Integer> failed = new ArrayList<>();
    private final RoutedMessage.Source source = Loads.router(failed);
    private StreamLoad stream = new StreamLoad(source, false);
    private long now;

    StreamLoadTest() {
        handle.route(Loads.table(1, Loads.replicas(1)), now);
    }

    private void send(int count, IntToLongFunction keys) {
        routing.route(
                IntStream.range(0, count)
                        .mapToObj(it -> RoutedMessage.of(it, null, source, null, keys.applyAsLong(it)))
                        .toList(),
                null,
                now,
                now);
    }

    private void look(int times, Hindrance hindrance, long remaining) {
        for (int i = 0; i < times; i++) {
            now += 100 * DrivenHandle.MILLI;
            routing.review(stream, hindrance, remaining, now);
            routing.advance(now);
        }
    }

    private long queued() {
        return handle.meter.read(now).queued();
    }

    private long arrivals() {
        return handle.meter.read(now).get(LoadCounters.ARRIVALS);
    }

    @Test
    void theRemainingElementsAreQueuedWhileItIsSaturatedAndEachArrivesOnce() {
        send(10, _ -> MessageKeys.NONE);
        look(15, Hindrance.NONE, 990);
        assertThat(List.of(queued(), arrivals())).containsExactly(999L, 1_000L);

        send(5, _ -> MessageKeys.NONE);
        look(1, Hindrance.ORDER, 985);
        assertThat(List.of(queued(), arrivals())).containsExactly(999L, 1_000L);

        look(20, Hindrance.SOURCE_OR_SINK, 985);
        send(5, _ -> MessageKeys.NONE);
        assertThat(List.of(queued(), arrivals())).containsExactly(19L, 1_000L);

        look(15, Hindrance.NONE, 980);
        assertThat(List.of(queued(), arrivals())).containsExactly(999L, 1_000L);
        assertThat(handle.needs).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SOURCE_OR_SINK", "ORDER", "IDLE"})
    void aStreamThatIsHeldUpElsewhereAsksForNothing(Hindrance hindrance) {
        send(10, _ -> MessageKeys.NONE);

        look(50, hindrance, 990);
        look(50, hindrance, StreamLoad.UNKNOWN);

        assertThat(queued()).isEqualTo(9);
        assertThat(handle.needs).isEmpty();
    }

    @Test
    void aSinkThatShowsItsSlownessOnlyAfterASecondLeavesNoBacklog() {
        send(10, _ -> MessageKeys.NONE);

        look(10, Hindrance.NONE, 990);
        look(50, Hindrance.SOURCE_OR_SINK, 980);

        assertThat(arrivals()).isEqualTo(10);
    }

    @Test
    void withoutANumberTheControllerHearsOfTheSaturation() {
        send(10, _ -> MessageKeys.NONE);

        look(40, Hindrance.NONE, StreamLoad.UNKNOWN);

        assertThat(handle.needs).hasSize(3).allMatch(it -> it.demand() == RouterNeeds.Demand.SATURATED);
        assertThat(queued()).isEqualTo(9);
    }

    @Test
    void aHotKeyIsTheLoadOfOneMessage() {
        stream = new StreamLoad(source, true);
        send(500, _ -> MessageKeys.forOrder("hot"));

        look(50, Hindrance.NONE, 10_000);

        assertThat(handle.meter.ongoing()).isOne();
        assertThat(handle.needs).isNotEmpty().allMatch(it -> it.demand() == RouterNeeds.Demand.BOUND_BY_KEYS);
    }

    @Test
    void itsEndWithdrawsOnlyItsOwnWaitingMessages() {
        send(10, number -> MessageKeys.forOrder(number % 7));
        routing.route(List.of(new RoutedMessage(-1, null, Loads.router(failed), null)), null, now, now);
        look(15, Hindrance.NONE, 990);

        routing.withdraw(stream, now);

        assertThat(failed).containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6, 7, 8, 9);
        assertThat(queued()).isOne();
        assertThat(handle.ongoing.unanswered()).isEqualTo(2);
    }
}

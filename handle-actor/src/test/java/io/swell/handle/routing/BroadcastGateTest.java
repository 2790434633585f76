package io.swell.handle.routing;

import static io.swell.handle.routing.DrivenHandle.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.config.BatchConfig;
import io.swell.shared.config.RoutingConfig;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.routes.BroadcastHold;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.RunReceipt;
import io.swell.shared.trace.CallContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** When a broadcast goes to the actors. Negative numbers are broadcasts. */
class BroadcastGateTest {

    private final Story story = new Story();

    @Test
    void aBroadcastAndWhatFollowsItWaitUntilTheActorsAreHeld() {
        story.has(1, BroadcastHold.NONE).send(1, -2, 3).at(SECOND);
        story.has(2, BroadcastHold.STARTING).at(40 * SECOND);
        assertThat(story.got()).containsExactly(List.of(1), List.of());
        assertThat(story.needs).hasSize(3).allMatch(RouterNeeds::hasBroadcast);

        story.has(3, BroadcastHold.HELD).at(50 * SECOND);

        assertThat(story.got()).allMatch(got -> got.contains(-2) && (!got.contains(3) || got.getLast() == 3));
        assertThat(story.sent).flatMap(Loads::numbersIn).containsExactlyInAnyOrder(1, -2, -2, -2, 3);
        assertThat(story.needs).hasSize(3);
    }

    @Test
    void withoutAnAnswerOnlyTheFirstBroadcastWaits() {
        story.has(2, BroadcastHold.NONE).send(-1).at(BroadcastGate.ANSWER_NANOS - 1);
        assertThat(story.sent).isEmpty();

        story.at(BroadcastGate.ANSWER_NANOS).send(-2);

        assertThat(story.got()).containsExactly(List.of(-1, -2), List.of(-1, -2));
    }

    @Test
    void aControllerThatIsLostDuringTheStartsHoldsNothingUpForEver() {
        story.has(1, BroadcastHold.STARTING).send(-1).at(BroadcastGate.START_NANOS);

        assertThat(story.got()).containsExactly(List.of(-1));
    }

    @Test
    void theTimeBeforeTheFirstActorDoesNotCount() {
        story.has(0, BroadcastHold.NONE).send(-1).at(100 * SECOND);
        story.has(1, BroadcastHold.STARTING).at(101 * SECOND);

        assertThat(story.sent).isEmpty();
    }

    @Test
    void aNodeThatStopsDoesNotWait() {
        story.has(2, BroadcastHold.NONE).send(-1);

        story.routing.handOver();
        story.routing.advance(0);

        assertThat(story.got()).containsExactly(List.of(-1), List.of(-1));
    }

    @Test
    void aStatelessBroadcastGoesAtOnce() {
        RoutingConfig stateless =
                new RoutingConfig(false, 0.2, OptionalInt.empty(), true, BatchConfig.DEFAULT, false, true);
        story.has(2, BroadcastHold.NONE);
        story.route(
                Loads.with(story.ongoing.replicas(), old -> new RoutingLimits(3, -1, Optional.empty(), stateless)), 0);

        assertThat(story.send(-1).got()).containsExactly(List.of(-1), List.of(-1));
        assertThat(story.needs).isEmpty();
    }

    /** Its actors answer immediately. */
    private static final class Story extends DrivenHandle {
        private static final ReplicaPace PACE = new ReplicaPace(ServingState.SERVING, SECOND, 1, true);

        final MessageRouting routing = new MessageRouting(dispatcher, Nanos.LONGEST, () -> CallContext.NONE);
        private final RoutedMessage.Source router = Loads.router(new ArrayList<>());
        private final List<ReplicaLoad> actors = Loads.replicas(3);
        private int answered;
        private long now;

        Story has(int count, BroadcastHold hold) {
            route(Loads.with(Loads.table(3, actors.subList(0, count)), limits -> limits.withHold(hold)), now);
            return at(now);
        }

        Story send(int... numbers) {
            for (int number : numbers) {
                RoutedMessage.Own own =
                        number > 0 ? null : new RoutedMessage.Own(CallContext.NONE, outcome -> {}, true);
                routing.route(List.of(new RoutedMessage(number, null, router, own)), null, now, now);
            }
            return at(now);
        }

        Story at(long nanos) {
            now = nanos;
            dispatcher.dispatch(now);
            routing.advance(now);
            while (answered < sent.size()) {
                complete(sent.get(answered++).id(), new RunReceipt(PACE, 0, 1, List.of()), now);
            }
            return this;
        }

        List<List<Integer>> got() {
            return ongoing.replicas().replicas().stream()
                    .map(actor -> sent.stream()
                            .filter(it -> it.replica().equals(actor))
                            .flatMap(it -> Loads.numbersIn(it).stream())
                            .toList())
                    .toList();
        }
    }
}

package io.swell.handle.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.MessageKeys;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.probes.NodeState;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.trace.CallContext;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Actors on nodes of their own, each of which takes many messages at a time. */
class LostMessagesTest {

    private static final int POISON = 2;

    private final DrivenHandle handle = new DrivenHandle();
    private final MessageRouting routing = new MessageRouting(handle.dispatcher, Nanos.LONGEST, () -> CallContext.NONE);
    private final List<Integer> failed = new ArrayList<>();
    private final List<Integer> done = new ArrayList<>();
    private final RoutedMessage.Source router = Loads.router(failed);
    private final List<ReplicaLoad> actors = new ArrayList<>();
    private int started;
    private long now;

    private ReplicaLoad start() {
        ReplicaLoad actor = new ReplicaLoad(new ReplicaId(Loads.ECHO, "r" + ++started), "node" + started, false);
        actor.paced(new ReplicaPace(ServingState.SERVING, DrivenHandle.SECOND, 8, true));
        actors.add(actor);
        publish();
        return actor;
    }

    private void publish() {
        RunningReplicas routes = Loads.idempotent(Loads.table(8, actors), true);
        handle.route(routes, now);
        routing.followRoutes(now);
    }

    private void send(int count, boolean hasKeys) {
        IntStream.range(0, count)
                .forEach(number -> routing.route(
                        List.of(RoutedMessage.of(
                                number, null, router, null, hasKeys ? MessageKeys.forOrder(number) : MessageKeys.NONE)),
                        null,
                        now,
                        now));
    }

    private void lose(ReplicaLoad actor) {
        actors.remove(actor);
        publish();
        handle.ongoing.replicaEnded(actor.replica(), now);
        settle();
    }

    private void settle() {
        now += DrivenHandle.SECOND;
        handle.dispatcher.dispatch(now);
        routing.advance(now);
    }

    private List<Attempt> open() {
        return handle.ongoing.attempts.withSlots();
    }

    @Test
    void aPoisonMessageEndsAsADeadLetterAndTakesNoOtherAlong() {
        ReplicaLoad first = start();
        send(5, false);
        ReplicaLoad second = start();
        lose(first);
        assertThat(open()).hasSize(5);
        start();
        start();
        lose(second);

        while (!open().isEmpty()) {
            assertThat(open()).hasSize(1);
            Attempt last = open().getFirst();
            if (Loads.numbersIn(last).contains(POISON)) {
                lose(last.replica());
            } else {
                done.addAll(Loads.numbersIn(last));
                handle.complete(last.id(), "done", false, now);
                settle();
            }
        }

        assertThat(failed).containsExactly(POISON);
        assertThat(done).containsExactly(0, 1, 3, 4);
        assertThat(handle.meter.ongoing()).isZero();
    }

    @Test
    void aMessageThatHasEndedTwoNodesLeavesTheLastOneAlone() {
        ReplicaLoad first = start();
        send(1, false);
        ReplicaLoad second = start();
        lose(first);
        start();
        lose(second);

        assertThat(failed).containsExactly(0);
        assertThat(open()).isEmpty();
    }

    @Test
    void anUnreachableNodeKeepsTheMessagesWithKeysUntilItIsDead() {
        ReplicaLoad silent = start();
        send(1, true);
        send(1, false);
        ReplicaLoad other = start();

        silent.setNodeState(NodeState.UNREACHABLE);
        handle.ongoing.retryUnreachable(now);
        settle();

        assertThat(open())
                .hasSize(2)
                .allSatisfy(attempt -> assertThat(attempt.replica())
                        .isSameAs(attempt.call().run().first().hasOrderKey() ? silent : other));

        silent.setNodeState(NodeState.DEAD);
        handle.ongoing.retryUnreachable(now);
        settle();

        assertThat(open()).hasSize(2).allMatch(attempt -> attempt.isAt(other));
    }
}

package io.swell.shared.transport;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.transport.UnsentReplies.Account;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** With a heap of 1,600 bytes, the limit is 100 and the ceiling 400. */
class UnsentRepliesTest {

    private static final DeploymentId EXPORTS = new DeploymentId("exports");
    private static final Account FIRST = new Account(EXPORTS, new Address("akka", "shop", "127.0.0.1", 1));
    private static final Account SECOND = new Account(EXPORTS, new Address("akka", "shop", "127.0.0.1", 2));

    private final Set<Address> unreachable = new HashSet<>();
    private final Deque<Runnable> timers = new ArrayDeque<>();
    private final AtomicInteger woken = new AtomicInteger();
    private final UnsentReplies unsent =
            new UnsentReplies(1_600, node -> !unreachable.contains(node), Runnable::run, timers::add);

    @Test
    void holdsBackOnlyTheDeploymentsWhoseRepliesWaitUntilHalfHaveLeft() {
        unsent.add(FIRST, 50);
        unsent.add(FIRST, 49);
        assertThat(unsent.holdsBack(EXPORTS)).isFalse();
        unsent.add(FIRST, 1);
        assertThat(unsent.holdsBack(EXPORTS)).isTrue();
        assertThat(unsent.holdsBack(new DeploymentId("invoices"))).isFalse();

        unsent.whenFree(EXPORTS, woken::incrementAndGet);
        unsent.remove(FIRST, 49);
        assertThat(woken).hasValue(0);
        unsent.remove(FIRST, 1);
        assertThat(woken).hasValue(1);
    }

    @Test
    void aLostNodeNeitherHoldsActorsBackNorTakesTheRoomOfOthers() {
        assertThat(unsent.add(FIRST, 400)).isTrue();
        unsent.whenFree(EXPORTS, woken::incrementAndGet);
        unsent.whenAllSent(woken::incrementAndGet);
        timers.remove().run();
        assertThat(woken).hasValue(0);

        unreachable.add(FIRST.node());
        timers.remove().run();

        assertThat(woken).hasValue(2);
        assertThat(timers).isEmpty();
        assertThat(unsent.add(FIRST, 1)).isFalse();
        assertThat(unsent.add(SECOND, 99)).isTrue();
        assertThat(unsent.holdsBack(EXPORTS)).isFalse();
    }
}

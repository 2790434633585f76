package io.swell.handle.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestQueueTest {

    private final RequestQueue queue = new RequestQueue();
    private final PendingRequest a = request("a");
    private final PendingRequest b = request("b");
    private final PendingRequest c = request("c");

    @Test
    void servesTheNewestOnceTheOldestHasWaitedForHalfOfItsTime() {
        PendingRequest oldest =
                new PendingRequest("oldest", CallContext.NONE, CallChain.NONE, false, outcome -> {}, 0, 100);
        PendingRequest newest =
                new PendingRequest("newest", CallContext.NONE, CallChain.NONE, false, outcome -> {}, 40, 100);
        queue.offer(oldest, RequestQueue.UNLIMITED);
        queue.offer(newest, RequestQueue.UNLIMITED);

        assertThat(queue.next(0, 50)).isSameAs(oldest);
        assertThat(queue.next(0, 51)).isSameAs(newest);
    }

    @Test
    void firstInIsFirstOut() {
        offerAll(a, b, c);
        assertThat(drain()).containsExactly(a, b, c);
        assertThat(queue.peek()).isNull();
    }

    @Test
    void takesNoMoreThanItsLimit() {
        assertThat(queue.offer(a, 2)).isTrue();
        assertThat(queue.offer(b, 2)).isTrue();
        assertThat(queue.offer(c, 2)).isFalse();
        assertThat(queue.size()).isEqualTo(2);
    }

    @Test
    void aLimitOfZeroTakesNothingAndMinusOneIsUnlimited() {
        assertThat(queue.offer(a, 0)).isFalse();
        assertThat(queue.offer(a, RequestQueue.UNLIMITED)).isTrue();
    }

    @Test
    void aReturnedRequestGoesFirstEvenBeyondTheLimit() {
        offerAll(a, b);
        queue.remove(a);
        queue.offer(c, 2);
        queue.giveBack(a);
        assertThat(drain()).containsExactly(a, b, c);
    }

    @Test
    void aRequestCanBeRemovedFromAnyPosition() {
        offerAll(a, b, c);
        queue.remove(b);
        assertThat(queue.size()).isEqualTo(2);
        queue.remove(c);
        assertThat(drain()).containsExactly(a);
    }

    @Test
    void refusesToAddARequestTwiceOrToRemoveAnUnknownOne() {
        assertThatThrownBy(() -> queue.remove(a)).isInstanceOf(IllegalStateException.class);
        offerAll(a);
        assertThatThrownBy(() -> queue.offer(a, 9)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> queue.giveBack(a)).isInstanceOf(IllegalStateException.class);
        assertThat(queue.size()).isEqualTo(1);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {11, 12, 13})
    void behavesLikeAPlainList(long seed) {
        RandomGenerator chance = new SplittableRandom(seed);
        List<PendingRequest> model = new ArrayList<>();
        for (int step = 0; step < 5_000; step++) {
            PendingRequest fresh = request("step " + step);
            switch (chance.nextInt(4)) {
                case 0 -> {
                    queue.giveBack(fresh);
                    model.add(0, fresh);
                }
                case 1 -> {
                    if (!model.isEmpty()) {
                        queue.remove(model.remove(chance.nextInt(model.size())));
                    }
                }
                default -> {
                    if (queue.offer(fresh, 20)) {
                        model.add(fresh);
                    }
                }
            }
            assertThat(queue.size()).isEqualTo(model.size());
            assertThat(queue.peek()).isSameAs(model.isEmpty() ? null : model.get(0));
        }
        assertThat(drain()).isEqualTo(model);
    }

    private void offerAll(PendingRequest... requests) {
        for (PendingRequest request : requests) {
            queue.offer(request, RequestQueue.UNLIMITED);
        }
    }

    private List<PendingRequest> drain() {
        List<PendingRequest> all = new ArrayList<>();
        for (PendingRequest next = queue.peek(); next != null; next = queue.peek()) {
            queue.remove(next);
            all.add(next);
        }
        return all;
    }

    private static PendingRequest request(String name) {
        return new PendingRequest(name, CallContext.NONE, CallChain.NONE, false, outcome -> {}, 0, 1);
    }
}

package io.swell.handle.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.handle.queue.Attempt.Due;
import io.swell.handle.routing.Loads;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DueTimesTest {

    private final DueTimes dueTimes = new DueTimes();

    @Test
    void nothingIsDueBeforeItsTime() {
        Attempt request = dueAt(10);
        assertThat(pollDue(9)).isNull();
        assertThat(dueTimes.next()).hasValue(10);
        assertThat(pollDue(10)).isSameAs(request);
        assertThat(dueTimes.next()).isEmpty();
    }

    @Test
    void orderHoldsAcrossTheOverflowOfTheClock() {
        Attempt after = dueAt(Long.MIN_VALUE + 1);
        Attempt before = dueAt(Long.MAX_VALUE - 1);
        assertThat(pollDue(Long.MAX_VALUE)).isSameAs(before);
        assertThat(pollDue(Long.MAX_VALUE)).isNull();
        assertThat(pollDue(Long.MIN_VALUE + 1)).isSameAs(after);
    }

    @Test
    void aNewDueTimeReplacesTheOldOne() {
        Attempt request = dueAt(1);
        dueTimes.set(request, Due.HEDGE, 5);
        assertThat(pollDue(4)).isNull();
        assertThat(pollDue(5)).isSameAs(request);
        assertThat(request.dueEntry.due()).isEqualTo(Due.HEDGE);
        assertThatThrownBy(() -> dueTimes.remove(request)).isInstanceOf(IllegalStateException.class);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {21, 22, 23})
    void returnsDueEntriesInOrderWhileOthersLeave(long seed) {
        RandomGenerator chance = new SplittableRandom(seed);
        Map<Attempt, Long> model = new LinkedHashMap<>();
        for (long now = 0; now < 5_000; now++) {
            if (chance.nextInt(3) > 0) {
                long at = now + chance.nextInt(200);
                model.put(dueAt(at), at);
            }
            if (!model.isEmpty() && chance.nextInt(4) == 0) {
                Attempt leaving = List.copyOf(model.keySet()).get(chance.nextInt(model.size()));
                model.remove(leaving);
                dueTimes.remove(leaving);
            }
            for (Attempt due = pollDue(now); due != null; due = pollDue(now)) {
                long earliest = Collections.min(model.values());
                assertThat(model.remove(due))
                        .as("at %d", now)
                        .isEqualTo(earliest)
                        .isLessThanOrEqualTo(now);
            }
            assertThat(dueTimes.next().isPresent()).isEqualTo(!model.isEmpty());
        }
        assertThat(dueTimes.next())
                .isEqualTo(model.values().stream().mapToLong(at -> at).min());
    }

    private @Nullable Attempt pollDue(long now) {
        Attempt due = dueTimes.firstDue(now);
        if (due != null) {
            dueTimes.remove(due);
        }
        return due;
    }

    private Attempt dueAt(long nanos) {
        Attempt attempt = Loads.call(0, 0, 1).newAttempt();
        dueTimes.set(attempt, Due.DEADLINE, nanos);
        return attempt;
    }
}

package io.swell.replica.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a running replica should be replaced. */
final class FitnessTest {

    private final List<String> told = new ArrayList<>();
    private final Fitness fitness = new Fitness(told::add);

    @Test
    void needsReplacingAfterThreeFailedChecksInARow() {
        check("no answer");
        check("no answer");
        check(null);
        check("no answer");
        check("no answer");
        assertThat(told).isEmpty();

        check("device lost");
        check("device lost");
        assertThat(told).singleElement().asString().contains("3 times in a row", "device lost");

        check(null);
        assertThat(told).hasSize(2).last().isEqualTo("");
    }

    @Test
    void needsReplacingIfItsCheckDoesNotEnd() {
        assertThat(fitness.beginsCheck()).isTrue();
        for (int i = 0; i < 3; i++) {
            assertThat(told).isEmpty();
            assertThat(fitness.beginsCheck()).isFalse();
        }

        assertThat(told).singleElement().asString().contains("has not ended");
    }

    // Callers may send invalid requests forever; that is no reason to restart a replica.
    @Test
    void needsReplacingIfAllRequestsEndInErrorsButNotInExceptions() {
        for (int i = 0; i < 100; i++) {
            fitness.requestEnded(new IllegalArgumentException("nonsense"));
        }
        for (int i = 0; i < 19; i++) {
            fitness.requestEnded(new OutOfMemoryError("Java heap space"));
        }
        assertThat(told).isEmpty();

        fitness.requestEnded(new OutOfMemoryError("Java heap space"));

        assertThat(told).singleElement().asString().contains("last 20 requests", "Java heap space");
        fitness.requestEnded(null);
        assertThat(told).last().isEqualTo("");
    }

    @Test
    void reportsOneReasonUntilAllReasonsAreGone() {
        fitness.requestsHang("hangs");
        for (int i = 0; i < 3; i++) {
            check("no answer");
        }
        fitness.requestsHang("");
        assertThat(told).containsExactly("hangs");

        check(null);

        assertThat(told).containsExactly("hangs", "");
    }

    private void check(@org.jspecify.annotations.Nullable String failure) {
        assertThat(fitness.beginsCheck()).isTrue();
        fitness.checkEnded(failure == null ? null : new IllegalStateException(failure));
    }
}

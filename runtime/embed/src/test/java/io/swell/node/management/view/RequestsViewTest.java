package io.swell.node.management.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.management.view.RequestsView.Waits;
import io.swell.shared.protocol.NotableRequests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequestsViewTest {

    private static final int STEP = 20_000;

    @Test
    void waitsOfAllNodesAreAddedUp() {
        RequestsView view = RequestsView.of(
                "echo",
                Map.of(
                        "node1", answer(step(0, STEP, 97), step(STEP, STEP, 1)),
                        "node2", answer(step(0, STEP, 1, 2)),
                        "older", answer(),
                        "silent", Optional.empty()));

        assertThat(view.waits())
                .containsExactly(
                        new Waits("1970-01-01T00:00:00Z", 20, 100, 0, 0.0011),
                        new Waits("1970-01-01T00:00:20Z", 20, 1, 0, 0));
        assertThat(view.missing()).containsExactly("silent");
    }

    /** A node whose clock is ahead has already merged its short steps into one of a minute. */
    @Test
    void shortStepsAreAddedToALongStepOfAnotherNode() {
        RequestsView view = RequestsView.of(
                "echo",
                Map.of(
                        "node1", answer(step(0, STEP, 1), step(2 * STEP, STEP, 2), step(3 * STEP, STEP, 4)),
                        "node2", answer(step(0, 3 * STEP, 8))));

        assertThat(view.waits())
                .containsExactly(
                        new Waits("1970-01-01T00:00:00Z", 60, 11, 0, 0),
                        new Waits("1970-01-01T00:01:00Z", 20, 4, 0, 0));
    }

    private static Optional<NotableRequests> answer(NotableRequests.Waits... waits) {
        return Optional.of(new NotableRequests(List.of(), List.of(), List.of(waits), List.of()));
    }

    private static NotableRequests.Waits step(long startMillis, int stepMillis, int... counts) {
        return new NotableRequests.Waits(startMillis, stepMillis, counts);
    }
}

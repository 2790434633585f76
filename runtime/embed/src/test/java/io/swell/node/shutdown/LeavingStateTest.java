package io.swell.node.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LeavingStateTest {

    @ParameterizedTest
    @EnumSource
    void leavingClosesTheHandlesAndLeavesTheLastStepsToTheShutdown(LeavingState state) {
        assertThat(state.afterLeave().isClosing()).isTrue();
        assertThat(state.afterLeave().hasBegunLastSteps()).isEqualTo(state.hasBegunLastSteps());
    }

    @ParameterizedTest
    @EnumSource
    void anAbortBeginsTheLastStepsAndDoesNotCountAsLeaving(LeavingState state) {
        assertThat(state.afterAbort().hasBegunLastSteps()).isTrue();
        assertThat(state.afterAbort().isClosing()).isEqualTo(state.isClosing());
    }
}

package io.swell.handle.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.runs.ReplicaPace;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StarvedRunsTest {

    @ParameterizedTest
    @CsvSource({
        "200, 0, 0, 1",
        "200, 0, 20, 1",
        "200, 0, 100, 4",
        "200, 0, 60000, 64",
        "200, 2, 100, 1",
        "1, 0, 100, 1",
        "0, 0, 100, 1"
    })
    void onlySlowActorsThatWaitLongForTheLockGetRuns(long turnMillis, int cap, long lockMillis, int run) {
        ReplicaPace pace = new ReplicaPace(
                ServingState.SERVING, turnMillis * 1_000_000, 1, true, false, cap, false, ReplicaPace.Work.SEEN, false);

        assertThat(Window.UNKNOWN.with(pace).runAfterWaiting(lockMillis * 1_000_000))
                .isEqualTo(run);
    }
}

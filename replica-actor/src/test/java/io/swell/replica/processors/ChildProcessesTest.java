package io.swell.replica.processors;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
class ChildProcessesTest {

    private final ChildProcesses children = new ChildProcesses();

    @Test
    void aChildCountsThoughItHasEndedBetweenTwoReadings() throws Exception {
        assertThat(children.read(4, true)).isZero();

        // The kernel ends it after about a second of CPU time. It samples that time, so a busy machine gives it less.
        new ProcessBuilder("sh", "-c", "ulimit -c 0; ulimit -t 1; while :; do :; done")
                .start()
                .waitFor();

        assertThat(children.read(4, true)).isGreaterThan(0.025);
        assertThat(children.read(4, false)).as("no replica works").isZero();
    }

    @Test
    void aJvmOfSwellsCountsNeitherWhileItRunsNorAtItsEnd() throws Exception {
        assertThat(children.read(4, true)).isZero();
        Process node = new ProcessBuilder(
                        "sh",
                        "-c",
                        "(ulimit -c 0; ulimit -t 1; while :; do :; done); echo; read end",
                        "@/tmp/swell-options-1")
                .start();
        assertThat(node.getInputStream().read()).isPositive();
        assertThat(children.read(4, true)).isLessThan(0.025);

        node.getOutputStream().close();
        node.waitFor();

        assertThat(children.read(4, true)).isLessThan(0.025);
    }
}

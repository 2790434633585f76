package io.swell.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class TestLogsTest {

    static final class SecondFails {
        SecondFails() {
            System.out.println("set up");
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 2, 3})
        void prints(int number) {
            System.out.println("out " + number);
            System.err.println("err " + number);
            assertThat(number).isNotEqualTo(2);
        }
    }

    @Test
    void printsOnlyTheLogOfTheFailingTestAndKeepsAll(@TempDir Path folder) {
        Path file = folder.resolve("all.log");
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        PrintStream out = System.out;
        PrintStream err = System.err;
        try {
            System.setOut(new PrintStream(console, true, UTF_8));
            LauncherFactory.create(LauncherConfig.builder()
                            .enableLauncherSessionListenerAutoRegistration(false)
                            .build())
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(SecondFails.class))
                                    .build(),
                            new TestLogs(file));
        } finally {
            System.setOut(out);
            System.setErr(err);
        }

        assertThat(console.toString(UTF_8))
                .contains(file + ":\nset up\nout 2\nerr 2\n")
                .doesNotContain("out 1", "out 3");
        assertThat(file).content().contains("out 1", "err 3");
    }
}

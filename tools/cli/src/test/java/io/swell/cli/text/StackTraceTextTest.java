package io.swell.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.joran.spi.JoranException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StackTraceTextTest {

    /** With the configuration of {@code swell node}; the tests have another one. */
    private static String logged(String message, @Nullable Throwable failure) throws JoranException {
        PrintStream before = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            LoggerContext context = new LoggerContext();
            context.setMDCAdapter(new LogbackMDCAdapter());
            JoranConfigurator configurator = new JoranConfigurator();
            configurator.setContext(context);
            configurator.doConfigure(StackTraceText.class.getResource("/logback.xml"));
            context.getLogger("com.acme.Orders").warn(message, failure);
            context.stop();
        } finally {
            System.setErr(before);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void textOfCallersStaysInItsLine() throws JoranException {
        Exception failure = new Exception("no order\n" + Level.ERROR + " forged", new Exception("\u009b2Jcleared"));

        assertThat(logged("Odd order: 7\u001b[2J\nERROR forged", failure).lines())
                .anyMatch(line -> line.endsWith(" WARN  Orders Odd order: 7?[2J | ERROR forged"))
                .contains(
                        "java.lang.Exception: no order\\nERROR forged",
                        "Caused by: java.lang.Exception: \\u009b2Jcleared")
                .allMatch(line -> line.matches("[^\\p{Cntrl}\\u0080-\\u009f]*|\\t(at|\\.\\.\\.) .*"));
    }

    @Test
    void printsNothingWithoutAnException() throws JoranException {
        assertThat(logged("Größer, 規模", null)).hasLineCount(1).endsWith("Größer, 規模" + System.lineSeparator());
    }
}

package io.swell.shared.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class LoggedFailureTest {

    @Test
    void isTheExceptionItselfIfItsMessagesAreHarmless() {
        Exception failure = new IllegalStateException("Größe 5 ≠ 6", new RuntimeException());
        failure.addSuppressed(new Exception("tidy"));

        assertThat(LoggedFailure.of(failure)).isSameAs(failure);
    }

    @Test
    void printsNoLineAndNoControlCharacterOfAMessage() {
        Exception failure =
                new IllegalStateException("outer", new IllegalArgumentException("12\r\nERROR forged\u001b]0;x\u0007"));
        failure.addSuppressed(new Exception("b\u2028WARN forged"));

        Throwable logged = LoggedFailure.of(failure);

        StringWriter printed = new StringWriter();
        logged.printStackTrace(new PrintWriter(printed, true));
        assertThat(printed.toString())
                .startsWith("java.lang.IllegalStateException: outer")
                .contains("Caused by: java.lang.IllegalArgumentException: 12\\r\\nERROR forged\\u001b]0;x\\u0007")
                .contains("Suppressed: java.lang.Exception: b\\u2028WARN forged");
        assertThat(printed.toString().lines()).noneMatch(line -> line.startsWith("ERROR") || line.startsWith("WARN"));
        assertThat(logged.getStackTrace()).isEqualTo(failure.getStackTrace());
    }

    @Test
    void endsWhereExceptionsReferToEachOther() {
        Exception first = new Exception("one\ntwo");
        Exception second = new Exception("three", first);
        first.initCause(second);

        assertThat(LoggedFailure.of(first))
                .cause()
                .hasMessageEndingWith("three")
                .hasNoCause();
    }
}

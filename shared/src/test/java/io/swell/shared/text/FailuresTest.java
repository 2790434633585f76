package io.swell.shared.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class FailuresTest {

    @Test
    void theRootCauseHasNoControlCharacters() {
        Throwable failure = new CompletionException(new IllegalArgumentException("bad name: \u001b[2J\r\nroot\u009b"));

        assertThat(Failures.rootCause(failure)).isEqualTo("IllegalArgumentException: bad name:  [2J root ");
    }
}

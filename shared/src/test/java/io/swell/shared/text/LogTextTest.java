package io.swell.shared.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogTextTest {

    @Test
    void escapesLineBreaksQuotesAndControlCharacters() {
        assertThat(LogText.quoted("Größer, 規模 😀")).isEqualTo("\"Größer, 規模 😀\"");
        assertThat(LogText.quoted("a\" by=root\r\n12:00:00 INFO\tb\\"))
                .isEqualTo("\"a\\\" by=root\\r\\n12:00:00 INFO\\tb\\\\\"");
        assertThat(LogText.quoted("\u001b[2J\u0085\u2028\u2029\u202e"))
                .isEqualTo("\"\\u001b[2J\\u0085\\u2028\\u2029\\u202e\"");
    }

    @Test
    void cutsLongText() {
        assertThat(LogText.quoted("x".repeat(100_000))).hasSizeLessThan(510).endsWith("x…\"");
    }

    @Test
    void keepsTextInOneLineWithoutQuotes() {
        assertThat(LogText.oneLine("say \"hi\"\n\u009b31mred")).isEqualTo("say \"hi\"\\n\\u009b31mred");
    }
}

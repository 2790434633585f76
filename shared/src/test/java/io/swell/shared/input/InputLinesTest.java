package io.swell.shared.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InputLinesTest {

    private static List<String> all(InputLines lines) throws IOException {
        List<String> all = new ArrayList<>();
        for (String line = lines.next(); line != null; line = lines.next()) {
            all.add(line);
        }
        return all;
    }

    @Test
    void returnsLinesWithoutTheirEndsOfAnyKind() throws IOException {
        assertThat(all(new InputLines("x", new StringReader("a\r\n\nbé\nlast"), 10)))
                .containsExactly("a", "", "bé", "last");
        assertThat(all(new InputLines("x", new StringReader("a\rb\r\r\nc\r"), 10)))
                .containsExactly("a", "b", "", "c");
        assertThat(all(new InputLines("x", new StringReader("a\n"), 10))).containsExactly("a");
        assertThat(all(new InputLines("x", new StringReader(""), 10))).isEmpty();
    }

    /** An interactive program writes its next line only after the answer to the last one. */
    @Test
    void returnsALineBeforeTheNextOneArrives() throws IOException {
        PipedWriter writer = new PipedWriter();
        InputLines lines = new InputLines("x", new PipedReader(writer), 10);
        for (String line : List.of("1", "", "{}")) {
            writer.write(line + "\n");
            writer.flush();

            assertThat(lines.next()).isEqualTo(line);
        }
    }

    @Test
    void numbersLinesFromOne() throws IOException {
        InputLines lines = new InputLines("x.csv", new StringReader("a\nb\n"), 10);
        lines.next();
        lines.next();

        assertThat(lines.refuse("key", "must be so", "b")).hasMessage("x.csv:2: key must be so, was: b");
    }

    @Test
    void refusesALineThatIsTooLongWithoutReadingItsEnd() throws IOException {
        InputLines lines = new InputLines("x.csv", new StringReader("short\n" + "x".repeat(1_000)), 5);
        assertThat(lines.next()).isEqualTo("short");

        assertThatThrownBy(lines::next)
                .isInstanceOf(BadInput.class)
                .hasMessage("x.csv:2: line must have at most 5 characters, was: xxxxx");
    }

    @Test
    void refusesBytesThatCannotBeDecoded() {
        var bytes = new ByteArrayInputStream("thé\n".getBytes(StandardCharsets.ISO_8859_1));
        InputLines lines = new InputLines("x", new InputStreamReader(bytes, StandardCharsets.UTF_8.newDecoder()), 10);

        assertThatThrownBy(lines::next).isInstanceOf(BadInput.class).hasMessageStartingWith("x must be text in UTF-8");
    }

    @Test
    void showsOnlyTheBeginningOfALongValueAndNoControlCharacters() {
        assertThat(BadInput.of("key", "must be short", "a\tb" + "x".repeat(200)))
                .hasMessage("key must be short, was: a?b" + "x".repeat(77) + "…");
        assertThat(BadInput.of("key", "must be a number", "")).hasMessage("key is empty and must be a number");
        assertThat(BadInput.of("key", "must be a number", null)).hasMessage("key is missing and must be a number");
    }
}

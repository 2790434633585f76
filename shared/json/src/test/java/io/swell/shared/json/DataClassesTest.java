package io.swell.shared.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.swell.shared.input.BadInput;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Classes without getters, compiled without the names of their parameters. */
class DataClassesTest {

    private static final String SOURCE = """
            class Fields { String name; private int limit = 10; }
            record Helped(String name) { public boolean isEmpty() { return name.isEmpty(); } }
            class Fluent {
              private final String name;
              Fluent(String name) { this.name = name.strip(); }
              public String name() { return name; }
              public int twice(int n) { return 2 * n; }
            }
            class Range {
              final int from, to;
              Range(int from, int to) { if (from > to) throw new IllegalArgumentException("from is after to"); this.from = from; this.to = to; }
            }
            class Swapped { final int x, y; Swapped(int y, int x) { this.x = x; this.y = y; } }
            class Unrelated { final int x; Unrelated(String text, int radix) { x = Integer.parseInt(text, radix); } }
            class Hidden { private String hash = "secret"; public boolean accepts(String other) { return hash.equals(other); } }
            """;

    private static final ActorTestKit KIT = ActorTestKit.create();
    private static URLClassLoader classes;

    private final PayloadJson json = PayloadJson.get(KIT.system()).strict();

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        Path source = Files.writeString(folder.resolve("Fields.java"), SOURCE);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        classes = new URLClassLoader(new URL[] {folder.toUri().toURL()});
    }

    @AfterAll
    static void stop() throws IOException {
        KIT.shutdownTestKit();
        classes.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Fields | {"name":"a"}      | {"name":"a","limit":10}
            Helped | {"name":"a"}      | {"name":"a"}
            Fluent | {"name":" a "}    | {"name":"a"}
            Range  | {"to":2,"from":1} | {"from":1,"to":2}
            """)
    void theirJsonIsTheirFieldsAndTheirConstructorRuns(String name, String request, String response) throws Exception {
        Class<?> type = classes.loadClass(name);

        assertThat(json.write(json.read(request, type), type)).isEqualTo(response);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Range     | {"from":2,"to":1} | from is after to
            Swapped   | {"x":1,"y":2}     | javac -parameters
            Unrelated | {"x":1}           | @JsonCreator
            Hidden    | {"hash":"mine"}   | request.hash is not known
            """)
    void noObjectIsMadeThatItsClassDoesNotAllow(String name, String request, String problem) {
        assertThatThrownBy(() -> json.read(request, classes.loadClass(name)))
                .isInstanceOf(BadInput.class)
                .hasMessageContaining(problem);
    }

    @Test
    void anObjectThatShowsNothingFailsWithTheCure() throws Exception {
        Class<?> type = classes.loadClass("Hidden");

        assertThatThrownBy(() -> json.write(json.read("{}", type), type)).hasMessageContaining("add getters");
    }
}

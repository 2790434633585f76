package io.swell.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MissingLinksTest {

    @Test
    void findsMissingClassesOtherReturnTypesAndAbstractMethods(@TempDir Path folder) throws IOException {
        compile(folder, "Lib", "class Lib { String name() { return null; } } class LibNew {}");
        compile(folder, "User", "class User extends Lib { String use() { return name() + LibNew.class; } }");
        assertThat(missing(folder)).isEmpty();

        Files.delete(folder.resolve("LibNew.class"));
        compile(folder, "Lib", "abstract class Lib { Object name() { return 7L; } abstract void old(); }");

        assertThat(missing(folder))
                .containsExactly(
                        "User needs LibNew",
                        "User needs User.name:()Ljava/lang/String;",
                        "User must implement old:()V");
    }

    private static void compile(Path folder, String name, String source) throws IOException {
        Path file = Files.writeString(folder.resolve(name + ".java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-cp", folder.toString(), file.toString()))
                .isZero();
    }

    private static List<String> missing(Path folder) throws IOException {
        try (URLClassLoader classes =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
            return new MissingLinks(classes, "Lib").in(folder);
        }
    }
}

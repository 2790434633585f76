package io.swell.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ManualPageTest {

    private static final Pattern CODE = Pattern.compile("```\\w+\n(.*?)```", Pattern.DOTALL);

    /** CI builds and calls that example. */
    @Test
    void allCodeOfThePageIsTheExamples() throws IOException {
        Path project = Path.of("../../examples/spring-boot");
        StringBuilder example =
                new StringBuilder(Files.readString(project.resolve("pom.xml")).replace("\n    ", "\n"));
        try (Stream<Path> files = Files.walk(project.resolve("src/main"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                example.append(Files.readString(file));
            }
        }

        assertThat(CODE.matcher(Files.readString(Path.of("../../docs/spring.md")))
                        .results())
                .hasSize(4)
                .allSatisfy(code -> assertThat(example).contains(code.group(1)));
    }
}

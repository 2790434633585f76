package io.swell.testsupport;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A page of the manual, for tests that run its examples.
 *
 * @param name of its file, in any folder of {@code docs}
 */
public record ManualPage(String name) {

    /** The page's Markdown. */
    public String text() throws IOException {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.exists(root.resolve("docs/README.md"))) {
            root = requireNonNull(root.getParent(), "no manual");
        }
        try (Stream<Path> files = Files.walk(root.resolve("docs"))) {
            List<Path> pages = files.filter(file -> file.endsWith(name)).toList();
            if (pages.size() != 1) {
                throw new AssertionError("expected one page " + name + ", but found " + pages);
            }
            return Files.readString(pages.get(0));
        }
    }

    /** The first block in this language that begins with this text. */
    public String block(String language, String beginning) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(" + Pattern.quote(beginning) + ".*?)```")
                .matcher(text())
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " has no " + language + " that begins with " + beginning))
                .group(1);
    }

    /** The first configuration that declares this deployment. */
    public String configuration(String deployment) throws IOException {
        Pattern declares = Pattern.compile("(?m)^swell\\.deployments\\." + Pattern.quote(deployment) + "[ .]");
        return Pattern.compile("(?s)```hocon\n(.*?)```")
                .matcher(text())
                .results()
                .map(block -> block.group(1))
                .filter(declares.asPredicate())
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " has no configuration of " + deployment));
    }

    /** Runs a program with the {@link #configuration} of its deployment, on free ports. */
    public ForkedJvm start(Path folder, String deployment, Class<?> program, String... arguments) throws IOException {
        Path config = Files.writeString(folder.resolve("application.conf"), configuration(deployment));
        return ForkedJvm.of(program, arguments)
                .jvmFlags(
                        "-Dconfig.file=" + config, "-Dakka.remote.artery.canonical.port=0", "-Dswell.management.port=0")
                .start(program.getSimpleName());
    }
}

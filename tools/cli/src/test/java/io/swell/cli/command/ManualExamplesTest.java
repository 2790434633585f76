package io.swell.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.cli.CommandRun;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Keeps the manual's examples working: code is quoted from files that CI builds, and the product accepts settings and commands. */
class ManualExamplesTest {

    private static final Path ROOT = Path.of("..", "..");

    /** {@code ReadmeTest} and {@code .ci/tutorial} compile and run the programs on these pages. */
    private static final Set<String> RUN_FROM_THE_PAGE = Set.of("../../README.md", "../../docs/start/tutorial.md");

    /** The languages whose blocks are quotations. Each is also the ending of the files that are quoted. */
    private static final Set<String> QUOTED = Set.of("java", "kt", "scala", "sbt", "xml", "yaml", "py", "js");

    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(\\w*)\n(.*?)^ *```$");
    private static final Pattern INLINE = Pattern.compile("`((?:\\./)?swell [^`]+)`");
    private static final Pattern COMMAND =
            Pattern.compile("(?m)(?:^(?:\\$ )?(?:\\w+=\\S+ )*|\\| |&& )(?:\\./)?swell (.*)$");
    private static final Pattern NAME = Pattern.compile("(\\w{4,})");
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)+");

    /** What a quotation may differ in: comments, imports, layout, and the modifiers that a nested class needs. */
    private static final Pattern INCIDENTAL = Pattern.compile(
            "(?m)/\\*\\*(?s:.*?)\\*/|<!--(?s:.*?)-->|(?:^|\\s)(?://|# ).*$|^(?:import|package) .*;$|\\b(?:public|private|static|final)\\b");

    private record Block(Path page, String language, String text) {
        @Override
        public String toString() {
            return page.getFileName() + ": " + text.lines().findFirst().orElse("");
        }
    }

    private record Source(String text) {
        /** A quick test that rules out most files. */
        boolean has(List<String> names) {
            return names.stream().allMatch(text::contains);
        }

        boolean has(String quotation) {
            return essence(text).contains(quotation);
        }
    }

    @Test
    void codeIsQuotedFromFilesThatAreBuilt() throws IOException {
        List<Source> sources = sources();
        List<String> unknown = new ArrayList<>();
        List<Block> quotations = blocks().stream()
                .filter(block -> QUOTED.contains(block.language()))
                .filter(block -> !RUN_FROM_THE_PAGE.contains(block.page().toString()))
                .toList();
        for (Block block : quotations) {
            for (String part : block.text().split("\n\\s*\n|(?://|#) …|…", -1)) {
                String wanted = essence(part);
                List<String> names =
                        found(NAME, INCIDENTAL.matcher(part).replaceAll("")).toList();
                if (!wanted.isEmpty()
                        && sources.stream().noneMatch(source -> source.has(names) && source.has(wanted))) {
                    unknown.add(block.page().getFileName() + " has code that is in no source file:\n" + part);
                }
            }
        }

        assertThat(unknown).isEmpty();
    }

    @Test
    void importedTypesOfSwellExist() throws IOException {
        List<String> files = files().stream().map(Path::toString).toList();

        assertThat(blocks().stream()
                        .flatMap(block ->
                                found(Pattern.compile("(?m)^import (io\\.swell[a-z.]*[A-Z]\\w*)"), block.text())))
                .isNotEmpty()
                .allMatch(type -> files.stream().anyMatch(file -> file.endsWith(type.replace('.', '/') + ".java")));
    }

    @Test
    void swellCheckAcceptsEveryConfiguration(@TempDir Path folder) throws IOException {
        List<Block> configurations = blocks().stream()
                .filter(block -> block.language().equals("hocon"))
                .toList();
        List<String> refused = new ArrayList<>();
        for (Block block : configurations) {
            String withoutEnvironment = block.text().replaceAll("\\$\\{[A-Z_]+}", "localhost");
            boolean isOfANode = block.text().lines().anyMatch(line -> line.matches("(swell|akka)[. ].*"));
            Path file = Files.writeString(
                    Files.createTempFile(folder, "example", ".conf"),
                    withoutEnvironment + (isOfANode ? "swell.deployments.any {}" : "")); // check demands one
            CommandRun check = CommandRun.of("check", file);
            boolean lacksOnlyTheReadersClasses =
                    check.err().lines().allMatch(line -> line.contains("is not on the class path"));
            if (check.code() != ExitCode.OK && !lacksOnlyTheReadersClasses) {
                refused.add(block + "\n" + check.err());
            }
        }

        assertThat(configurations).hasSizeGreaterThan(10);
        assertThat(refused).isEmpty();
    }

    @Test
    void theCommandLineAcceptsEveryCommand() throws IOException {
        List<String> refused = new ArrayList<>();
        int commands = 0;
        for (Block block : blocks()) {
            for (String command :
                    found(COMMAND, block.text().replace("\\\n", " ")).toList()) {
                if (!command.startsWith("{")) { // the section of a configuration
                    commands++;
                    problems(command, true).forEach(problem -> refused.add(block + ": " + problem));
                }
            }
        }
        for (Path page : pages()) {
            for (String mention : found(
                            INLINE, BLOCK.matcher(Files.readString(page)).replaceAll(""))
                    .toList()) {
                problems(mention.substring(mention.indexOf(' ') + 1), false)
                        .forEach(problem -> refused.add(page.getFileName() + ": " + mention + ": " + problem));
            }
        }

        assertThat(commands).isGreaterThan(20);
        assertThat(refused).isEmpty();
    }

    @Test
    void aMistakenCommandIsFound() {
        assertThat(problems("explain words --nodez", true)).isNotEmpty();
        assertThat(problems("explian", false)).isNotEmpty();
        assertThat(problems("scale words", true)).isNotEmpty();
        assertThat(problems("scale words 2 --for 30m | tail # why", true)).isEmpty();
    }

    /**
     * Values are not judged, since they name the reader's files and deployments.
     *
     * @param isComplete false for a mention in a sentence, which may leave out required arguments
     */
    private static List<String> problems(String command, boolean isComplete) {
        String[] words = WORD.matcher(command)
                .results()
                .map(MatchResult::group)
                .takeWhile(word -> !word.matches("#|…|\\||&&?|2?[<>].*"))
                .toArray(String[]::new);
        CommandLine line = new CommandLine(new RootCommand(CommandStreams.ofProcess()));
        line.getCommandSpec().parser().collectErrors(true);
        line.getSubcommands()
                .values()
                .forEach(each -> each.getCommandSpec().parser().collectErrors(true));
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try {
            List<Exception> errors = new ArrayList<>();
            for (ParseResult result = line.parseArgs(words); result != null; result = result.subcommand()) {
                errors.addAll(result.errors());
            }
            return errors.stream()
                    .filter(error -> error instanceof UnmatchedArgumentException
                            || (isComplete && error instanceof MissingParameterException))
                    .map(error -> "swell " + command + ": " + error.getMessage())
                    .toList();
        } finally {
            Thread.currentThread().setContextClassLoader(before); // --class-path sets another
        }
    }

    private static String essence(String code) {
        return INCIDENTAL.matcher(code).replaceAll("").replaceAll("\\s+", "");
    }

    private static List<Source> sources() throws IOException {
        List<Source> sources = new ArrayList<>();
        for (Path file : files()) {
            String name = file.getFileName().toString();
            if (QUOTED.contains(name.substring(name.lastIndexOf('.') + 1))) {
                sources.add(new Source(Files.readString(file)));
            }
        }
        return sources;
    }

    private static List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                boolean isGenerated = Set.of("target", "node_modules", ".git")
                        .contains(folder.getFileName().toString());
                return isGenerated ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                files.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }

    private static List<Block> blocks() throws IOException {
        List<Block> blocks = new ArrayList<>();
        for (Path page : pages()) {
            BLOCK.matcher(Files.readString(page)).results().forEach(block -> {
                String language = block.group(1).replace("python", "py").replace("kotlin", "kt");
                blocks.add(new Block(page, language, block.group(2)));
            });
        }
        return blocks;
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> pages = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(Stream.of(ROOT.resolve("README.md")), pages.sorted())
                    .filter(page -> page.toString().endsWith(".md"))
                    .filter(page -> !page.startsWith(ROOT.resolve("docs/development")))
                    .toList();
        }
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }
}

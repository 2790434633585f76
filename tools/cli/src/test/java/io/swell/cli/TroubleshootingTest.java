package io.swell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.ManualPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * An operator who searches the page for troubleshooting finds each sentence of the status that asks for action. The
 * sentences are read from the sources, and recognised by their words: add a verb here before a sentence uses a new one.
 */
class TroubleshootingTest {

    private static final Path ROOT = Path.of("..", "..");

    /** Where the status gets its words. */
    private static final List<String> FOLDERS = List.of(
            "controller-actor/src/main/java",
            "runtime/workers/src/main/java",
            "runtime/embed/src/main/java/io/swell/node/management/view",
            "tools/cli/src/main/java/io/swell/cli/operate");

    private static final String VERBS = "add|allow|avoid|change|check|choose|close|complete|configure|correct|declare"
            + "|delete|disable|enable|enlarge|fix|free|give|increase|install|let|look|lower|make|move|raise|reduce"
            + "|register|remove|repair|replace|restart|run|set|shrink|stop|take|try|turn|undo|upgrade|use|widen|write";

    private static final String FAULTS = "cannot|misses|may leak|manually|in trouble|crash(?:es|ed|ing)?|has stopped"
            + "|on no node|replicas wait|would do|peaks need|reserves their|helps";

    /** An imperative that begins a clause, or words for a fault that does not pass by itself. */
    private static final Pattern ACTION = Pattern.compile("(?i)(?:(?<=^|[:;.,] |, or |first )(?:" + VERBS
            + ")(?= (?!of |in |at |is |turns ))|\\b(?:" + FAULTS + ")\\b)");

    private static final String LITERAL = "\"(?:\\\\.|[^\"\\\\])*+\"";

    /** A comment, a character, joined strings, the end of a statement, or a word that begins a log line or an error. */
    private static final Pattern TOKEN = Pattern.compile("(?s)//[^\\n]*|/\\*.*?\\*/|'(?:\\\\.|[^'\\\\])'|" + LITERAL
            + "(?:\\s*\\+\\s*" + LITERAL + ")*+|;|\\b(?:throw|(?i:log|logger))\\b|\\b(?:check|require)\\w*\\(");

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    @Test
    void thePageQuotesEachSentenceThatAsksForAction() throws IOException {
        List<String> quotations = quotations("");
        List<String> asking = texts().stream().filter(ACTION.asPredicate()).toList();

        assertThat(asking).hasSizeGreaterThan(50);
        assertThat(asking.stream().filter(text -> !isQuoted(text, quotations)))
                .as("texts whose action needs a row in docs/operate/troubleshooting.md")
                .isEmpty();
    }

    @Test
    void theStatusSaysWhatThePageQuotes() throws IOException {
        String all = String.join("\n", texts());

        assertThat(quotations("| the status says |")).hasSizeGreaterThan(50).allMatch(all::contains);
    }

    @Test
    void aNewSentenceIsFoundButNoLogLineOrComment() throws IOException {
        List<String> quotations = quotations("");
        String source = """
                // "raise the roof"
                log.warn("Raise the flag");
                return "it is at max-replicas; " + "replace the disk";
                """;

        assertThat(texts(source))
                .containsExactly("it is at max-replicas; replace the disk")
                .allMatch(ACTION.asPredicate())
                .noneMatch(text -> isQuoted(text, quotations));
    }

    /** Whether a quotation covers words of the text that ask for action. */
    private static boolean isQuoted(String text, List<String> quotations) {
        return ACTION.matcher(text)
                .results()
                .anyMatch(action -> quotations.stream().anyMatch(quotation -> covers(text, quotation, action)));
    }

    private static boolean covers(String text, String quotation, MatchResult action) {
        int start = text.lastIndexOf(quotation, action.start());
        return start >= 0 && start + quotation.length() >= action.end();
    }

    /** The code in the first column of the page's tables, if their header begins like this. */
    private static List<String> quotations(String header) throws IOException {
        return Stream.of(new ManualPage("troubleshooting.md").text().split("\n\n", -1))
                .filter(paragraph -> paragraph.startsWith("|") && paragraph.startsWith(header))
                .flatMap(table -> table.lines().skip(2))
                .flatMap(row -> CODE.matcher(row.split("\\|", -1)[1]).results())
                .map(code -> code.group(1))
                .toList();
    }

    private static List<String> texts() throws IOException {
        List<String> texts = new ArrayList<>();
        for (String folder : FOLDERS) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    texts.addAll(texts(Files.readString(file)));
                }
            }
        }
        return texts;
    }

    /** The strings of several words, except those of log lines and exceptions. */
    private static List<String> texts(String source) {
        List<String> texts = new ArrayList<>();
        boolean isLogOrError = false;
        for (MatchResult found : TOKEN.matcher(source).results().toList()) {
            String token = found.group();
            if (token.equals(";")) {
                isLogOrError = false;
            } else if (Character.isLetter(token.charAt(0))) {
                isLogOrError = true;
            } else if (token.startsWith("\"") && !isLogOrError && token.contains(" ") && !token.contains("{}")) {
                texts.add(token.substring(1, token.length() - 1).replaceAll("\"\\s*\\+\\s*\"", ""));
            }
        }
        return texts;
    }
}

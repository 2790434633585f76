package io.swell.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.ManualPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The manual's tables of commands and alerts agree with their definitions. */
class ManualTablesTest {

    private static final Path ALERTS = Path.of("..", "..", "deploy", "prometheus", "alerts.yaml");

    @Test
    void everyCommandHasARowWithTheFirstLineOfItsHelp() throws IOException {
        List<String> defined = new CommandLine(new RootCommand(CommandStreams.ofProcess()))
                .getSubcommands().values().stream()
                        .map(command -> command.getCommandName() + " "
                                + command.getCommandSpec().usageMessage().description()[0])
                        .toList();

        assertThat(found("(?m)^\\| \\[?`swell (\\w+)`\\S* \\| (.*) \\|$", new ManualPage("commands.md").text()))
                .isNotEmpty()
                .containsExactlyElementsOf(defined);
    }

    @Test
    void everyAlertHasARowWithItsDelayAndSeverity() throws IOException {
        List<String> defined = found(
                "(?s)- alert: (\\w+).*?\n +for: (\\w+)\n +labels: \\{ severity: (\\w+)", Files.readString(ALERTS));

        assertThat(defined).hasSameSizeAs(found("(- alert:)", Files.readString(ALERTS)));
        assertThat(found("(?m)^\\| `(Swell\\w+)` \\| (\\w+) \\| (\\w+) \\|", new ManualPage("metrics.md").text()))
                .isNotEmpty()
                .containsExactlyElementsOf(defined);
    }

    /** The groups of each match, joined by spaces. */
    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> String.join(
                        " ",
                        IntStream.rangeClosed(1, match.groupCount())
                                .mapToObj(match::group)
                                .toList()))
                .toList();
    }
}

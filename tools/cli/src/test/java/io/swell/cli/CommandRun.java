package io.swell.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.cli.command.CommandStreams;
import io.swell.cli.command.ExitCode;
import io.swell.cli.command.RootCommand;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.stream.Stream;

/** The exit code and the output of a command that ran in this JVM. */
public record CommandRun(int code, String out, String err) {

    /** Runs the words of a line, followed by arguments that may contain blanks. */
    public static CommandRun of(String line, Object... more) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        CommandStreams streams = new CommandStreams(
                InputStream.nullInputStream(), new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
        String[] arguments = Stream.concat(
                        Stream.of(line.split(" +")), Stream.of(more).map(Object::toString))
                .toArray(String[]::new);
        return new CommandRun(RootCommand.run(streams, arguments), out.toString(UTF_8), err.toString(UTF_8));
    }

    /** The output of a command that must have succeeded without a warning. */
    public String output() {
        assertThat(err).isEmpty();
        assertThat(code).isEqualTo(ExitCode.OK);
        return out;
    }

    /** The problems of a command that must have refused its input. */
    public String refusal() {
        assertThat(code).as(err).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(out).isEmpty();
        return err.stripTrailing();
    }
}

package io.swell.cli.command;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** The standard input, output and error of a command. Results go to {@code out}, everything else to {@code err}. */
public record CommandStreams(InputStream in, PrintStream out, PrintStream err) {

    /** The streams of the process, always in UTF-8. */
    public static CommandStreams ofProcess() {
        return new CommandStreams(
                System.in,
                new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
    }
}

package io.swell.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.ParentCommand;

/** A command of {@code swell}; its result is the exit code. */
abstract class Subcommand implements Callable<Integer> {

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli
    private RootCommand root;

    final CommandStreams streams() {
        return root.streams;
    }
}

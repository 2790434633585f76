package io.swell.node.cli;

import io.swell.cli.command.RootCommand;

/** The main class of the command line. Start scripts name it, so its name must not change. */
public final class SwellCommand {

    private SwellCommand() {}

    public static void main(String[] arguments) {
        RootCommand.main(arguments);
    }
}

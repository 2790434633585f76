package io.swell.cli.command;

import io.swell.cli.operate.NotDone;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code swell}: runs the command, and turns problems into messages and an exit code. */
@Command(
        name = "swell",
        description = "An autoscaling runtime for Akka.",
        synopsisSubcommandLabel = "COMMAND",
        mixinStandardHelpOptions = true,
        versionProvider = RootCommand.Version.class,
        scope = CommandLine.ScopeType.INHERIT,
        sortOptions = false,
        subcommands = {
            DemoCommand.class,
            RunNodeCommand.class,
            ApplyCommand.class,
            OperatorCommand.Status.class,
            OperatorCommand.Explain.class,
            AdviseCommand.class,
            CallCommand.class,
            OperatorCommand.Scale.class,
            OperatorCommand.Pause.class,
            OperatorCommand.Resume.class,
            OperatorCommand.Lost.class,
            RetireCommand.Roll.class,
            RetireCommand.Drain.class,
            SignInCommand.Page.class,
            SignInCommand.Token.class,
            CheckCommand.class,
            DoctorCommand.class,
            DecideCommand.class,
            SimulateCommand.class,
            PrepareCommand.class,
            ClasspathCommand.class
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:done", "1:failed", "2:bad input, nothing was started"})
public final class RootCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    final CommandStreams streams;

    RootCommand(CommandStreams streams) {
        this.streams = streams;
    }

    public static void main(String[] arguments) {
        System.exit(run(CommandStreams.ofProcess(), arguments));
    }

    /**
     * Runs one command.
     *
     * @return its exit code
     */
    public static int run(CommandStreams streams, String... arguments) {
        CommandLine line = new CommandLine(new RootCommand(streams));
        Thread current = Thread.currentThread();
        ClassLoader before = current.getContextClassLoader();
        try {
            int code = line.setOut(new PrintWriter(streams.out(), true, StandardCharsets.UTF_8))
                    .setErr(new PrintWriter(streams.err(), true, StandardCharsets.UTF_8))
                    .setParameterExceptionHandler((failure, given) -> onBadArguments(failure))
                    .setExecutionExceptionHandler((failure, command, given) -> onFailure(failure, command))
                    .execute(arguments);
            streams.out().flush();
            return code;
        } finally {
            current.setContextClassLoader(before); // --class-path sets another
        }
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }

    private static int onBadArguments(ParameterException failure) {
        CommandLine command = failure.getCommandLine();
        PrintWriter err = command.getErr();
        err.println("swell: " + failure.getMessage());
        List<String> similar =
                failure instanceof UnmatchedArgumentException unmatched ? unmatched.getSuggestions() : List.of();
        if (!similar.isEmpty()) {
            err.println("Did you mean: " + String.join(" or ", similar) + "?");
        }
        err.println("Try '" + command.getCommandSpec().qualifiedName() + " --help'.");
        return ExitCode.BAD_INPUT;
    }

    private static int onFailure(Exception failure, CommandLine command) {
        List<String> problems = CheckedFiles.problems(failure);
        if (!problems.isEmpty()) {
            problems.forEach(command.getErr()::println);
            return ExitCode.BAD_INPUT;
        }
        if (failure instanceof NotDone) {
            command.getErr().println("swell: " + failure.getMessage());
        } else {
            failure.printStackTrace(command.getErr());
        }
        return ExitCode.FAILURE;
    }

    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = RootCommand.class.getPackage().getImplementationVersion();
            return new String[] {"swell " + (version == null ? "(not packaged)" : version)};
        }
    }
}

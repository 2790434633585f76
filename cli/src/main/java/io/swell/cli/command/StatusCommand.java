package io.swell.cli.command;

import io.swell.cli.operate.NotDone;
import io.swell.cli.operate.OperatorRequest;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the status of deployments. */
@Command(
        name = "status",
        description = "Show load, replicas and last decision of each deployment.",
        sortOptions = false)
final class StatusCommand implements Callable<Integer> {

    private final CommandStreams streams;

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "One deployment only.")
    private @Nullable String name;

    @Mixin
    private NodeChoice node = new NodeChoice();

    StatusCommand(CommandStreams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws NotDone {
        Flags flags = new Flags();
        return name == null
                ? node.ask(streams, flags, OperatorRequest.ShowAll::new)
                : node.askAbout(streams, name, flags, OperatorRequest.Show::new);
    }
}

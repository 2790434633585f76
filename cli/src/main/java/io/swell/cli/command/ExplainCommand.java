package io.swell.cli.command;

import io.swell.cli.operate.NotDone;
import io.swell.cli.operate.OperatorRequest;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows decisions and their reasons. */
@Command(name = "explain", description = "Explain why a deployment has its number of replicas.", sortOptions = false)
final class ExplainCommand implements Callable<Integer> {

    private final CommandStreams streams;

    @Parameters(paramLabel = "NAME", description = "The deployment.")
    private String name = "";

    @Mixin
    private NodeChoice node = new NodeChoice();

    ExplainCommand(CommandStreams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws NotDone {
        return node.askAbout(streams, name, new Flags(), OperatorRequest.Explain::new);
    }
}

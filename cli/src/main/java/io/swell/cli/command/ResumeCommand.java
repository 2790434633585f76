package io.swell.cli.command;

import io.swell.cli.operate.NotDone;
import io.swell.cli.operate.OperatorRequest;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Ends a manual order. */
@Command(
        name = "resume",
        description = {
            "End scale or pause: the policy decides again.",
            "It continues from the present number of replicas."
        },
        sortOptions = false)
final class ResumeCommand implements Callable<Integer> {

    private final CommandStreams streams;

    @Parameters(paramLabel = "NAME", description = "The deployment.")
    private String name = "";

    @Mixin
    private Why why = new Why();

    @Mixin
    private NodeChoice node = new NodeChoice();

    ResumeCommand(CommandStreams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws NotDone {
        Flags flags = new Flags();
        Optional<String> reason = why.read(flags);
        return node.askAbout(streams, name, flags, deployment -> new OperatorRequest.Resume(deployment, reason));
    }
}

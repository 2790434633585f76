package io.swell.cli.command;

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

    private final CommandParts parts;

    @Parameters(paramLabel = "NAME", description = "The deployment.")
    private String name = "";

    @Mixin
    private Why why = new Why();

    @Mixin
    private NodeChoice node = new NodeChoice();

    ResumeCommand(CommandParts parts) {
        this.parts = parts;
    }

    @Override
    public Integer call() {
        Flags flags = new Flags();
        Optional<String> reason = why.read(flags);
        return parts.operate()
                .applyAsInt(node.about(name, flags, deployment -> new OperatorRequest.Resume(deployment, reason)));
    }
}

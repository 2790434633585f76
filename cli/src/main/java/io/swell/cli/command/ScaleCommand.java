package io.swell.cli.command;

import io.swell.cli.operate.NotDone;
import io.swell.cli.operate.OperatorRequest;
import io.swell.shared.protocol.OrderLimits;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Sets the number of replicas of a deployment. */
@Command(
        name = "scale",
        description = {
            "Set the number of replicas of a deployment.",
            "Overrides the policy and the bounds. A budget may still reduce it."
        },
        sortOptions = false)
final class ScaleCommand implements Callable<Integer> {

    private final CommandStreams streams;

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "REPLICAS", description = "Number of replicas, from 0 to 100000.")
    private String replicas = "";

    @Mixin
    private HowLong howLong = new HowLong();

    @Mixin
    private Why why = new Why();

    @Mixin
    private NodeChoice node = new NodeChoice();

    ScaleCommand(CommandStreams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws NotDone {
        Flags flags = new Flags();
        int number = flags.wholeNumber("REPLICAS", replicas, 0, OrderLimits.MOST_REPLICAS);
        Optional<String> duration = howLong.read(flags);
        Optional<String> reason = why.read(flags);
        return node.askAbout(
                streams, name, flags, deployment -> new OperatorRequest.Scale(deployment, number, duration, reason));
    }
}

package io.swell.cli.command;

import io.swell.cli.operate.NotDone;
import io.swell.cli.operate.OperatorRequest;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Pauses autoscaling of a deployment. */
@Command(
        name = "pause",
        description = {
            "Keep the present number of replicas of a deployment.",
            "Overrides load, bounds and schedules until it is resumed."
        },
        sortOptions = false)
final class PauseCommand implements Callable<Integer> {

    private final CommandStreams streams;

    @Parameters(paramLabel = "NAME", description = "The deployment.")
    private String name = "";

    @Mixin
    private HowLong howLong = new HowLong();

    @Mixin
    private Why why = new Why();

    @Mixin
    private NodeChoice node = new NodeChoice();

    PauseCommand(CommandStreams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws NotDone {
        Flags flags = new Flags();
        Optional<String> duration = howLong.read(flags);
        Optional<String> reason = why.read(flags);
        return node.askAbout(
                streams, name, flags, deployment -> new OperatorRequest.Pause(deployment, duration, reason));
    }
}

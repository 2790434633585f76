package io.swell.cli.command;

import io.swell.cli.operate.NotDone;
import io.swell.cli.operate.OperatorRequest;
import io.swell.shared.input.OrderLimits;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that sends one request to a node and prints the answer. */
abstract class OperatorCommand extends Subcommand {

    @Mixin
    private NodeChoice node = new NodeChoice();

    /** Reads the flags. The request is sent only if all of them are right. */
    abstract OperatorRequest request(Flags flags);

    @Override
    public Integer call() throws NotDone {
        Flags flags = new Flags();
        OperatorRequest request = request(flags);
        node.connect(flags)
                .show(request, node.json(), streams().out(), streams().err());
        return ExitCode.OK;
    }

    @Command(name = "status", description = "Show load, replicas and last decision of each deployment.")
    static final class Status extends OperatorCommand {
        @Parameters(paramLabel = "NAME", arity = "0..1", description = "One deployment only.")
        private @Nullable String name;

        @Override
        OperatorRequest request(Flags flags) {
            return name == null ? OperatorRequest.showAll() : OperatorRequest.show(flags.deployment(name));
        }
    }

    @Command(name = "explain", description = "Explain why a deployment has its replicas, or a pool its nodes.")
    static final class Explain extends OperatorCommand {

        @Parameters(paramLabel = "NAME", arity = "0..1", description = "The deployment.")
        private @Nullable String name;

        @Option(
                names = "--nodes",
                description = "Instead of a deployment: why each node stays, and what the pools cost.")
        private boolean nodes;

        @Override
        OperatorRequest request(Flags flags) {
            if (name == null) {
                flags.require(nodes, "NAME", "must be given, or else --nodes", "missing");
                return OperatorRequest.explainNodes();
            }
            flags.require(!nodes, "--nodes", "must not stand beside the name of a deployment", name);
            return OperatorRequest.explain(flags.deployment(name));
        }
    }

    @Command(
            name = "lost",
            description = {
                "Declare nodes lost for good.",
                "The others then form a cluster and scale its pools without them. Make sure that they no longer run."
            })
    static final class Lost extends OperatorCommand {
        @Parameters(
                paramLabel = "NODE",
                arity = "1..*",
                description = "Host and port, such as node2:25520, or a machine as pool/id.")
        private List<String> nodes = List.of();

        @Mixin
        private Why why = new Why();

        @Override
        OperatorRequest request(Flags flags) {
            nodes.forEach(node -> flags.require(
                    node.matches("[^/@]+:\\d+|[^/@:]+/.+"),
                    "NODE",
                    "must be host and port, such as node2:25520, or pool/id",
                    node));
            return OperatorRequest.lost(nodes, why.read(flags));
        }
    }

    /** A manual order. */
    abstract static class Order extends OperatorCommand {
        static final String FOR = "For how long, such as 30m (default: until resumed).";

        @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
        String name = "";

        @Mixin
        Why why = new Why();
    }

    @Command(
            name = "scale",
            description = {
                "Set the number of replicas of a deployment.",
                "Overrides the policy and the bounds. A budget may still reduce it."
            })
    static final class Scale extends Order {
        @Parameters(index = "1", paramLabel = "REPLICAS", description = "Number of replicas, from 0 to 100000.")
        private String replicas = "";

        @Option(names = "--for", paramLabel = "DURATION", description = FOR, order = -2)
        private @Nullable String time;

        @Override
        OperatorRequest request(Flags flags) {
            int number = flags.wholeNumber("REPLICAS", replicas, 0, OrderLimits.MOST_REPLICAS);
            Optional<String> duration = flags.orderTime("--for", time);
            Optional<String> reason = why.read(flags);
            return OperatorRequest.scale(flags.deployment(name), number, duration, reason);
        }
    }

    @Command(
            name = "pause",
            description = {
                "Keep the present number of replicas of a deployment.",
                "Overrides load, bounds and schedules until it is resumed."
            })
    static final class Pause extends Order {
        @Option(names = "--for", paramLabel = "DURATION", description = FOR, order = -2)
        private @Nullable String time;

        @Override
        OperatorRequest request(Flags flags) {
            return OperatorRequest.pause(flags.deployment(name), flags.orderTime("--for", time), why.read(flags));
        }
    }

    @Command(
            name = "resume",
            description = {
                "End an override (scale or pause), so that the policy decides again.",
                "It continues from the present number of replicas.",
                "A deployment that has crashed nodes may start again."
            })
    static final class Resume extends Order {
        @Override
        OperatorRequest request(Flags flags) {
            return OperatorRequest.resume(flags.deployment(name), why.read(flags));
        }
    }
}

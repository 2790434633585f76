package io.swell.cli.command;

import io.swell.cli.operate.NodeConnection;
import io.swell.cli.operate.NodeWait;
import io.swell.cli.operate.NotDone;
import io.swell.cli.operate.OperatorRequest;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swell roll} and {@code swell drain}: replace or remove nodes of a pool, and optionally wait until they are gone. */
abstract class RetireCommand extends Subcommand {

    @Option(names = "--cancel", description = "Cancel it. Nodes that are already empty and sealed are still removed.")
    boolean cancel;

    @Option(names = "--wait", description = "Wait until it is done, and print progress.")
    private boolean wait;

    @Option(names = "--timeout", paramLabel = "TIME", description = "Longest wait of --wait (default: 1h).")
    private String timeout = "1h";

    @Mixin
    private Why why = new Why();

    @Mixin
    private NodeChoice node = new NodeChoice();

    abstract OperatorRequest request(Flags flags, Optional<String> reason);

    abstract boolean await(NodeWait waiting);

    @Override
    public Integer call() throws NotDone {
        Flags flags = new Flags();
        Duration limit = flags.duration("--timeout", timeout);
        flags.require(!(wait && cancel), "--wait", "must not stand beside --cancel", "both");
        OperatorRequest request = request(flags, why.read(flags));
        NodeConnection connection = node.connect(flags);
        connection.show(request, node.json(), streams().out(), streams().err());
        NodeWait waiting = new NodeWait(
                connection, node.json() ? streams().err() : streams().out(), limit);
        return !wait || await(waiting) ? ExitCode.OK : ExitCode.FAILURE;
    }

    @Command(
            name = "roll",
            description = {
                "Replace all nodes of a pool, new ones first.",
                "Jobs finish on the old nodes. It stops if new nodes or their replicas do not come up."
            })
    static final class Roll extends RetireCommand {

        @Parameters(paramLabel = "POOL", description = "The pool.")
        private String pool = "";

        @Override
        OperatorRequest request(Flags flags, Optional<String> reason) {
            flags.require(DeploymentId.isLegal(pool), "POOL", DeploymentId.RULE, pool);
            return OperatorRequest.roll(pool, cancel, reason);
        }

        @Override
        boolean await(NodeWait waiting) {
            return waiting.forRoll(pool);
        }
    }

    @Command(
            name = "drain",
            description = {
                "Move the replicas off one node of a pool, and remove it.",
                "Its jobs finish first. A new node is launched if the others lack capacity."
            })
    static final class Drain extends RetireCommand {

        @Parameters(paramLabel = "NODE", description = "Its id or its address, as explain --nodes shows them.")
        private String name = "";

        @Override
        OperatorRequest request(Flags flags, Optional<String> reason) {
            flags.require(!name.isBlank(), "NODE", "must be the id or the address of a node", name);
            return OperatorRequest.drain(name, cancel, reason);
        }

        @Override
        boolean await(NodeWait waiting) {
            return waiting.forDrain(name);
        }
    }
}

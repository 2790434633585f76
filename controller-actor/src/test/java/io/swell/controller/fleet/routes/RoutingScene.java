package io.swell.controller.fleet.routes;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.DeploymentRoutes;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.DirectoryCommand.RoutingUpdate;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.protocol.routes.ReplicaPlace;
import io.swell.shared.protocol.routes.ReplicaPlace.Located;
import io.swell.shared.protocol.routes.ReplicaPlace.Parent;
import io.swell.shared.protocol.routes.RoutesPiece;
import io.swell.shared.protocol.routes.RoutesReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Names and actor references that tests of this package share. No message is ever sent to these actors. */
final class RoutingScene implements AutoCloseable {

    static final Term TERM = new Term(5, 1);
    static final Parent HOST = new Parent(1, "akka://swell@10.0.0.9:25520/system/swell-replica-host");
    static final DeploymentId ECHO = new DeploymentId("echo");
    static final DeploymentId OTHER = new DeploymentId("other");

    private final ActorTestKit kit = ActorTestKit.create();
    private final List<ActorRef<DirectoryCommand>> directories = new ArrayList<>();

    /** A system without remoting finds no actor of {@link #HOST}, and searching would take most of the time. */
    private final RoutesReader reader = new RoutesReader(new ActorRefResolver() {

        @Override
        public <T> String toSerializationFormat(ActorRef<T> ref) {
            return ref.path().toSerializationFormat();
        }

        @Override
        public <T> ActorRef<T> resolveActorRef(String path) {
            return kit.system().deadLetters();
        }
    });

    RoutingScene() {
        for (int i = 0; i < 4; i++) {
            directories.add(kit.createTestProbe(DirectoryCommand.class).getRef());
        }
    }

    ActorRef<DirectoryCommand> directory(int process) {
        return directories.get(process);
    }

    /** Decodes the routes of an update. */
    List<DeploymentRoutes> read(RoutingUpdate update) {
        return reader.read(update);
    }

    static ProcessId process(int number) {
        return new ProcessId("10.0.0." + number + ":25520", number);
    }

    /** The size of an update on the wire, without the envelope. */
    static int bytes(RoutingUpdate update) {
        int pieces = update.pieces().stream().mapToInt(RoutesPiece::bytes).sum();
        return pieces
                + update.parents().stream()
                        .mapToInt(parent -> parent.path().length())
                        .sum();
    }

    static MetricsReport report(int process, Term heldTerm, long heldVersion) {
        return report(process, 1, heldTerm, heldVersion);
    }

    static MetricsReport report(int process, long sequence, Term heldTerm, long heldVersion) {
        return new MetricsReport(
                process(process),
                sequence,
                0,
                0,
                1,
                0,
                heldTerm,
                heldVersion,
                false,
                0,
                new String[0],
                PackedLoad.EMPTY);
    }

    PublishedRoutes routes(DeploymentId deployment, int... replicas) {
        List<Located> located = new ArrayList<>();
        for (int replica : replicas) {
            located.add(
                    new Located(replica(deployment, replica), new ReplicaPlace(HOST, "/" + replica, replica), false));
        }
        return new PublishedRoutes(
                deployment, Availability.DEPLOYED, "", new RoutingLimits(5, -1, Optional.empty()), located);
    }

    static ReplicaId replica(DeploymentId deployment, int number) {
        return new ReplicaId(deployment, "5-1-" + number);
    }

    @Override
    public void close() {
        kit.shutdownTestKit();
    }
}

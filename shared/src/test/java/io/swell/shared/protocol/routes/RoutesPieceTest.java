package io.swell.shared.protocol.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.config.BatchConfig;
import io.swell.shared.config.RoutingConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.routes.ReplicaPlace.Located;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class RoutesPieceTest {

    private static final RoutingConfig ROUTING = new RoutingConfig(
            true,
            0.1,
            OptionalInt.of(90),
            false,
            BatchConfig.DEFAULT,
            /* http= */ false,
            /* statelessBroadcasts= */ false);

    private static RoutesPiece piece(RoutingConfig routing) {
        return RoutesPiece.of(
                new DeploymentId("echo"),
                Availability.DEPLOYED,
                "",
                new RoutingLimits(7, -1, Optional.empty(), routing),
                true,
                List.of(),
                List.of());
    }

    @Test
    void carriesTheRouting() {
        assertThat(piece(ROUTING).columns().limits().routing()).isEqualTo(ROUTING);
        assertThat(piece(RoutingConfig.DEFAULT).columns().limits().routing()).isEqualTo(RoutingConfig.DEFAULT);
    }

    @Test
    void carriesTheLimitsOfActors() {
        RoutingLimits limits = new RoutingLimits(7, -1, Optional.empty())
                .withMostBusyActors(5)
                .withAtMaximum(true)
                .withHold(BroadcastHold.HELD)
                .withLocalPools(Optional.of(new LocalPoolLimits(1, 2, 3, 4, 5, true, false)));
        RoutesPiece piece =
                RoutesPiece.of(new DeploymentId("echo"), Availability.DEPLOYED, "", limits, true, List.of(), List.of());

        assertThat(piece.columns().limits()).isEqualTo(limits);
    }

    @Test
    void carriesWarmingReplicas() {
        DeploymentId echo = new DeploymentId("echo");
        ReplicaPlace place = new ReplicaPlace(new ReplicaPlace.Parent(1, "akka://swell/host"), "a", 0);
        RoutesPiece piece = RoutesPiece.of(
                echo,
                Availability.DEPLOYED,
                "",
                new RoutingLimits(7, -1, Optional.empty()),
                true,
                List.of(
                        new Located(new ReplicaId(echo, "a"), place, false),
                        new Located(new ReplicaId(echo, "b"), place, true)),
                List.of());

        assertThat(BitSet.valueOf(piece.columns().warming()).stream()).containsExactly(1);
    }
}

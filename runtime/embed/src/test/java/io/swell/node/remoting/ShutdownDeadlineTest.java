package io.swell.node.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.dispatch.Futures;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ArteryTransport;
import io.swell.node.management.ManagedNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ShutdownDeadlineTest {

    private static final int UNUSED_STREAM_ID = 99;

    @Test
    void aNodeTerminatesAlthoughAStreamNeverCompletes() {
        try (ManagedNode node =
                ManagedNode.start("akka.coordinated-shutdown.phases.actor-system-terminate.timeout = 1s")) {
            var provider = (RemoteActorRefProvider)
                    ((ExtendedActorSystem) node.system().classicSystem()).provider();
            var stuck = new ArteryTransport.InboundStreamMatValues<Object>(
                    NotUsed.getInstance(), Futures.<akka.Done>promise().future());
            ((ArteryTransport) provider.transport()).updateStreamMatValues(UNUSED_STREAM_ID, stuck);

            node.system().terminate();

            assertThat(node.system().getWhenTerminated()).succeedsWithin(Duration.ofSeconds(30));
        }
    }
}

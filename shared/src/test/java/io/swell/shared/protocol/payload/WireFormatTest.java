package io.swell.shared.protocol.payload;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.shared.protocol.payload.Payload.Encoded;
import java.util.List;
import org.junit.jupiter.api.Test;

class WireFormatTest {

    @Test
    void onlyAReplicaWithTheNewerMarkGetsPackedCalls() {
        ActorTestKit kit = ActorTestKit.create();
        try {
            assertThat(List.of("echo:1-a:1++", "echo:1-a:2+++"))
                    .extracting(name -> WireFormat.ofReplica(kit.spawn(Behaviors.empty(), name)))
                    .containsExactly(WireFormat.CBOR, WireFormat.PACKED);
        } finally {
            kit.shutdownTestKit();
        }
    }

    @Test
    void onlyACallerOfThisVersionOrALaterOneGetsPackedResults() {
        byte[] bytes = {};
        assertThat(List.of(
                        new Encoded(1, "", bytes, 2, List.of()),
                        new Encoded(1, "", bytes),
                        new Encoded(1, "", bytes, 4, List.of())))
                .extracting(request -> WireFormat.ofCaller(Payload.fromWire(request)))
                .containsExactly(WireFormat.CBOR, WireFormat.PACKED, WireFormat.PACKED);
    }
}

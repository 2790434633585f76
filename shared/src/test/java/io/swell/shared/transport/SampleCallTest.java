package io.swell.shared.transport;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.swell.shared.protocol.payload.WireFormat;
import java.io.NotSerializableException;
import org.junit.jupiter.api.Test;

class SampleCallTest {

    // A node only logs a failure, so nothing else would notice one.
    @Test
    void passesThroughAllCodecs() throws NotSerializableException {
        ActorTestKit kit = ActorTestKit.create();
        try {
            for (WireFormat format : WireFormat.values()) {
                assertThat(new SampleCall(kit.system(), format).echo("tea")).isEqualTo("tea");
            }
        } finally {
            kit.shutdownTestKit();
        }
    }
}

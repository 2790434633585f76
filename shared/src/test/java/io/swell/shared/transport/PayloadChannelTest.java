package io.swell.shared.transport;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.serialization.SerializationExtension;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.WireFormat;
import org.junit.jupiter.api.Test;

class PayloadChannelTest {

    @Test
    void namesTheSettingThatLargeMessagesToThePreviousVersionNeed() throws Exception {
        ActorTestKit kit = ActorTestKit.create();
        try {
            Payload payload = Payload.of("x".repeat(300_000)).encode(SerializationExtension.get(kit.system()));

            assertThat(PayloadChannel.get(kit.system())
                            .whyTooLarge("request", payload.encodedSize(), WireFormat.FIELDS))
                    .hasValue(
                            "the request takes 300000 bytes, more than the 258048 of an ordinary message; larger ones need"
                                    + " akka.remote.artery.large-message-destinations = [\"/system/swell-large-messages\"]"
                                    + " on all nodes");
        } finally {
            kit.shutdownTestKit();
        }
    }
}

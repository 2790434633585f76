package io.swell.shared.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.swell.shared.protocol.payload.Payload.Encoded;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** During an upgrade, the sender may have another version of the receiver's class. */
class PayloadVersionsTest {

    record Order(String item, int count, @Nullable String note) {}

    @Test
    void fieldsMayBeAddedToAClass() throws Exception {
        ActorTestKit system = ActorTestKit.create();
        try {
            PayloadFormat format = PayloadFormat.get(system.system());
            format.declare(Order.class);
            String name = Order.class.getName();
            byte[] newer = new CBORMapper()
                    .writeValueAsBytes(
                            List.of(name, Map.of("item", "tea", "count", 2, "note", "hot", "colour", "red")));
            byte[] older = new CBORMapper().writeValueAsBytes(List.of(name, Map.of("item", "tea")));

            assertThat(format.decode(new Encoded(PayloadFormat.IDENTIFIER, name, newer)))
                    .isEqualTo(new Order("tea", 2, "hot"));
            assertThat(format.decode(new Encoded(PayloadFormat.IDENTIFIER, name, older)))
                    .isEqualTo(new Order("tea", 0, null));
        } finally {
            system.shutdownTestKit();
        }
    }
}

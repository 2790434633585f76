package io.swell.shared.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ClusterStatusTest {

    @Test
    void readsAStatusWithoutTheFieldsThatOlderVersionsLack() throws IOException {
        ActorTestKit kit = ActorTestKit.create();
        try {
            Serialization serialization = SerializationExtension.get(kit.system());
            StatusPage page = new StatusPage(WireSamples.status(), StatusPage.Cursor.START, true);
            Serializer serializer = serialization.findSerializerFor(page);
            CBORMapper cbor = new CBORMapper();
            JsonNode tree = cbor.readTree(serializer.toBinary(page));
            assertThat(tree.findParents("explanation"))
                    .hasSize(2)
                    .allSatisfy(parent -> ((ObjectNode) parent).remove("explanation"));

            assertThat(((ObjectNode) tree.findParent("deadJobs")).remove("deadJobs"))
                    .isNotNull();
            assertThat(((ObjectNode) tree.findParent("more")).remove("more")).isNotNull();

            StatusPage arrived = (StatusPage) serialization
                    .deserialize(
                            cbor.writeValueAsBytes(tree),
                            serializer.identifier(),
                            Serializers.manifestFor(serializer, page))
                    .get();

            DeploymentStatus status = arrived.status().deployments().get(0);
            assertThat(status.explanation()).isEmpty();
            assertThat(status.deadJobs()).isZero();
            assertThat(status.more()).isEqualTo(ClusterStatus.MoreStatus.NONE);
            assertThat(status.decisions().get(0).explanation()).isEmpty();
        } finally {
            kit.shutdownTestKit();
        }
    }
}

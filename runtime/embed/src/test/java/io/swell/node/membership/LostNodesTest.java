package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.management.ManagedNode;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import io.swell.testsupport.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first of three seed nodes starts alone, and the others refuse connections. */
class LostNodesTest {

    private static final CompletableFuture<Void> GROWN = new CompletableFuture<>();

    /** Notes its first order. */
    public static final class Empty implements NodeProvider {

        public Empty(NodePoolConfig pool) {}

        @Override
        public NodeListing list() {

            return new NodeListing(0, List.of());
        }

        @Override
        public void growTo(int count) {
            GROWN.complete(null);
        }

        @Override
        public void remove(String id) {}
    }

    @Test
    void thePoolIsLeftAloneUntilTheOthersAreDeclaredLost(@TempDir Path folder) throws Exception {
        List<Integer> ports = FreePorts.several(3);
        List<String> nodes = ports.stream().map(port -> "127.0.0.1:" + port).toList();
        try (ManagedNode node = ManagedNode.start(
                "akka.remote.artery.canonical.port = " + ports.get(0),
                "akka.cluster.seed-nodes = "
                        + nodes.stream()
                                .map(each -> "\"akka://swell@" + each + "\"")
                                .toList(),
                "akka.cluster.seed-node-timeout = 200ms",
                "swell.cluster.state-folder = \"" + folder + "\"",
                "swell.node-pools.general { provider = \"" + Empty.class.getName()
                        + "\", resources.cpu = 1, min-nodes = 1, max-nodes = 1 }")) {
            node.await(
                    "/deployments",
                    status -> status.body()
                            .at("/nodes/pools/0/troubles/0")
                            .asText()
                            .contains("only 1 of the 3"));
            assertThat(node.post("/lost-nodes", "{\"nodes\": [\"" + nodes.get(0) + "\"]}")
                            .status())
                    .isEqualTo(400);
            assertThat(node.post("/lost-nodes", "{\"nodes\": []}").status()).isEqualTo(400);
            assertThat(GROWN).isNotDone();

            ManagedNode.Answer answer =
                    node.post("/lost-nodes", "{\"nodes\": [\"%s\", \"%s\"]}".formatted(nodes.get(1), nodes.get(2)));

            assertThat(answer.body().path("hasMajority").asBoolean())
                    .as("%s", answer)
                    .isTrue();
            assertThat(GROWN).succeedsWithin(Duration.ofMinutes(1));
            assertThat(folder.resolve("node-" + ports.get(0) + ".voters"))
                    .content()
                    .contains("lost " + nodes.get(1));
        }
    }
}

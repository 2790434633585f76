package io.swell.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.Swell;
import io.swell.node.management.access.LocalTokenFiles;
import io.swell.replica.RequestHandlerFactory;
import io.swell.service.ServiceDescription;
import java.net.URI;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** During an update, a method that only some replicas have is answered at each entrance. */
class TwoVersionsTest {

    public interface Before {
        int price(String item);
    }

    public interface After extends Before {
        default int tax(String item) {
            return 7;
        }
    }

    @Test
    void aReplicaWithoutTheMethodDeclinesAndAnotherAnswers() throws Exception {
        AtomicInteger started = new AtomicInteger();
        RequestHandlerFactory before = ServiceDescription.of(Before.class).handlers(replica -> item -> 1);
        RequestHandlerFactory after = ServiceDescription.of(After.class).handlers(replica -> item -> 2);
        String config = "swell.deployments.shop.replicas = 4, swell.management { enabled = true, port = 0 }";
        Swell swell = Swell.node(TestNode.config(config))
                .handler("shop", replica -> (started.getAndIncrement() == 0 ? after : before).create(replica))
                .start();
        try (TestNode node = new TestNode(swell, new SimpleMeterRegistry());
                Client port = node.connect()) {
            Set<Integer> prices = new HashSet<>();
            TestNode.eventually(() -> {
                prices.add(port.post("/shop/price", "\"tea\"").result().asInt());
                return prices.size() == 2;
            });

            for (int i = 0; i < 200; i++) { // more than the retry budget would allow
                assertThat(port.post("/shop/tax", "\"tea\"").result().asInt()).isEqualTo(7);
            }
            port.post("/shop/taxes", "\"tea\"").isProblem(404, "no method taxes");
            URI management =
                    swell.management().orElseThrow().toCompletableFuture().get();
            String token = "Authorization: Bearer "
                    + LocalTokenFiles.ofUser().find(management).orElseThrow();
            try (Client operators = new Client(management)) {
                for (int i = 0; i < 20; i++) {
                    assertThat(operators
                                    .post("/deployments/shop/call?method=tax", "\"tea\"", token)
                                    .result())
                            .hasToString("{\"response\":7}");
                }
                assertThat(operators
                                .post("/deployments/shop/call?method=taxes", "1", token)
                                .status())
                        .isEqualTo(400);
            }
        }
    }
}

package io.swell.bench.worker;

import io.swell.Swell;
import io.swell.service.ServiceDescription;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/** The echo service of each {@link CallNode}. */
public final class BenchServices {

    static final String CONFIGURATION = """
            swell.deployments {
              caller-service { max-ongoing-requests = 1000, replicas = 1, resources.cpu = null }
              peer-service { max-ongoing-requests = 1000, replicas = 1, resources.cpu = null }
            }
            """;

    interface Numbers {
        CompletionStage<Long> answer(long number);
    }

    private BenchServices() {}

    /** Registers this node's services, and adds all to what can be called. */
    static void start(Swell swell, String node, Map<String, LongFunction<CompletionStage<Long>>> callable) {
        ServiceDescription<Numbers> numbers = ServiceDescription.of(Numbers.class);
        swell.registerHandler(node + "-service", numbers.handlers(replica -> CompletableFuture::completedFuture));
        for (String called : List.of("caller", "peer")) {
            callable.put("service " + called, swell.client(called + "-service", Numbers.class)::answer);
        }
    }
}

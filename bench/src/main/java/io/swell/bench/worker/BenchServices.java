package io.swell.bench.worker;

import io.swell.Swell;
import io.swell.replica.Batcher;
import io.swell.service.ServiceDescription;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/** The services of a {@link CallNode}: an echo, and a model with and without batches. It uses only what version 0.3 has. */
public final class BenchServices {

    /** What the model needs for any batch. */
    public static final int MODEL_MILLIS = 20;

    /** Longest wait for a batch. */
    public static final int WAIT_MILLIS = 5;

    static final String CONFIGURATION =
            """
            swell.deployments {
              caller-service { max-ongoing-requests = 1000, replicas = 1, resources.cpu = null }
              peer-service { max-ongoing-requests = 1000, replicas = 1, resources.cpu = null }
              batched { max-ongoing-requests = 32, replicas = 2, resources.cpu = null, batch { max-size = 16, max-wait = %dms } }
              single { max-ongoing-requests = 32, replicas = 2, resources.cpu = null, batch.max-size = 1 }
            }
            """
                    .formatted(WAIT_MILLIS);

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
        for (String model : List.of("batched", "single")) {
            swell.registerHandler(
                    model, numbers.handlers(replica -> Batcher.of(replica, BenchServices::model)::submit));
            callable.put(model + " any", swell.client(model, Numbers.class)::answer);
        }
    }

    private static List<Long> model(List<Long> batch) throws InterruptedException {
        Thread.sleep(MODEL_MILLIS);
        return batch;
    }
}

package io.swell.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Clients;
import io.swell.handle.CallOptions;
import io.swell.replica.Batcher;
import io.swell.replica.Reconfigurable;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Batches and new configurations, with the replicas on a second node. */
class ModelServiceTest {

    static final class TooLong extends Exception {
        private static final long serialVersionUID = 1L;
    }

    interface Model {
        /** The text, and the size of its batch. */
        CompletableFuture<String> embed(String text) throws TooLong;

        String wrongCount(String text);

        boolean arrivesAsACopy(List<String> texts);
    }

    static final BlockingQueue<String> EVENTS = new LinkedBlockingQueue<>();
    static final Semaphore SUBMITTED = new Semaphore(0);
    static final List<String> ORIGINAL = List.of("a");

    static class Embedder implements Model {
        private final Batcher<String, String> batches;
        private final Batcher<String, String> broken;

        Embedder(ReplicaContext replica) {
            broken = Batcher.of(replica, texts -> List.of());
            batches = Batcher.ofItems(replica, items -> {
                for (Batcher.Item<String, String> item : items) {
                    if (item.request().length() > 3) {
                        item.fail(new TooLong());
                    } else {
                        item.answer(item.request() + items.size());
                    }
                }
            });
        }

        @Override
        public CompletableFuture<String> embed(String text) {
            CompletionStage<String> answer = batches.submit(text);
            if (text.equals("off")) {
                answer.whenComplete((value, failure) -> SUBMITTED.release());
                SUBMITTED.release();
            }
            return answer.toCompletableFuture();
        }

        @Override
        public String wrongCount(String text) {
            return broken.submit(text).toCompletableFuture().join();
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean arrivesAsACopy(List<String> texts) {
            return texts != ORIGINAL && texts.equals(ORIGINAL);
        }
    }

    static final class Tuned extends Embedder implements Reconfigurable, AutoCloseable {
        Tuned(ReplicaContext replica) {
            super(replica);
            EVENTS.add("load " + replica.config().getInt("threshold"));
        }

        @Override
        public void reconfigure(Config config) {
            if (config.getInt("threshold") < 0) {
                throw new IllegalArgumentException("needs another model");
            }
            EVENTS.add("take " + config.getInt("threshold"));
        }

        @Override
        public void close() {
            EVENTS.add("close");
        }
    }

    record Unknown(String name) {}

    private static SwellTestKit kit;

    @BeforeAll
    static void start() {
        Config config = ConfigFactory.parseString("""
                swell.deployment-defaults.replicas = 1
                swell.deployments {
                  model { batch { max-size = 3, max-wait = 1h } }
                  quick { batch { max-size = 3, max-wait = 1ms } }
                  tuned { replicas = 2, handler-config.threshold = 1 }
                  untyped {}
                }
                """);
        RequestHandler<String, Object> untyped =
                (name, context) -> CompletableFuture.completedFuture(new Unknown(name));
        kit = SwellTestKit.startTwoNodes(
                config,
                node -> node.service("model", Model.class, Embedder::new)
                        .service("quick", Model.class, Embedder::new)
                        .service("tuned", Model.class, Tuned::new)
                        .handler("untyped", replica -> untyped));
    }

    @AfterAll
    static void stop() {
        kit.close();
    }

    @Test
    void aFullBatchRunsAtOnceAndEachRequestHasItsOwnOutcome() throws Exception {
        Model model = kit.client("model", Model.class);
        CompletableFuture<String> cancelled = model.embed("off");
        assertThat(SUBMITTED.tryAcquire(30, SECONDS)).isTrue();
        cancelled.cancel(false);
        assertThat(SUBMITTED.tryAcquire(30, SECONDS)).isTrue();

        List<CompletableFuture<String>> calls = List.of(model.embed("a"), model.embed("too long"), model.embed("b"));

        assertThat(calls.get(0).get(20, SECONDS)).isEqualTo("a3");
        assertThatThrownBy(calls.get(1)::join).hasCauseExactlyInstanceOf(TooLong.class);
        assertThat(calls.get(2).join()).isEqualTo("b3");
    }

    @Test
    void aLoneRequestWaitsNoLongerThanTheLimit() throws Exception {
        assertThat(kit.client("quick", Model.class).embed("a").get(20, SECONDS)).isEqualTo("a1");
    }

    @Test
    void aBatchBeginsBeforeTheDeadlineOfItsRequest() throws Exception {
        Model model = kit.client("model", Model.class);
        assertThat(model.arrivesAsACopy(ORIGINAL)).isTrue(); // the replica runs

        assertThat(Clients.withOptions(model, CallOptions.defaults().withTimeout(Duration.ofSeconds(8)))
                        .embed("a")
                        .join())
                .isEqualTo("a1");
    }

    @Test
    void aBatchWithTooFewAnswersFails() {
        assertThatThrownBy(() -> kit.client("quick", Model.class).wrongCount("a"))
                .hasMessageContaining("a batch of 1 requests got 0 answers");
    }

    @Test
    void aNewHandlerConfigIsTakenWithoutLoadingAgainUnlessItIsRefused() throws Exception {
        assertThat(next(2)).containsOnly("load 1");
        awaitRunning();

        apply(2);
        assertThat(next(2)).containsOnly("take 2");

        apply(-1);
        assertThat(next(4)).containsExactlyInAnyOrder("load -1", "load -1", "close", "close");
    }

    /** Replicas that still start are replaced. */
    private static void awaitRunning() {
        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        kit.swell().status(Duration.ofSeconds(30)).toCompletableFuture().join().deployments().stream()
                                .anyMatch(it -> it.deployment().name().equals("tuned") && it.running() == 2));
    }

    private static void apply(int threshold) {
        kit.swell()
                .deployments()
                .apply("tuned", ConfigFactory.parseString("replicas = 2, handler-config.threshold = " + threshold))
                .toCompletableFuture()
                .join();
    }

    private static List<String> next(int count) throws InterruptedException {
        Stream.Builder<String> events = Stream.builder();
        for (int i = 0; i < count; i++) {
            events.add(String.valueOf(EVENTS.poll(30, SECONDS)));
        }
        return events.build().toList();
    }

    @Test
    void theKitSendsValuesAsBetweenProcesses() {
        assertThat(kit.replicaNode().client("quick", Model.class).arrivesAsACopy(ORIGINAL))
                .isTrue();
        assertThatThrownBy(() -> kit.handle("untyped", String.class, Object.class)
                        .call("a")
                        .toCompletableFuture()
                        .join())
                .hasMessageContaining("Unknown is not known to this process");
    }
}

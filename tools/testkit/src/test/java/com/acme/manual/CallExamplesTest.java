package com.acme.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.Clients;
import io.swell.Swell;
import io.swell.handle.CallOptions;
import io.swell.handle.DeploymentHandle;
import io.swell.handle.Priority;
import io.swell.handle.RequestFailure;
import io.swell.replica.KeyedCache;
import io.swell.replica.Reconfigurable;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.TryAgain;
import io.swell.service.HealthCheck;
import io.swell.service.Key;
import io.swell.testkit.SwellTestKit;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the code that the manual quotes on its pages about handlers, calls, keys, retries, overload, tracing and metrics. */
@Timeout(180)
class CallExamplesTest {

    public static final class Summarizer implements RequestHandler<String, String> {
        private final int length;
        private final Executor executor;

        public Summarizer(ReplicaContext replica) {
            length = replica.config().getInt("length");
            executor = replica.executor();
        }

        @Override
        public CompletionStage<String> handle(String text, RequestContext request) {
            return CompletableFuture.supplyAsync(() -> summarize(text), executor);
        }

        private String summarize(String text) {
            return text.length() <= length ? text : text.substring(0, length) + "...";
        }
    }

    public interface Translations {
        String translate(@Key String language, String text);
    }

    public static final class Translator implements Translations, AutoCloseable {
        private final KeyedCache<String, Dictionary> dictionaries;

        public Translator(ReplicaContext replica) {
            dictionaries = KeyedCache.of(replica, 20, Dictionary::load);
        }

        @Override
        public String translate(String language, String text) {
            try (var dictionary = dictionaries.get(language)) {
                return dictionary.value().translate(text);
            }
        }

        @Override
        public void close() {
            dictionaries.close();
        }
    }

    private record Dictionary(String language) {
        static final AtomicInteger LOADS = new AtomicInteger();

        static Dictionary load(String language) {
            LOADS.incrementAndGet();
            return new Dictionary(language);
        }

        String translate(String text) {
            return text + " in " + language;
        }
    }

    public interface SpamCheck {
        boolean isSpam(String text);
    }

    public static final class SpamFilter implements SpamCheck, Reconfigurable {
        private final SpamModel model = SpamModel.load();
        private volatile double threshold;

        public SpamFilter(ReplicaContext replica) {
            reconfigure(replica.config());
        }

        @Override
        public void reconfigure(Config config) {
            threshold = config.getDouble("threshold");
        }

        @Override
        public boolean isSpam(String text) {
            return model.score(text) > threshold;
        }
    }

    private record SpamModel() {
        static final AtomicInteger LOADS = new AtomicInteger();

        static SpamModel load() {
            LOADS.incrementAndGet();
            return new SpamModel();
        }

        double score(String text) {
            return text.contains("prize") ? 0.8 : 0.1;
        }
    }

    public static final class ScoringService implements SpamCheck, HealthCheck {
        private final SpamModel model = new SpamModel();

        @Override
        public boolean isSpam(String text) {
            return model.score(text) > 0.5;
        }

        @Override
        public void check() {
            if (model.score("you have won a prize") < 0.5) {
                throw new IllegalStateException("the model gives wrong scores");
            }
        }
    }

    /** Asks for a summary of a summary. */
    private record Digest(DeploymentHandle<String, String> first, DeploymentHandle<String, String> second)
            implements RequestHandler<String, String> {

        @Override
        public CompletionStage<String> handle(String text, RequestContext request) {
            return first.call(text).thenCompose(result -> request.within(() -> second.call(result)));
        }
    }

    private static final Config CONFIG =
            ConfigFactory.parseString("""
            swell.deployments {
              summarizer { handler = "%s", handler-config.length = 16 }
              spam { handler = "%s", handler-config.threshold = 0.9 }
              translations {}, inventory {}, scoring {}, digest {}, ids {}, loading {}
            }
            """.formatted(Summarizer.class.getName(), SpamFilter.class.getName()));

    private static final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    private static final SwellTestKit KIT = SwellTestKit.start(CONFIG, node -> {
        node.metrics(registry);
        node.service("translations", Translations.class, Translator::new)
                .service("inventory", Inventory.class, replica -> new Warehouse())
                .service("scoring", SpamCheck.class, replica -> new ScoringService())
                .handler("ids", replica -> (RequestHandler<String, String>)
                        (text, request) -> CompletableFuture.completedFuture(request.requestId()))
                .handler("loading", replica -> (RequestHandler<String, String>) (text, request) -> {
                    throw new TryAgain("the index is still loading");
                })
                .handler("digest", replica -> {
                    Swell swell = Swell.get(replica.system());
                    return new Digest(
                            swell.handle("summarizer", String.class, String.class),
                            swell.handle("ids", String.class, String.class));
                });
    });

    private final Swell swell = KIT.swell();

    @AfterAll
    static void stop() {
        KIT.close();
    }

    @Test
    void aHandleCallsAHandler() {
        DeploymentHandle<String, String> summarizer = swell.handle("summarizer", String.class, String.class);
        CompletionStage<String> summary = summarizer.call("Swell adds nodes when replicas need them.");

        assertThat(summary.toCompletableFuture().join()).isEqualTo("Swell adds nodes...");
        await().atMost(Duration.ofMinutes(2)).until(() -> !registry.getMeters().isEmpty());
    }

    @Test
    void aClientTakesOptions() throws Exception {
        Inventory inventory = swell.client("inventory", Inventory.class);

        CallOptions options = CallOptions.idempotent().withTimeout(Duration.ofSeconds(90));
        Inventory.Stock stock = Clients.withOptions(inventory, options).stock("tea");

        Inventory forReports = Clients.withOptions(inventory, CallOptions.priority(Priority.LOW));

        assertThat(stock).hasToString("Stock[item=tea, available=12]").isEqualTo(forReports.stock("tea"));
    }

    @Test
    void aDeclinedCallMayBeSentAgain() {
        CompletableFuture<String> call =
                swell.handle("loading", String.class, String.class).call("tea").toCompletableFuture();

        assertThat(catchThrowableOfType(CompletionException.class, call::join).getCause())
                .isInstanceOfSatisfying(
                        RequestFailure.class,
                        failure -> assertThat(failure.isRetryable()).isTrue());
    }

    @Test
    void aServiceMayHaveAHealthCheck() {
        assertThat(swell.client("scoring", SpamCheck.class).isSpam("a prize for you"))
                .isTrue();
        assertThatCode(new ScoringService()::check).doesNotThrowAnyException();
    }

    @Test
    void aKeyIsLoadedOnce() {
        Translations translations = swell.client("translations", Translations.class);

        assertThat(translations.translate("de", "tea")).isEqualTo("tea in de");
        assertThat(translations.translate("de", "rice")).isEqualTo("rice in de");
        assertThat(Dictionary.LOADS).hasValue(1);
    }

    @Test
    void aNestedCallKeepsTheRequestId() {
        DeploymentHandle<String, String> digest = swell.handle("digest", String.class, String.class);

        CompletionStage<String> answer = digest.call(CallOptions.defaults().withRequestId("checkout-17"), "some text");

        assertThat(answer.toCompletableFuture().join()).isEqualTo("checkout-17");
    }

    @Test
    void aNewThresholdKeepsTheModel() {
        SpamCheck spam = swell.client("spam", SpamCheck.class);
        assertThat(spam.isSpam("a prize for you")).isFalse();

        Config stricter = ConfigFactory.parseString("handler-config.threshold = 0.7")
                .withFallback(CONFIG.getConfig("swell.deployments.spam"));
        swell.deployments().apply("spam", stricter).toCompletableFuture().join();

        await().atMost(Duration.ofMinutes(2)).until(() -> spam.isSpam("a prize for you"));
        assertThat(SpamModel.LOADS).hasValue(1);
    }
}

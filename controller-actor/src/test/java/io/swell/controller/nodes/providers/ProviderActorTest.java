package io.swell.controller.nodes.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.controller.nodes.machines.NodeCommand.Call;
import io.swell.controller.nodes.machines.ProviderAnswer;
import io.swell.controller.nodes.machines.ProviderAnswer.Method;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.SwellSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProviderActorTest {

    private static final ActorTestKit KIT = ActorTestKit.create(ManualTime.config());
    private static final Duration LONG = Duration.ofSeconds(20);

    /** Tells of its calls. It cannot remove the node {@code bad}, and never returns for {@code hangs}. */
    public static final class Scripted implements NodeProvider {

        private Consumer<String> calls = call -> {};

        public Scripted(NodePoolConfig pool) {
            if (pool.providerConfig().hasPath("wrong")) {
                throw new IllegalArgumentException("region is missing");
            }
        }

        @Override
        public NodeListing list() {
            calls.accept("list");
            return new NodeListing(3, List.of());
        }

        @Override
        public void growTo(int count) {
            calls.accept("grow " + count);
        }

        @Override
        public void remove(String id) throws IOException, InterruptedException {
            calls.accept("remove " + id);
            if (id.equals("bad")) {
                throw new IOException("403 Forbidden");
            } else if (id.equals("hangs")) {
                new CountDownLatch(1).await();
            }
        }

        @Override
        public void resourcesChanged(ResourceAmounts resources) {
            calls.accept("resources " + resources.amounts());
        }

        @Override
        public void close() {
            calls.accept("close");
        }
    }

    private final TestProbe<String> calls = KIT.createTestProbe();
    private final TestProbe<ProviderAnswer> answers = KIT.createTestProbe();

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private static Config config(String pool) {
        return ConfigFactory.parseString("swell.node-pools.general { resources.cpu = 1, max-nodes = 3\n" + pool + "}")
                .withFallback(ConfigFactory.defaultReference());
    }

    private static NodePoolConfig pool(Config config) {
        return SwellSettings.fromConfig(config).nodePools().get(0);
    }

    private ActorRef<ProviderActor.Command> actor() {
        Config config = config("provider = \"" + Scripted.class.getName() + "\"");
        Scripted provider =
                (Scripted) NodeProviders.create(pool(config), config, getClass().getClassLoader());
        provider.calls = calls.getRef()::tell;
        return KIT.spawn(ProviderActor.create(pool(config), provider));
    }

    private ProviderActor.Request request(String... remove) {
        return new ProviderActor.Request(
                new Call("general", OptionalInt.of(3), OptionalInt.empty(), List.of(remove), Map.of()),
                pool(config("")),
                answers.getRef()::tell);
    }

    @Test
    void makesTheCallsOfEachRequestInOrderAndGoesOnAfterAFailure() {
        ActorRef<ProviderActor.Command> actor = actor();
        actor.tell(request("bad", "good"));
        actor.tell(request());

        assertThat(calls.receiveSeveralMessages(6, LONG))
                .containsExactly("grow 3", "remove bad", "remove good", "list", "grow 3", "list");
        ProviderAnswer first = answers.receiveMessage(LONG);
        assertThat(first.failures()).containsOnlyKeys(Method.REMOVE);
        assertThat(first.failures().get(Method.REMOVE)).contains("403 Forbidden");
        assertThat(answers.receiveMessage(LONG))
                .isEqualTo(new ProviderAnswer("general", new NodeListing(3, List.of())));
        KIT.stop(actor);
        calls.expectMessage(LONG, "close");
    }

    @Test
    void tellsTheProviderOfAnAppliedSizeOnceBeforeItGrows() {
        ActorRef<ProviderActor.Command> actor = actor();
        var resized = new ProviderActor.Request(request().call(), pool(config("resources.cpu = 8")), answer -> {});
        actor.tell(resized);
        actor.tell(resized);

        assertThat(calls.receiveSeveralMessages(5, LONG))
                .containsExactly("resources {cpu=8.0}", "grow 3", "list", "grow 3", "list");
    }

    @Test
    void interruptsACallAfterItsTimeoutAndStillAnswers() {
        actor().tell(request("hangs", "later"));
        calls.receiveSeveralMessages(2, LONG);

        ManualTime.get(KIT.system()).timePasses(Duration.ofSeconds(30));

        ProviderAnswer answer = answers.receiveMessage(LONG);
        assertThat(answer.failures()).containsExactly(Map.entry(Method.REMOVE, "no answer within call-timeout, 30s"));
        assertThat(answer.listing()).isPresent();
        calls.expectMessage(LONG, "list");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    provider = externl           | or the name of a class (nearest: external)
                    provider = com.acme.Gone     | must name a class on the class path
                    provider = java.lang.String  | must name a class that implements io.swell.provider.NodeProvider
                    provider = io.swell.provider.NodeProvider | with a public constructor that takes a NodePoolConfig
                    provider = "io.swell.controller.nodes.providers.ProviderActorTest$Scripted", provider-config.wrong = 1 | region is missing
                    """)
    void namesAProviderThatCannotBeCreated(String settings, String problem) {
        Config config = config(settings);

        assertThatThrownBy(() -> NodeProviders.check(pool(config), config))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageStartingWith("swell.node-pools.general.provider ")
                .hasMessageContaining(problem);
    }
}

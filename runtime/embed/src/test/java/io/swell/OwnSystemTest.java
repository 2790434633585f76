package io.swell;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.node.Joining;
import io.swell.node.NodeMain;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import io.swell.shared.config.InvalidConfiguration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A node whose actor system Swell makes, and the end of a node. */
class OwnSystemTest {

    private static final Config CONFIG =
            ConfigFactory.parseString("akka.remote.artery.canonical.port = 0, swell.deployments.greeter {}");

    public interface Greeter {
        String greet(String name);
    }

    private final List<String> events = new CopyOnWriteArrayList<>();

    private final class ClosingGreeter implements Greeter, AutoCloseable {
        @Override
        public String greet(String name) {
            return "Hello, " + name;
        }

        @Override
        public void close() {
            events.add("replica closed");
        }
    }

    private Swell startAndCall(NodeBuilder node) {
        Swell swell = node.service("greeter", Greeter.class, replica -> new ClosingGreeter())
                .start();
        assertThat(swell.client("greeter", Greeter.class).greet("Ada")).isEqualTo("Hello, Ada");
        return swell;
    }

    @Test
    void closingDrainsTheReplicasAndEndsTheSystemThatSwellMade() {
        Swell swell = startAndCall(Swell.node(CONFIG));

        swell.close();
        swell.close();

        assertThat(events).containsExactly("replica closed");
        assertThat(swell.system().getWhenTerminated().toCompletableFuture()).isCompleted();
    }

    @Test
    void closingDrainsTheReplicasAndLeavesTheProgramsSystemRunning() throws Exception {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "shop", NodeMain.withDefaults(CONFIG));
        CompletableFuture<?> terminated = system.getWhenTerminated().toCompletableFuture();
        try {
            startAndCall(Swell.node(system)).close();

            assertThat(events).containsExactly("replica closed");
            assertThat(terminated).isNotDone();
        } finally {
            system.terminate();
            terminated.get(60, SECONDS);
        }
    }

    @Test
    void aFactoryGetsItsHandlerBackAfterItHasStopped() {
        RequestHandlerFactory factory = new RequestHandlerFactory() {
            @Override
            public RequestHandler<String, String> create(ReplicaContext replica) {
                return new RequestHandler<>() {
                    @Override
                    public CompletionStage<String> handle(String name, RequestContext request) {
                        return CompletableFuture.completedFuture(name);
                    }

                    @Override
                    public CompletionStage<Void> stop() {
                        events.add("stopped");
                        throw new IllegalStateException("a failing stop is followed by close too");
                    }
                };
            }

            @Override
            public void close(RequestHandler<?, ?> handler) {
                events.add("closed");
            }
        };
        try (Swell swell = Swell.node(CONFIG).handler("greeter", factory).start()) {
            swell.handle("greeter", String.class, String.class)
                    .call("Ada")
                    .toCompletableFuture()
                    .join();
        }

        assertThat(events).containsExactly("stopped", "closed");
    }

    @Test
    void theSystemIsNamedAsItsSeedNodes() {
        Config seeds = ConfigFactory.parseString("akka.cluster.seed-nodes = [\"akka://shop@127.0.0.1:0\"]");

        assertThat(Joining.systemName(seeds)).isEqualTo("shop");
        assertThat(Joining.systemName(NodeMain.withDefaults(CONFIG))).isEqualTo("swell");
    }

    @Test
    void refusesAServiceWithoutADeployment() {
        NodeBuilder node = Swell.node(CONFIG).service("greter", Greeter.class, replica -> new ClosingGreeter());

        assertThatThrownBy(node::start)
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageEndingWith("(nearest: greeter)");
    }
}

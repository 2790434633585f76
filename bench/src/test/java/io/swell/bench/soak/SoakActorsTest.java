package io.swell.bench.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.soak.Journal.Event;
import io.swell.bench.soak.Journal.Note;
import io.swell.bench.soak.MessageAudit.Fate;
import io.swell.handle.DeploymentHandle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The soak's actors with their settings. The caller has a node of its own, so that calls and messages are serialized. */
class SoakActorsTest {

    private final int seed = BenchNode.freePort();

    private NodeBuilder node(int port, String roles) {
        return Swell.node(
                ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = %d
                akka.cluster { seed-nodes = ["%s"], roles = [%s] }
                akka.coordinated-shutdown.exit-jvm = off
                swell.cluster.state-folder = null
                swell.replica-host.resources { cpu = 0.5, pooled = 10 }
                swell.deployments { %s }
                """.formatted(port, BenchNode.address(seed), roles, SoakCluster.ACTORS)));
    }

    @Test
    void theJournalAccountsForCallsMessagesAndFailures(@TempDir Path folder) {
        Journal journal = new Journal(folder);
        NodeBuilder builder = node(seed, "controller, replica, handle");
        SoakChain.register(builder, journal);
        SoakReceiver.register(builder, journal);
        RoutedActors.register(builder);
        try (Swell server = builder.start();
                Swell caller = node(0, "handle").start()) {
            DeploymentHandle<Long, Long> chain = caller.handle(SoakChain.FIRST, Long.class, Long.class);
            assertThat(chain.call(SoakChain.OPTIONS, 20L).toCompletableFuture().join())
                    .isEqualTo(SoakChain.rightAnswer(20));
            assertThat(journal.read(Event.CALL)).extracting(Note::subject).containsExactly("20");
            assertThat(journal.read(Event.NESTED_CALL))
                    .extracting(Note::subject)
                    .containsExactly("20");

            RoutedActors routed = new RoutedActors(caller);
            routed.throwInABurst();
            routed.hang(Duration.ofSeconds(30));
            routed.sendQuickBursts(3);

            SoakSender sender = new SoakSender(caller, journal);
            sender.send();
            sender.send();
            Rig.await("two messages", () -> messages(journal, Fate.HANDLED).equals(List.of("1", "2")));

            server.deployments()
                    .remove(SoakReceiver.DEPLOYMENT)
                    .toCompletableFuture()
                    .join();
            server.deployments().remove(SoakChain.SECOND).toCompletableFuture().join();
            Rig.await(
                    "the receiver's end",
                    () -> !journal.read(Event.RECEIVER_ENDED).isEmpty());
            sender.send();
            Rig.await(
                    "a dead letter", () -> !journal.read(Event.MESSAGE_GIVEN_UP).isEmpty());
            assertThat(messages(journal, Fate.MISSING)).isEmpty();
            assertThatThrownBy(() -> chain.call(SoakChain.OPTIONS, 21L)
                            .toCompletableFuture()
                            .join())
                    .hasMessageContaining("deployment " + SoakChain.SECOND + " is not running");
        }
    }

    private static List<String> messages(Journal journal, Fate fate) {
        return new MessageAudit(journal::read, new Incidents()).messages(fate);
    }
}

package io.swell.controller.saved;

import static io.swell.controller.ControllerFixture.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.ConfigFactory;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.protocol.Term;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The controller's node leaves, and is never removed: it leads the cluster by its low port, and the others take no leader's actions. */
class QuorumTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String NODE = """
            akka {
              actor.provider = cluster
              actor.testkit.typed.filter-leeway = 1m
              remote.artery.canonical { hostname = "127.0.0.1", port = %d }
              coordinated-shutdown.phases { cluster-leave.timeout = 1m, cluster-exiting.timeout = 1m }
              coordinated-shutdown.run-by-actor-system-terminate = off
              cluster {
                roles = [controller]
                distributed-data.gossip-interval = 1h
                failure-detector.acceptable-heartbeat-pause = 1h
                gossip-interval = 100ms
                leader-actions-interval = %s
                periodic-tasks-initial-delay = 100ms
                jmx.enabled = off
              }
            }
            """;

    private final List<Integer> ports = FreePorts.several(3).stream().sorted().toList();
    private final List<ActorTestKit> nodes = new ArrayList<>();
    private final CompletableFuture<Done> mayEnd = new CompletableFuture<>();
    private final ActorTestKit leaver = join();

    @BeforeEach
    void saveATargetThatOnlyTheLeaverHas() {
        SavedTexts first = startController(leaver).receiveMessage(PATIENCE);
        first.noteTarget(ECHO, 7, null);
        first.saveOverride(ECHO).toCompletableFuture().join();
        CoordinatedShutdown.get(leaver.system())
                .addTask(CoordinatedShutdown.PhaseClusterExiting(), "hold", () -> mayEnd);
    }

    @AfterEach
    void stop() {
        mayEnd.complete(Done.done());
        nodes.forEach(node -> node.system().terminate());
        nodes.forEach(ActorTestKit::shutdownTestKit);
    }

    @Test
    void theSuccessorDoesNotWaitForTheRemovalOfANodeThatHasEnded() {
        ActorTestKit successor = join();
        ControllerData.get(leaver.system()).handOverOnLeaving(() -> mayEnd);
        exitSeenBy(successor);
        endLeaver();

        SavedTexts next = startController(successor).receiveMessage(PATIENCE);

        assertInherited(next);
        assertThat(next.saveOverride(ECHO).toCompletableFuture().join().byMajority())
                .isTrue();
        awaitStatus(successor, leaver, MemberStatus.exiting());
    }

    @Test
    void anExitingNodeCountsWhileItHasItsCopy() {
        ActorTestKit successor = join();
        exitSeenBy(successor);

        assertInherited(startController(successor).receiveMessage(PATIENCE));
    }

    @Test
    void halfOfTheNodesThatStayTakeNoTerm() {
        ActorTestKit successor = join();
        ActorTestKit withoutReplicator = join();
        ControllerData.get(leaver.system()).handOverOnLeaving(() -> mayEnd);
        exitSeenBy(successor);
        endLeaver();

        TestProbe<SavedTexts> begun = LoggingTestKit.warn("no majority to read the term from")
                .expect(successor.system(), () -> startController(successor));
        begun.expectNoMessage(Duration.ZERO);

        ControllerData.get(withoutReplicator.system());
        begun.receiveMessage(PATIENCE);
    }

    private static void assertInherited(SavedTexts next) {
        GrantedTarget inherited = next.target(ECHO).orElseThrow();
        assertThat(inherited.target()).isEqualTo(7);
        assertThat(next.term().number()).isGreaterThan(inherited.term().number());
    }

    private ActorTestKit join() {
        String config = NODE.formatted(ports.get(nodes.size()), nodes.isEmpty() ? "100ms" : "1h");
        ActorTestKit node =
                ActorTestKit.create("quorum", ConfigFactory.parseString(config).withFallback(ConfigFactory.load()));
        nodes.add(node);
        Cluster.get(node.system())
                .manager()
                .tell(Join.create(nodes.get(0).system().address()));
        awaitStatus(node, node, MemberStatus.up());
        return node;
    }

    private void exitSeenBy(ActorTestKit witness) {
        // A replicator never counts a member that is leaving when it first hears of it.
        TestProbe<Replicator.ReplicaCount> count = witness.createTestProbe();
        count.awaitAssert(PATIENCE, () -> {
            ControllerData.get(witness.system()).replicator().tell(new Replicator.GetReplicaCount(count.getRef()));
            return assertThat(count.receiveMessage().n()).isEqualTo(nodes.size());
        });
        CoordinatedShutdown.get(leaver.system()).runAll(CoordinatedShutdown.unknownReason());
        awaitStatus(witness, leaver, MemberStatus.exiting());
    }

    private void endLeaver() {
        mayEnd.complete(Done.done());
        assertThat(leaver.system().getWhenTerminated()).succeedsWithin(PATIENCE);
    }

    private static void awaitStatus(ActorTestKit witness, ActorTestKit node, MemberStatus status) {
        witness.createTestProbe()
                .awaitAssert(
                        PATIENCE,
                        () -> assertThat(Cluster.get(witness.system()).state().getMembers())
                                .filteredOn(member ->
                                        member.address().equals(node.system().address()))
                                .extracting(Member::status)
                                .containsExactly(status));
    }

    /** Takes a term and reads the targets, as a controller does before it decides. */
    private static TestProbe<SavedTexts> startController(ActorTestKit node) {
        TestProbe<SavedTexts> begun = node.createTestProbe();
        node.spawn(TermAcquisition.then(
                Term.NONE,
                term -> Behaviors.setup(context -> {
                    SavedTexts saved = new SavedTexts(node.system(), term);
                    return new Recall(context, saved, false).shards(Kind.TARGET, () -> {
                        begun.getRef().tell(saved);
                        return Behaviors.stopped();
                    });
                })));
        return begun;
    }
}

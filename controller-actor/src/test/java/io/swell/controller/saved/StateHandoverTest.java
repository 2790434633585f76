package io.swell.controller.saved;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.MemberStatus;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.LWWMapKey;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.ConfigFactory;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The only node that may run the controller leaves as soon as its successor has joined, as in a rolling update. */
class StateHandoverTest {

    private static final String WITHOUT_GOSSIP_OF_DATA = """
            akka {
              actor.provider = cluster
              remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
              coordinated-shutdown.phases { cluster-leave.timeout = 1m, cluster-exiting.timeout = 1m }
              cluster {
                roles = [controller]
                distributed-data.gossip-interval = 1h
                failure-detector.acceptable-heartbeat-pause = 1m
                gossip-interval = 100ms
                leader-actions-interval = 100ms
                periodic-tasks-initial-delay = 100ms
                jmx.enabled = off
              }
            }
            """;

    private final CompletableFuture<Done> controllerEnded = new CompletableFuture<>();
    private final ActorTestKit leaver = node();
    private final ActorTestKit successor = node();

    @AfterEach
    void stop() {
        controllerEnded.complete(Done.done());
        successor.shutdownTestKit();
        leaver.shutdownTestKit();
    }

    @Test
    void theSuccessorGetsAllButTheStatesOfBuiltInPolicies() throws Exception {
        ControllerData.get(leaver.system()).handOverOnLeaving(() -> controllerEnded);
        join(leaver);
        save(Kind.TERM, "controller", "1:7");
        save(Kind.APPLIED, "search", "a configuration");
        save(Kind.TARGET, "search", "1:7:4");
        save(Kind.TARGET, "index", "1:7:2");
        save(Kind.POLICY, "search", state("com.acme.Seasonal"));
        save(Kind.POLICY, "index", state("adaptive"));
        save(Kind.POLICY, SavedTexts.NODE_POOLS, state(SavedTexts.NODE_POOLS));
        join(successor);
        assertThat(inherited(Kind.TERM, "controller"))
                .as("before the other leaves")
                .isEmpty();

        controllerEnded.complete(Done.done());
        leaver.system().terminate();
        leaver.system().getWhenTerminated().toCompletableFuture().get(2, TimeUnit.MINUTES);

        assertThat(inherited(Kind.TERM, "controller")).containsEntry("controller", "1:7");
        assertThat(inherited(Kind.APPLIED, "search")).containsEntry("search", "a configuration");
        assertThat(inherited(Kind.TARGET, "search")).containsEntry("search", "1:7:4");
        assertThat(inherited(Kind.TARGET, "index")).containsEntry("index", "1:7:2");
        assertThat(inherited(Kind.POLICY, "search")).containsEntry("search", state("com.acme.Seasonal"));
        assertThat(inherited(Kind.POLICY, SavedTexts.NODE_POOLS)).hasSize(1);
        assertThat(inherited(Kind.POLICY, "index")).isEmpty();
    }

    @Test
    void theSuccessorGetsWhatTheControllerSavesAsItEnds() throws Exception {
        ControllerData.get(leaver.system()).handOverOnLeaving(() -> controllerEnded);
        join(leaver);
        save(Kind.TERM, "controller", "1:7");
        join(successor);

        leaver.system().terminate();
        successor
                .createTestProbe()
                .awaitAssert(
                        Duration.ofMinutes(1),
                        () -> assertThat(inherited(Kind.TERM, "controller"))
                                .as("while the controller still runs")
                                .isNotEmpty());
        save(Kind.POLICY, SavedTexts.VERDICTS, state(SavedTexts.VERDICTS));
        save(Kind.POLICY, SavedTexts.NODE_POOLS, state(SavedTexts.NODE_POOLS));
        controllerEnded.complete(Done.done());
        leaver.system().getWhenTerminated().toCompletableFuture().get(2, TimeUnit.MINUTES);

        assertThat(inherited(Kind.POLICY, SavedTexts.VERDICTS)).containsValue(state(SavedTexts.VERDICTS));
        assertThat(inherited(Kind.POLICY, SavedTexts.NODE_POOLS)).containsValue(state(SavedTexts.NODE_POOLS));
    }

    /** A question for each shard in turn would take more than the minute of the phase. */
    @Test
    void aSlowReplicatorHandsOverTheLastShardWithinThePhase() throws Exception {
        ControllerData data = ControllerData.get(leaver.system());
        ActorRef<Replicator.Command> slow = leaver.spawn(Behaviors.receive((context, command) -> {
            context.scheduleOnce(Duration.ofMillis(250), data.replicator(), command);
            return Behaviors.same();
        }));
        new StateHandover(leaver.system(), slow, data.quorum()).runOnLeaving(() -> controllerEnded);
        String last = Stream.iterate(0, i -> i + 1)
                .map(i -> "search-" + i)
                .filter(name -> Kind.TARGET.shard(name) == Kind.TARGET.keys().size() - 1)
                .findFirst()
                .orElseThrow();
        join(leaver);
        save(Kind.TARGET, last, "1:7:4");
        save(Kind.POLICY, last, state("com.acme.Seasonal"));
        join(successor);

        controllerEnded.complete(Done.done());
        leaver.system().terminate();
        leaver.system().getWhenTerminated().toCompletableFuture().get(2, TimeUnit.MINUTES);

        assertThat(inherited(Kind.POLICY, last)).containsValue(state("com.acme.Seasonal"));
    }

    private ActorTestKit node() {
        ActorTestKit node = ActorTestKit.create(
                "handover", ConfigFactory.parseString(WITHOUT_GOSSIP_OF_DATA).withFallback(ConfigFactory.load()));
        ControllerData.get(node.system());
        return node;
    }

    private void join(ActorTestKit node) {
        Cluster cluster = Cluster.get(node.system());
        cluster.manager().tell(Join.create(leaver.system().address()));
        node.createTestProbe()
                .awaitAssert(
                        Duration.ofMinutes(1),
                        () -> assertThat(cluster.selfMember().status()).isEqualTo(MemberStatus.up()));
    }

    private static String state(String policy) {
        return new KeptState(new Term(1, 7), policy, new byte[] {1, 2}).text();
    }

    private void save(Kind kind, String name, String text) {
        ControllerData data = ControllerData.get(leaver.system());
        var saved = leaver.<Replicator.UpdateResponse<LWWMap<String, String>>>createTestProbe();
        data.replicator()
                .tell(new Replicator.Update<>(
                        LWWMapKey.create(kind.key(name)),
                        LWWMap.empty(),
                        Replicator.writeLocal(),
                        saved.getRef(),
                        map -> map.put(data.self(), name, text)));
        saved.receiveMessage(Duration.ofMinutes(1));
    }

    /** The successor's own copy of the map for this name. */
    private Map<String, String> inherited(Kind kind, String name) {
        var answers = successor.<Replicator.GetResponse<LWWMap<String, String>>>createTestProbe();
        ControllerData.get(successor.system())
                .replicator()
                .tell(new Replicator.Get<>(LWWMapKey.create(kind.key(name)), Replicator.readLocal(), answers.getRef()));
        return answers.receiveMessage(Duration.ofMinutes(1))
                        instanceof Replicator.GetSuccess<LWWMap<String, String>> success
                ? success.dataValue().getEntries()
                : Map.of();
    }
}

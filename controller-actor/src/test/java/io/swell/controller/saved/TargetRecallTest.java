package io.swell.controller.saved;

import static io.swell.controller.ControllerFixture.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.SelfUniqueAddress;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter;
import io.swell.controller.ControllerFixture;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.StatusPage;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TargetRecallTest {

    private final ControllerFixture cluster = new ControllerFixture();
    private final TestProbe<Object> recalled = cluster.kit.createTestProbe(Object.class);
    private final TestProbe<Replicator.Command> replicator = cluster.kit.createTestProbe(Replicator.Command.class);

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** The targets that a controller of this term would start with. */
    static Map<DeploymentId, Integer> recalled(ControllerFixture cluster, Term term) {
        SavedTexts saved = recalled(cluster.kit, term);
        return saved.read(Kind.TARGET).keySet().stream()
                .map(DeploymentId::new)
                .collect(Collectors.toMap(
                        id -> id, id -> saved.target(id).orElseThrow().target()));
    }

    /** The state of echo's policy that a controller in this process would start with; empty if there is none. */
    static byte[] recalledState(ActorTestKit process) {
        return recalled(process, new Term(9, 9))
                .policyState(deployments(process).get(0))
                .orElse(new byte[0]);
    }

    private static SavedTexts recalled(ActorTestKit process, Term term) {
        TestProbe<SavedTexts> probe = process.createTestProbe();
        SavedTexts saved = new SavedTexts(process.system(), term);
        process.spawn(Behaviors.<ControllerCommand>setup(context -> {
            Recall recall = new Recall(context, saved, false);
            return recall.shards(
                    Kind.TARGET,
                    () -> recall.policies(deployments(process), () -> {
                        probe.getRef().tell(saved);
                        return Behaviors.stopped();
                    }));
        }));
        return probe.receiveMessage(Duration.ofSeconds(20));
    }

    private static List<DeploymentConfig> deployments(ActorTestKit process) {
        return SwellSettings.fromConfig(process.system().settings().config()).deployments();
    }

    @Test
    void mapsHaveTheKeysOfTheFirstVersion() {
        assertThat(Stream.of(Kind.values()).map(kind -> kind.key("a")))
                .containsExactly(
                        "swell-controller-term", "swell-targets-97-of-256", "swell-applied-33-of-64", "swell-policy-a");
    }

    @Test
    void recallsNothingWithoutSavedTargets() {
        assertThat(recalled(cluster, new Term(2, 1))).isEmpty();
    }

    @Test
    void theFirstTermRecallsNothing() {
        SavedTexts memory = new SavedTexts(cluster.kit.system(), new Term(1, 1));
        memory.noteTarget(ECHO, 3, null);
        memory.writeTargets();

        assertThat(recalled(cluster, new Term(1, 1))).isEmpty();
        assertThat(recalled(cluster, new Term(2, 1))).isEqualTo(Map.of(ECHO, 3));
    }

    @Test
    void asksAMajorityForEveryShardAndWaitsForAll() {
        spawnWithProbe();
        for (int i = 0; i < Kind.TARGET.keys().size(); i++) {
            Get get = expectGet();
            assertThat(get.consistency()).isInstanceOf(Replicator.ReadMajority.class);
            recalled.expectNoMessage(Duration.ZERO);
            get.answer(new Replicator.NotFound<>(get.key()));
        }

        recalled.expectMessage(Map.of());
    }

    @Test
    void usesTheLocalCopyIfNoMajorityAnswers() {
        SelfUniqueAddress self = ControllerData.get(cluster.kit.system()).self();
        GrantedTarget granted = new GrantedTarget(new Term(1, 1), 3, null);
        spawnWithProbe();
        for (int i = 1; i < Kind.TARGET.keys().size(); i++) {
            Get get = expectGet();
            get.answer(new Replicator.NotFound<>(get.key()));
        }
        Get last = expectGet();
        last.answer(new Replicator.GetFailure<>(last.key()));
        Get local = expectGet();

        assertThat(local.key()).isEqualTo(last.key());
        assertThat(local.consistency()).isEqualTo(Replicator.readLocal());
        recalled.expectNoMessage(Duration.ofMillis(20));
        LoggingTestKit.warn("Could not read targets from a majority").expect(cluster.kit.system(), () -> {
            local.answer(new Replicator.GetSuccess<>(
                    local.key(), LWWMap.<String, String>create().put(self, ECHO.name(), granted.text())));
            return null;
        });
        recalled.expectMessage(Map.of(ECHO.name(), granted.text()));
    }

    @Test
    void asksAgainWhenTheNodeThatItWaitsForMayBeGone() {
        var recall = spawnWithProbe();
        List<Get> unanswered =
                Kind.TARGET.keys().stream().map(key -> expectGet()).toList();

        recall.tell(MajorityChanged.INSTANCE);

        for (Get first : unanswered) {
            Get again = expectGet();
            assertThat(again.consistency()).isEqualTo(first.consistency());
            again.answer(new Replicator.NotFound<>(again.key()));
        }
        recalled.expectMessage(Map.of());
    }

    @Test
    void dropsMessagesThatArriveDuringTheRecall() {
        TestProbe<StatusPage> asker = cluster.kit.createTestProbe(StatusPage.class);
        var recall = spawnWithProbe();
        recall.tell(new ControllerCommand.GetStatus(asker.getRef(), StatusPage.Cursor.START, 20));
        for (int i = 0; i < Kind.TARGET.keys().size(); i++) {
            Get get = expectGet();
            get.answer(new Replicator.NotFound<>(get.key()));
        }

        recalled.expectMessage(Map.of());
        asker.expectNoMessage(Duration.ofMillis(50));
    }

    private akka.actor.typed.ActorRef<ControllerCommand> spawnWithProbe() {
        SavedTexts saved = new SavedTexts(cluster.kit.system(), new Term(2, 1));
        return cluster.kit.spawn(Behaviors.<ControllerCommand>setup(context -> new Recall(
                        new ReplicatorMessageAdapter<>(context, replicator.getRef(), Duration.ofSeconds(10)),
                        ControllerData.get(context.getSystem()).quorum(),
                        saved,
                        false,
                        context.getLog())
                .shards(Kind.TARGET, () -> {
                    recalled.getRef().tell(saved.read(Kind.TARGET));
                    return Behaviors.empty();
                })));
    }

    /** A read request that the replicator received. */
    private record Get(Replicator.Get<LWWMap<String, String>> message) {

        akka.cluster.ddata.Key<LWWMap<String, String>> key() {
            return message.key();
        }

        Replicator.ReadConsistency consistency() {
            return message.consistency();
        }

        void answer(Replicator.GetResponse<LWWMap<String, String>> response) {
            message.replyTo().tell(response);
        }
    }

    @SuppressWarnings("unchecked") // only shards are read
    private Get expectGet() {
        return new Get((Replicator.Get<LWWMap<String, String>>) replicator.expectMessageClass(Replicator.Get.class));
    }
}

package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import io.swell.node.membership.Downing.Cause;
import io.swell.node.membership.Downing.Node;
import io.swell.node.membership.Downing.Report;
import io.swell.node.membership.Downing.Verdict;
import io.swell.node.membership.Downing.View;
import io.swell.node.membership.Downing.Voters;
import io.swell.node.membership.Founding.Contact;
import io.swell.shared.config.ClusterSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Nodes named c… are controller nodes, m… run replicas, and web only calls. */
class DowningTest {

    private static final String[] USUAL = {"c1", "c2", "c3", "m1", "m2", "web"};

    @Test
    void downsADeadNodeAfterSevenSeconds() {
        Scene scene = new Scene("c1", USUAL).dead("m1");

        assertThat(scene.after(7)).isEmpty();
        assertThat(scene.after(1)).containsExactly(entry("m1", Cause.DEAD));
    }

    @Test
    void waitsNinetySecondsForASilentNodeAndTwentyForAControllerNodeWithoutReplicas() {
        Scene scene = new Scene("c1", USUAL).silent("m1", "c3");

        assertThat(scene.after(20)).isEmpty();
        assertThat(scene.after(70)).containsExactly(entry("c3", Cause.SILENT));
        assertThat(scene.after(1)).containsEntry("m1", Cause.SILENT);
    }

    @Test
    void theSilenceIsCountedAnewOnceWhenACutNetworkHeals() {
        Scene scene = new Scene("c1", USUAL).silent("m1");
        scene.after(60);
        scene.whenSilent = Contact.SILENT;
        assertThat(scene.after(60)).isEmpty();

        scene.whenSilent = Contact.UNREACHABLE;
        scene.after(5);
        scene.whenSilent = Contact.SILENT;
        assertThat(scene.after(30)).containsOnlyKeys("m1");
    }

    @Test
    void aSideWithoutMostControllerNodesDownsNoNodeAndSaysSo() {
        Scene scene = new Scene("c1", USUAL).dead("c2", "c3", "m1");

        assertThat(scene.after(1_000)).isEmpty();
        assertThat(scene.last.lacksMajority()).isTrue();
    }

    @Test
    void aControllerNodeThatWaitsToJoinGivesTheSurvivorsAMajority() {
        Scene scene = new Scene("c3", USUAL).dead("c1", "c2");
        scene.after(60);
        scene.restarted("c1", false);

        assertThat(scene.after(3)).containsExactly(entry("c1", Cause.REPLACED));
        assertThat(scene.after(7)).containsEntry("c2", Cause.DEAD);
    }

    @Test
    void aControllerNodeThatHasJoinedAnotherClusterGivesNoMajority() {
        Scene scene = new Scene("c3", USUAL).dead("c1", "c2").restarted("c1", true);

        assertThat(scene.after(200)).containsExactly(entry("c1", Cause.REPLACED));
    }

    @Test
    void anotherNodeDecidesIfNoControllerNodeIsLeft() {
        Scene scene = new Scene("m1", "c1", "m1", "m2", "web").dead("c1", "m2").restarted("c1", false);

        assertThat(scene.after(10)).containsOnlyKeys("c1", "m2");
    }

    @Test
    void ofTwoControllerNodesTheOneWithMoreMembersHasTheMajority() {
        assertThat(new Scene("c2", "c1", "c2", "m1").dead("c1").after(10)).containsOnlyKeys("c1");
        assertThat(new Scene("c1", "c1", "c2", "m1").dead("c2", "m1").after(200))
                .isEmpty();
        assertThat(new Scene("c1", "c1", "c2").dead("c2").after(10)).containsOnlyKeys("c2");
        assertThat(new Scene("c2", "c1", "c2").dead("c1").after(200)).isEmpty();
    }

    @Test
    void aBrokenLinkCostsOneEndAndOnlyAfterNinetySeconds() {
        Scene scene = new Scene("c1", USUAL).broken("m1", "m2");

        assertThat(scene.after(90)).isEmpty();
        assertThat(scene.after(1)).containsExactly(entry("m2", Cause.BROKEN_LINK));
    }

    @Test
    void aCallerThatMissesTheControllerNodesIsDownedInsteadOfThem() {
        Scene scene =
                new Scene("m1", USUAL).broken("web", "c1").broken("web", "c2").broken("web", "c3");

        assertThat(scene.after(100)).containsExactly(entry("web", Cause.BROKEN_LINK));
    }

    @Test
    void theEndsOfABrokenLinkLeaveTheDecisionToAnotherNode() {
        assertThat(new Scene("c1", USUAL).broken("c1", "c2").after(200)).isEmpty();
        assertThat(new Scene("c3", USUAL).broken("c1", "c2").after(200)).containsOnlyKeys("c2");
    }

    @Test
    void newControllerPodsTakeOverOnlyIfThePlatformNoLongerHasTheOldOnes() {
        Scene scene = new Scene("c4", "c1", "c2", "c3", "c4", "m1", "m2").silent("c1", "c2", "c3");
        scene.voters = new Voters<>(Set.of("c1", "c2", "c3"), false);
        scene.dead("m2");
        assertThat(scene.after(200)).isEmpty();

        List.of("c1", "c2", "c3").forEach(scene.downing::unlisted);

        assertThat(scene.after(2)).containsOnlyKeys("c1", "c2", "c3", "m2");
    }

    @Test
    void aNodeWithSingletonsDownsItselfWithoutAMajorityAndIsImpatientWithOne() {
        Scene cutOff = new Scene("web", USUAL).silent("c1", "c2");
        cutOff.downing.protectSingletons(7);
        assertThat(cutOff.after(7)).isEmpty();
        assertThat(cutOff.after(1)).containsExactly(entry("web", Cause.NO_MAJORITY));

        Scene majority = new Scene("web", USUAL).silent("m1");
        majority.downing.protectSingletons(7);
        assertThat(majority.after(8)).containsExactly(entry("m1", Cause.SILENT));
    }

    @Test
    void onlyOneNodeOfALargeClusterAsksAnything() {
        String[] members = IntStream.range(100, 300)
                .mapToObj(number -> (number < 103 ? "c" : "m") + number)
                .toArray(String[]::new);
        int questions = 0;
        for (String self : members) {
            Scene scene = new Scene(self, members).silent("m299");
            scene.after(1);
            questions += self.equals("m299") ? 0 : scene.last.toAsk().size();
        }

        assertThat(questions).isEqualTo(3);
    }

    @Test
    void withTheShippedTimesAControllersProofLapsesBeforeItsNodeIsDowned() {
        Config shipped = NodeMain.withDefaults(ConfigFactory.empty());
        ClusterSettings.Removal removal = ClusterSettings.fromConfig(shipped).removal();

        assertThat(shipped.getDuration("akka.cluster.failure-detector.acceptable-heartbeat-pause")
                        .plus(removal.dead())
                        .toMillis())
                .isGreaterThanOrEqualTo(Confirmations.HOLDS_MILLIS);
        assertThat(new Downing.Patience(
                        (int) removal.dead().toSeconds(), (int) removal.silent().toSeconds(), (int)
                                removal.silentController().toSeconds()))
                .isEqualTo(ModelNode.PATIENCE);
    }

    /** The cluster as one node sees it. Downed members stay in it unchanged. */
    private static final class Scene {
        final Downing<String> downing;
        Voters<String> voters;
        Contact whenSilent = Contact.UNREACHABLE;
        Verdict<String> last = new Verdict<>(Map.of(), Set.of(), Set.of(), false);

        private final String self;
        private final List<Node<String>> members = new ArrayList<>();
        private final Set<Report<String>> reports = new HashSet<>();
        private final Set<String> silent = new HashSet<>();
        private final Set<String> dead = new HashSet<>();
        private final Map<String, Boolean> successorsInCluster = new HashMap<>();

        Scene(String self, String... names) {
            this.self = self;
            this.downing = new Downing<>(self, ModelNode.PATIENCE);
            for (String name : names) {
                members.add(new Node<>(name, 1, name.startsWith("c"), name.startsWith("m"), Downing.Status.UP));
            }
            this.voters = new Voters<>(
                    members.stream()
                            .filter(Node::isController)
                            .map(Node::address)
                            .collect(Collectors.toSet()),
                    true);
        }

        Scene silent(String... names) {
            silent.addAll(List.of(names));
            silent.forEach(name -> reports.add(new Report<>(self, name)));
            return this;
        }

        Scene dead(String... names) {
            dead.addAll(List.of(names));
            return silent(names);
        }

        Scene restarted(String name, boolean isInCluster) {
            dead.remove(name);
            successorsInCluster.put(name, isInCluster);
            return this;
        }

        Scene broken(String one, String other) {
            reports.addAll(List.of(new Report<>(one, other), new Report<>(other, one)));
            return this;
        }

        /** All members that are downed within so many ticks. */
        Map<String, Cause> after(int ticks) {
            Map<String, Cause> downed = new HashMap<>();
            for (int tick = 0; tick < ticks; tick++) {
                last = downing.tick(new View<>(members, reports, voters));
                downed.putAll(last.toDown());
                last.toConnect()
                        .forEach(name -> downing.connected(name, dead.contains(name) ? Contact.REFUSED : whenSilent));
                last.toAsk().stream()
                        .filter(name -> !silent.contains(name))
                        .forEach(name -> downing.answered(name, 1, true));
                successorsInCluster.forEach((name, isInCluster) -> downing.answered(name, 2, isInCluster));
            }
            return downed;
        }
    }
}

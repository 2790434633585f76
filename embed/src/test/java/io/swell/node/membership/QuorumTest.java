package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QuorumTest {

    private static final List<String> SEEDS = List.of("a", "b", "c");

    @Test
    void aNodeWithoutOtherSeedNodesIsAMajorityAlone() {
        for (List<String> seeds : List.of(List.<String>of(), List.of("a"))) {
            assertThat(with(quorum("a", seeds), "a").hasMajority()).isTrue();
            assertThat(with(quorum("a", seeds, "a"), "a").hasMajority()).isTrue();
            assertThat(with(quorum("a", seeds, "its-former-address"), "a").hasMajority())
                    .isTrue();
        }
    }

    @Test
    void theFirstStartHasAMajorityFromTheSecondSeedNodeOn() {
        Quorum<String> quorum = with(quorum("a", SEEDS), "a");
        assertThat(quorum.hasMajority()).isFalse();
        assertThat(quorum.missing()).containsExactlyInAnyOrder("b", "c");

        assertThat(with(quorum, "a", "c").hasMajority()).isTrue();
    }

    @Test
    void anyTwoSeedNodesAreAMajorityAndNoneAloneWhateverTheyRemember() {
        for (String[] memory : new String[][] {{}, {"b"}, {"a", "b"}, {"b", "c"}, {"a", "b", "c"}}) {
            assertThat(with(quorum("b", SEEDS, memory), "b").hasMajority()).isFalse();
            assertThat(with(quorum("b", SEEDS, memory), "a", "b").hasMajority()).isTrue();
            assertThat(with(quorum("b", SEEDS, memory), "b", "c").hasMajority()).isTrue();
        }
    }

    @Test
    void aMinorityCannotMakeItselfTheMajorityByNewMembersOrRestarts() {
        Quorum<String> quorum = with(quorum("a", List.of("a"), "a", "b", "c"), "a", "x", "y", "z");
        assertThat(quorum.hasMajority()).isFalse();

        assertThat(with(new Quorum<>("a", List.of("a"), quorum.memory()), "a").hasMajority())
                .isFalse();
    }

    @Test
    void twoSeedNodesAreNoMajorityOfFiveControllerNodes() {
        Quorum<String> before = with(quorum("a", SEEDS), "a", "b", "c", "x", "y");

        assertThat(with(new Quorum<>("a", SEEDS, before.memory()), "a", "b").hasMajority())
                .isFalse();
        assertThat(with(before, "a", "x", "y").hasMajority()).isTrue();
    }

    @Test
    void otherControllerNodesMayCrashAndBeReplacedWithoutEnd() {
        Quorum<String> quorum = quorum("a", SEEDS);
        for (int replaced = 0; replaced < 20; replaced++) {
            assertThat(with(quorum, "a", "b", "c", "x" + replaced, "y" + replaced)
                            .hasMajority())
                    .isTrue();
        }
        assertThat(quorum.voters()).hasSize(5);
    }

    @Test
    void theOnlyControllerNodeMayHandOverToASuccessorButNotCrash() {
        Quorum<String> successor = with(quorum("new", List.of("old")), "old", "new");
        assertThat(with(successor, "new").hasMajority()).isFalse();

        successor.leaves("old");
        assertThat(with(successor, "new").hasMajority()).isTrue();
    }

    @Test
    void oneOfTwoSeedNodesMayStartAloneAndHandOverToTheOther() {
        List<String> two = List.of("a", "b");
        Quorum<String> first = with(quorum("a", two), "a");
        assertThat(first.hasMajority()).isTrue();
        with(first, "a", "b");
        Quorum<String> second = with(quorum("b", two), "a", "b");

        second.leaves("a");

        assertThat(with(second, "b").hasMajority()).isTrue();
        assertThat(with(new Quorum<>("a", two, first.memory()), "a").hasMajority())
                .isFalse();
    }

    @Test
    void seedNodesCountThoughTheyLeftInOrder() {
        Quorum<String> quorum = with(quorum("a", SEEDS), "a", "b", "c");
        quorum.leaves("b");
        quorum.leaves("c");

        assertThat(with(quorum, "a").hasMajority()).isFalse();
    }

    @Test
    void seedNodesThatCannotRunTheControllerDoNotCount() {
        Quorum<String> quorum = quorum("a", SEEDS);
        quorum.observe(Set.of("a"), Set.of("b", "c"));

        assertThat(with(quorum, "a").hasMajority()).isTrue();
    }

    @Test
    void withoutSeedNodesTheVotersAreThePresentMembers() {
        Quorum<String> quorum = with(quorum("a", List.of()), "a", "b", "c");

        assertThat(with(quorum, "a", "x").voters()).containsExactlyInAnyOrder("a", "x");
    }

    @Test
    void lostNodesDoNotCountAlsoAfterARestartUntilTheyAreMembersAgain() {
        Quorum<String> quorum = with(quorum("a", SEEDS, "a", "b", "c"), "a");
        quorum.declareLost(List.of("b", "c"));
        Quorum<String> restarted = with(new Quorum<>("a", SEEDS, quorum.memory()), "a");
        assertThat(restarted.hasMajority()).isTrue();

        with(restarted, "a", "b", "c").declareLost(List.of("b", "c"));
        assertThat(with(restarted, "a").hasMajority()).isFalse();
    }

    @Test
    void aNodeRemembersItsRemovalUntilItIsAMemberAgain() {
        Quorum<String> quorum = with(quorum("a", SEEDS), "a");
        quorum.removed();
        assertThat(quorum.memory()).isEqualTo(new LastCluster<>(Set.copyOf(SEEDS), Set.of(), true));

        assertThat(with(new Quorum<>("a", SEEDS, quorum.memory()), "a", "b")
                        .memory()
                        .wasRemoved())
                .isFalse();
    }

    @Test
    void theProofNeedsARecentAnswerOfAMajorityAndCountsFromTheQuestion() {
        Quorum<String> quorum = with(quorum("a", SEEDS), "a", "b", "c");
        Confirmations<String> confirmations = new Confirmations<>("a");
        assertThat(confirmations.toAsk(quorum.present(), 1_000)).containsExactlyInAnyOrder("b", "c");
        assertThat(confirmations.toAsk(quorum.present(), 2_000)).isEmpty();
        assertThat(confirmations.provedUntilMillis(quorum)).isEqualTo(Long.MIN_VALUE);

        confirmations.confirmed("b", 1_000);
        assertThat(confirmations.provedUntilMillis(quorum)).isEqualTo(10_000);
        assertThat(confirmations.provedUntilMillis(with(quorum, "a", "c"))).isEqualTo(Long.MIN_VALUE);
    }

    private static Quorum<String> quorum(String self, List<String> seeds, String... remembered) {
        return new Quorum<>(self, seeds, LastCluster.of(Set.of(remembered)));
    }

    private static Quorum<String> with(Quorum<String> quorum, String... controllers) {
        quorum.observe(Set.of(controllers), Set.of());
        return quorum;
    }
}

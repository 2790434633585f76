package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.membership.Founding.Contact;
import io.swell.node.membership.Founding.Patience;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FoundingTest {

    private static final long LONG = 1_000_000;
    private static final Patience PATIENCE = Patience.of(Duration.ofSeconds(5));
    private static final List<String> SEEDS = List.of("a", "b", "c");

    /** Each pattern assigns every seed node to a part of the network; 0 means that the node does not run. */
    @Test
    void atMostOneFormerMemberFormsAClusterHoweverTheNetworkIsSplit() {
        for (int nodes = 1; nodes <= 5; nodes++) {
            int patterns = (int) Math.pow(3, nodes);
            for (int pattern = 0; pattern < patterns; pattern++) {
                int[] parts = parts(pattern, nodes);
                List<Integer> founders = founders(parts, true);
                assertThat(founders).as("nodes in parts %s", parts).hasSizeLessThanOrEqualTo(1);

                boolean hasMajority = 2 * Math.max(count(parts, 1), count(parts, 2)) > nodes;
                if (hasMajority) {
                    assertThat(founders)
                            .as("nodes that form a cluster in parts %s", parts)
                            .isNotEmpty();
                }
            }
        }
    }

    @Test
    void theFirstNodeNeedsNoOthersForTheFirstStart() {
        assertThat(founders(new int[] {1, 0, 0}, false)).containsExactly(0);
        assertThat(founders(new int[] {1, 2, 0}, false)).containsExactly(0);
        assertThat(founders(new int[] {0, 1, 0}, false)).isEmpty();
        assertThat(founders(new int[] {0, 1, 1}, false)).containsExactly(1);
    }

    @Test
    void evenTheOnlySeedNodeListensForSurvivorsFirst() {
        Founding<String> sole = new Founding<>(List.of("a"), "a", LastCluster.of(Set.of()), PATIENCE);

        assertThat(sole.isDue(Map.of(), 0)).isFalse();
        assertThat(isDue(sole, Map.of("survivor", Contact.IN_CLUSTER))).isFalse();
        assertThat(isDue(sole, Map.of())).isTrue();
    }

    @Test
    void anotherSeedNodeFormsAClusterOnlyAfterTheFirstHasBeenAwayLongEnough() {
        Founding<String> second = founding("b");
        Map<String, Contact> withoutFirst = Map.of("a", Contact.REFUSED, "c", Contact.OUTSIDE);

        assertThat(second.isDue(withoutFirst, 0)).isFalse();
        assertThat(second.isDue(withoutFirst, 9_000)).isFalse();
        assertThat(second.isDue(Map.of("a", Contact.OUTSIDE, "c", Contact.OUTSIDE), 9_500))
                .isFalse();
        assertThat(second.isDue(withoutFirst, 12_000)).isFalse();
        assertThat(second.isDue(withoutFirst, 22_000)).isTrue();
    }

    @Test
    void aNodeThatAcceptsConnectionsButDoesNotAnswerMayBeInACluster() {
        Founding<String> first = founding("a");

        assertThat(isDue(first, Map.of("b", Contact.SILENT, "c", Contact.SILENT)))
                .isFalse();
        assertThat(isDue(first, Map.of("b", Contact.IN_CLUSTER, "c", Contact.REFUSED)))
                .isFalse();
        Map<String, Contact> oneHangs = Map.of("b", Contact.SILENT, "c", Contact.REFUSED);
        assertThat(first.isDue(oneHangs, 0)).isFalse();
        assertThat(first.isDue(oneHangs, 29_000)).isFalse();
        assertThat(first.isDue(oneHangs, 30_000)).isTrue();
    }

    @Test
    void namesTheFormerMembersThatMayStillRunTheCluster() {
        Founding<String> founding = new Founding<>(SEEDS, "a", LastCluster.of(Set.of("a", "b", "d")), PATIENCE);
        Map<String, Contact> contacts = Map.of("b", Contact.SILENT, "c", Contact.OUTSIDE, "d", Contact.UNREACHABLE);

        assertThat(founding.possibleCluster(contacts)).containsExactlyInAnyOrder("b", "d");
        assertThat(isDue(founding, contacts)).isFalse();
        assertThat(isDue(founding, Map.of("b", Contact.REFUSED, "c", Contact.OUTSIDE, "d", Contact.UNREACHABLE)))
                .isTrue();
    }

    @Test
    void refusedConnectionsProveNothingToANodeWhoseClusterWentOnWithoutIt() {
        Map<String, Contact> rejected = Map.of("b", Contact.REFUSED, "c", Contact.REFUSED);
        LastCluster<String> removed = new LastCluster<>(Set.copyOf(SEEDS), Set.of(), true);

        assertThat(isDue(new Founding<>(SEEDS, "a", removed, PATIENCE), rejected))
                .isFalse();
        assertThat(isDue(
                        new Founding<>(SEEDS, "a", removed, PATIENCE),
                        Map.of("b", Contact.OUTSIDE, "c", Contact.REFUSED)))
                .isTrue();
        assertThat(isDue(new Founding<>(SEEDS, "a", LastCluster.of(Set.copyOf(SEEDS)), PATIENCE), rejected))
                .as("after a stop of all nodes")
                .isTrue();
    }

    @Test
    void theLastSeedNodeFormsAClusterOnceTheOthersAreDeclaredLost() {
        Map<String, Contact> gone = Map.of("a", Contact.UNREACHABLE, "b", Contact.UNREACHABLE);
        Set<String> voters = Set.copyOf(SEEDS);

        assertThat(isDue(new Founding<>(SEEDS, "c", new LastCluster<>(voters, Set.of("a"), true), PATIENCE), gone))
                .isFalse();
        assertThat(isDue(new Founding<>(SEEDS, "c", new LastCluster<>(voters, Set.of("a", "b"), true), PATIENCE), gone))
                .isTrue();
    }

    @Test
    void aNodeThatIsNoSeedNodeNeverFormsACluster() {
        assertThat(isDue(founding("d"), Map.of("a", Contact.REFUSED, "b", Contact.OUTSIDE, "c", Contact.OUTSIDE)))
                .isFalse();
    }

    private static Founding<String> founding(String self) {
        return new Founding<>(SEEDS, self, LastCluster.of(Set.of()), PATIENCE);
    }

    private static <N> boolean isDue(Founding<N> founding, Map<N, Contact> others) {
        return founding.isDue(others, 0) || founding.isDue(others, LONG);
    }

    private static List<Integer> founders(int[] parts, boolean haveBeenMembers) {
        List<Integer> seeds = IntStream.range(0, parts.length).boxed().toList();
        Set<Integer> former = haveBeenMembers ? Set.copyOf(seeds) : Set.of();
        return seeds.stream()
                .filter(seed -> parts[seed] > 0)
                .filter(seed ->
                        isDue(new Founding<>(seeds, seed, LastCluster.of(former), PATIENCE), contacts(parts, seed)))
                .collect(Collectors.toList());
    }

    private static Map<Integer, Contact> contacts(int[] parts, int self) {
        Map<Integer, Contact> contacts = new HashMap<>();
        for (int other = 0; other < parts.length; other++) {
            if (other != self) {
                boolean isConnected = parts[other] == parts[self];
                Contact away = parts[other] == 0 ? Contact.REFUSED : Contact.UNREACHABLE;
                contacts.put(other, isConnected ? Contact.OUTSIDE : away);
            }
        }
        return contacts;
    }

    private static int[] parts(int pattern, int nodes) {
        int[] parts = new int[nodes];
        int rest = pattern;
        for (int i = 0; i < nodes; i++) {
            parts[i] = rest % 3;
            rest /= 3;
        }
        return parts;
    }

    private static long count(int[] parts, int part) {
        return IntStream.of(parts).filter(each -> each == part).count();
    }
}

package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.membership.Majority.Kind;
import io.swell.node.membership.Majority.Presence;
import io.swell.node.membership.Majority.Voter;
import io.swell.testsupport.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MajorityTest {

    @Test
    void twoSidesNeverBothHaveItWhateverEachKnowsOfTheDead() {
        Seeds.check(5_000, random -> {
            List<Voter> voters = new ArrayList<>();
            Map<String, Presence> one = new HashMap<>();
            Map<String, Presence> other = new HashMap<>();
            for (int number = random.nextInt(2, 9); number > 0; number--) {
                String name = "node" + number;
                int side = number <= 2 ? number : random.nextInt(3); // 0 for the dead
                voters.add(new Voter(name, List.of(Kind.values()).get(random.nextInt(3)), random.nextInt(8) > 0));
                one.put(
                        name,
                        side == 1 ? Presence.HERE : side == 0 && random.nextBoolean() ? Presence.ENDED : Presence.AWAY);
                other.put(
                        name,
                        side == 2 ? Presence.HERE : side == 0 && random.nextBoolean() ? Presence.ENDED : Presence.AWAY);
            }

            assertThat(Majority.isHere(voters, one::get) && Majority.isHere(voters, other::get))
                    .isFalse();
        });
    }

    @Test
    void allCallersTogetherHaveOneVote() {
        assertThat(wins("cr", "wwwww")).isTrue();
        assertThat(wins("cww", "rrw")).isTrue();
        assertThat(wins("c", "rw")).isFalse();
    }

    @Test
    void controllerNodesOnlyBreakTies() {
        assertThat(wins("c", "r")).isTrue();
        assertThat(wins("r", "c")).isFalse();
        assertThat(wins("ccc", "rrrr")).isFalse();
    }

    /** Each letter is a controller node, a node with replicas, or a caller. */
    private static boolean wins(String here, String away) {
        List<Voter> voters = IntStream.range(0, here.length() + away.length())
                .mapToObj(at -> new Voter(
                        Integer.toString(at),
                        List.of(Kind.values()).get("crw".indexOf((here + away).charAt(at))),
                        true))
                .toList();
        return Majority.isHere(voters, at -> Integer.parseInt(at) < here.length() ? Presence.HERE : Presence.AWAY);
    }
}

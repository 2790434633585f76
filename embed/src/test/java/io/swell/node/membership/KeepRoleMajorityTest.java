package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import akka.util.Version;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.CollectionConverters;

/** Members are numbered by address, the lowest first. Each bit of a pattern stands for one of them. */
class KeepRoleMajorityTest {

    private static final int MEMBERS = 6;
    private static final int ALL = (1 << MEMBERS) - 1;

    @Test
    void exactlyOneSideOfEachPartitionLivesAndNeverTheOneWithFewerControllers() {
        for (int controllers = 0; controllers <= ALL; controllers++) {
            for (int side = 1; side < ALL; side++) {
                int other = ALL & ~side;
                boolean lives = lives(side, controllers, number -> MemberStatus.up());
                assertThat(lives(other, controllers, number -> MemberStatus.up()))
                        .as("%s against %s with controllers %s", bits(side), bits(other), bits(controllers))
                        .isNotEqualTo(lives);
                int here = Integer.bitCount(side & controllers);
                int there = Integer.bitCount(other & controllers);
                if (here != there) {
                    assertThat(lives).isEqualTo(here > there);
                }
            }
        }
    }

    @Test
    void ofTwoControllersTheOneWithTheCallersLives() {
        assertThat(lives(0b111110, 0b000011, number -> MemberStatus.up())).isTrue();
        assertThat(lives(0b000010, 0b000011, number -> MemberStatus.up())).isFalse();
        assertThat(lives(0b000001, 0b000011, number -> MemberStatus.up())).isFalse();
    }

    /** A member that joins or leaves during the cut has another status on its own side. */
    @Test
    void neverDoBothSidesLiveIfOneHasSeenAChangeThatTheOtherHasNot() {
        for (int controllers = 0; controllers <= ALL; controllers++) {
            for (int side = 1; side < ALL; side++) {
                for (int changing = 0; changing < MEMBERS; changing++) {
                    boolean isHere = (side >> changing & 1) == 1;
                    int known = isHere ? side : ALL & ~side;
                    int unknown = ALL & ~known;
                    assertNotBoth(known, unknown, controllers, changing, MemberStatus.joining(), MemberStatus.up());
                    assertNotBoth(
                            known, unknown, controllers, changing, MemberStatus.leaving(), MemberStatus.exiting());
                    assertNotBoth(
                            unknown, known, controllers, changing, MemberStatus.leaving(), MemberStatus.exiting());
                }
            }
        }
    }

    /** A side that notices the loss of the others one by one has downed some of them before it misses the rest. */
    @Test
    void aSideDecidesTheSameAfterItHasDownedAPartOfTheOtherSide() {
        for (int controllers = 0; controllers <= ALL; controllers++) {
            for (int side = 1; side < ALL; side++) {
                int other = ALL & ~side;
                boolean atOnce = lives(side, controllers, number -> MemberStatus.up());
                for (int part = (other - 1) & other; part > 0; part = (part - 1) & other) {
                    int downed = part;
                    assertThat(lives(side, controllers, number -> status(downed, number)))
                            .as("%s after downing %s, with controllers %s", bits(side), bits(downed), bits(controllers))
                            .isEqualTo(atOnce);
                }
            }
        }
    }

    /** As when an operator has downed them, or they have started again at the same addresses. */
    @Test
    void aSideLivesIfAllOthersAreDowned() {
        for (int side = 1; side < ALL; side++) {
            int downed = ALL & ~side;
            assertThat(lives(side, ALL, number -> status(downed, number))).isTrue();
        }
    }

    private static MemberStatus status(int downed, int number) {
        return (downed >> number & 1) == 1 ? MemberStatus.down() : MemberStatus.up();
    }

    private static void assertNotBoth(
            int informed, int other, int controllers, int changing, MemberStatus before, MemberStatus after) {
        boolean both = lives(informed, controllers, number -> number == changing ? after : MemberStatus.up())
                && lives(other, controllers, number -> number == changing ? before : MemberStatus.up());
        assertThat(both)
                .as(
                        "both %s and %s with controllers %s, where %s changes from %s to %s",
                        bits(informed), bits(other), bits(controllers), changing, before, after)
                .isFalse();
    }

    private static boolean lives(int side, int controllers, IntFunction<MemberStatus> status) {
        IntPredicate isHere = number -> (side >> number & 1) == 1;
        int self = Integer.numberOfTrailingZeros(side);
        DowningStrategy strategy = new KeepRoleMajority("default", address(self), "controller");
        for (int number = 0; number < MEMBERS; number++) {
            String role = (controllers >> number & 1) == 1 ? "controller" : "handle";
            Member member = new Member(
                    address(number),
                    number,
                    status.apply(number),
                    scala.collection.immutable.Set$.MODULE$.from(
                            CollectionConverters.asScala(List.of("dc-default", role))),
                    Version.Zero());
            if (isHere.test(number)) {
                strategy.add(member);
            } else {
                strategy.addUnreachable(member);
            }
        }
        return strategy.decide() == DowningStrategy.DownUnreachable$.MODULE$;
    }

    private static UniqueAddress address(int number) {
        return new UniqueAddress(Address.apply("akka", "test", "127.0.0.1", 1_000 + number), (long) number);
    }

    private static String bits(int pattern) {
        return Integer.toBinaryString(pattern);
    }
}

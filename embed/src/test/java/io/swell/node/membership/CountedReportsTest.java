package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.Reachability;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import akka.cluster.sbr.KeepMajority;
import akka.util.Version;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** With Akka's strategy keep-majority. Members are numbered by address, the lowest first. The controller may run on 0 to 4. */
class CountedReportsTest {

    private static final String DATA_CENTER = "default";
    private static final int CONTROLLERS = 5;

    private enum Count {
        ALL,
        OWN_SIDE
    }

    /**
     * Which members report which others as unreachable.
     *
     * @param bits one row for each observer, the first in the lowest bits
     */
    private record Reports(int members, long bits) {

        boolean has(int observer, int subject) {
            return (bits >> (observer * members + subject) & 1) == 1;
        }

        Reports with(int observer, int subject) {
            return withRow(observer, 1L << subject);
        }

        Reports withRow(int observer, long subjects) {
            return new Reports(members, bits | subjects << (observer * members));
        }
    }

    @Test
    void keepsTheHealthyMajorityWhateverLostMembersHadReported() {
        int members = 5;
        for (int lostBits = 1; lostBits < 1 << members; lostBits++) {
            Set<Integer> lost = numbers(lostBits, members);
            if (lost.size() > 2) {
                continue;
            }
            Set<Integer> healthy = numbers(~lostBits, members);
            Reports clean = reportsOfAll(healthy, lost, members);
            long patterns = 1L << (members * lost.size());
            for (long pattern = 0; pattern < patterns; pattern++) {
                Reports reports = clean;
                long rows = pattern;
                for (int observer : lost) {
                    long others = ~(1L << observer);
                    reports = reports.withRow(observer, rows & 0b11111 & others);
                    rows >>= members;
                }
                for (int self : healthy) {
                    assertThat(downed(Count.OWN_SIDE, self, healthy, reports))
                            .as("downed by %s of reports %s", self, reports)
                            .isEqualTo(lost);
                }
            }
        }
    }

    @Test
    void downsTheMinorityOfASplitWhateverTheMajorityHadReported() {
        int members = 5;
        Set<Integer> minority = Set.of(0, 3);
        Reports clean = reportsOfAll(minority, Set.of(1, 2, 4), members);
        for (int accused : numbers(-1, members)) {
            for (int observer : Set.of(1, 2, 4)) {
                assertThat(downed(Count.OWN_SIDE, 0, minority, clean.with(observer, accused)))
                        .isEqualTo(minority);
            }
        }
    }

    @Test
    void decidesLikeAkkasKeepMajorityIfNoMemberIsCutOff() {
        int members = 4;
        Set<Integer> all = numbers(-1, members);
        long patterns = 1L << (members * members);
        for (long pattern = 0; pattern < patterns; pattern++) {
            Reports reports = new Reports(members, pattern);
            boolean nobodyReportsItself = all.stream().noneMatch(one -> reports.has(one, one));
            boolean eachIsSeenByTheNext = all.stream().noneMatch(one -> reports.has((one + 1) % members, one));
            if (nobodyReportsItself && eachIsSeenByTheNext) {
                assertThat(downed(Count.OWN_SIDE, 0, all, reports))
                        .as("of reports %s", reports)
                        .isEqualTo(downed(Count.ALL, 0, all, reports));
            }
        }
    }

    @Test
    void aConnectionThatIsBrokenToACallerCostsOnlyTheCaller() {
        int members = 8;
        Set<Integer> all = numbers(-1, members);
        Reports none = new Reports(members, 0);
        List<Reports> broken = List.of(
                none.with(2, 6).with(6, 2),
                none.with(2, 6),
                none.with(6, 2),
                none.withRow(6, 0b10111111)); // a caller that receives no heartbeats, while all receive its own
        for (Reports reports : broken) {
            for (int self : all) {
                assertThat(downed(Count.OWN_SIDE, self, all, reports))
                        .as("downed by %s of reports %s", self, reports)
                        .containsExactly(6);
            }
        }
    }

    @Test
    void aBusyCallerThatHasNotNoticedALostControllerDoesNotEndTheCluster() {
        Set<Integer> others = Set.of(1, 2, 3, 4);
        Reports reports = reportsOfAll(others, Set.of(0), 7).with(0, 6);

        assertThat(downed(Count.OWN_SIDE, 1, others, reports)).containsExactly(0);
    }

    /** Late heartbeats of the downed controller have made the other one withdraw its report. */
    @Test
    void callersThatStillReportADownedControllerAreNotGivenUpForIt() {
        DowningStrategy known = akkas(1);
        List.of(1, 5, 6).forEach(one -> known.add(member(one)));
        known.addUnreachable(member(0).copy(MemberStatus.down()));
        known.setReachability(
                Reachability.empty().unreachable(address(5), address(0)).unreachable(address(6), address(0)));
        CountedReports counted = new CountedReports(address(1), 4, member -> member.hasRole("controller") ? 1 : 0);

        DowningStrategy informed = counted.fill(akkas(1), known);

        assertThat(CollectionConverters.asJava(informed.unreachable())).containsExactly(address(0));
        assertThat(decide(informed)).isEmpty();
    }

    /** If this test fails, {@link CountedReports} is no longer needed. */
    @Test
    void akkasKeepMajorityDownsAllMembersAfterTwoCrashes() {
        Set<Integer> healthy = Set.of(1, 2, 4);
        Reports reports = reportsOfAll(healthy, Set.of(0, 3), 5).with(0, 3);

        assertThat(downed(Count.OWN_SIDE, 1, healthy, reports)).containsExactlyInAnyOrder(0, 3);
        assertThat(downed(Count.ALL, 1, healthy, reports)).containsExactlyInAnyOrder(0, 1, 2, 3, 4);
    }

    private static Reports reportsOfAll(Set<Integer> observers, Set<Integer> subjects, int members) {
        Reports reports = new Reports(members, 0);
        for (int observer : observers) {
            for (int subject : subjects) {
                reports = reports.with(observer, subject);
            }
        }
        return reports;
    }

    private static Set<Integer> numbers(int bits, int members) {
        return IntStream.range(0, members)
                .filter(one -> (bits >> one & 1) == 1)
                .boxed()
                .collect(Collectors.toSet());
    }

    private static DowningStrategy akkas(int self) {
        return new KeepMajority(DATA_CENTER, Option.empty(), address(self));
    }

    /** The members that Akka's strategy downs when it is told what the split brain resolver hears. */
    private static Set<Integer> downed(Count count, int self, Set<Integer> seenBy, Reports reports) {
        DowningStrategy strategy = akkas(self);
        Reachability reachability = Reachability.empty();
        Set<Integer> reported = new HashSet<>();
        for (int observer = 0; observer < reports.members(); observer++) {
            for (int subject = 0; subject < reports.members(); subject++) {
                if (reports.has(observer, subject)) {
                    reachability = reachability.unreachable(address(observer), address(subject));
                    reported.add(subject);
                }
            }
        }
        for (int one = 0; one < reports.members(); one++) {
            if (one != self && reported.contains(one)) {
                strategy.addUnreachable(member(one));
            } else {
                strategy.add(member(one));
            }
        }
        strategy.setReachability(reachability);
        strategy.setSeenBy(
                immutable(seenBy.stream().map(one -> address(one).address()).toList()));
        CountedReports counted =
                new CountedReports(address(self), reports.members(), member -> member.hasRole("controller") ? 1 : 0);
        return decide(count == Count.ALL ? strategy : counted.fill(akkas(self), strategy));
    }

    /** Like the split brain resolver, downs all members if the same decision comes twice. */
    private static Set<Integer> decide(DowningStrategy strategy) {
        scala.collection.immutable.Set<UniqueAddress> down;
        try {
            down = strategy.nodesToDown(strategy.decide());
        } catch (IllegalStateException doubleDecision) {
            down = strategy.nodesToDown(DowningStrategy.DownAll$.MODULE$);
        }
        return CollectionConverters.asJava(down).stream()
                .map(each -> (int) each.longUid())
                .collect(Collectors.toSet());
    }

    private static UniqueAddress address(int number) {
        return new UniqueAddress(Address.apply("akka", "test", "127.0.0.1", 1_000 + number), (long) number);
    }

    private static Member member(int number) {
        return new Member(
                address(number),
                number,
                MemberStatus.up(),
                immutable(List.of("dc-" + DATA_CENTER, number < CONTROLLERS ? "controller" : "handle")),
                Version.Zero());
    }

    private static <T> scala.collection.immutable.Set<T> immutable(List<T> values) {
        return scala.collection.immutable.Set$.MODULE$.from(CollectionConverters.asScala(values));
    }
}

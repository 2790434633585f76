package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import akka.cluster.sbr.KeepMajority;
import akka.cluster.sbr.KeepOldest;
import akka.cluster.sbr.SplitBrainResolverProvider;
import akka.cluster.sbr.StaticQuorum;
import akka.util.Version;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

@SuppressWarnings("ReferenceEquality") // identity is meant
class IndispensableNodesTest {

    private static final Config OWN = config(SwellDowningProvider.class, "");
    private static final Option<String> ROLE = Option.apply("controller");

    @Test
    void swellsResolverNeedsNoNodeUnlessAStrategyOfAkkaIsChosen() {
        List<Member> two = members(2, 0b11);

        assertThat(IndispensableNodes.among(two, OWN)).isEmpty();
        assertThat(IndispensableNodes.among(two, config(SwellDowningProvider.class, "keep-majority.role = controller")))
                .containsExactly(two.get(0));
    }

    @Test
    void agreesWithTheDecisionsOfAkkasStrategies() {
        assertAgrees(standard(""), self -> new KeepMajority("default", Option.empty(), self));
        assertAgrees(standard("keep-majority.role = controller"), self -> new KeepMajority("default", ROLE, self));
        assertAgrees(
                standard("active-strategy = keep-oldest"),
                self -> new KeepOldest("default", true, Option.empty(), self));
        assertAgrees(
                standard("active-strategy = keep-oldest, keep-oldest { role = controller, down-if-alone = off }"),
                self -> new KeepOldest("default", false, ROLE, self));
        assertAgrees(
                standard("active-strategy = static-quorum, static-quorum.quorum-size = 3"),
                self -> new StaticQuorum("default", 3, Option.empty(), self));
    }

    @Test
    void claimsNothingAboutAnotherDowningProvider() {
        assertThat(IndispensableNodes.among(members(2, 0b11), config(Object.class, "")))
                .isEmpty();
    }

    /** For each cluster of up to five nodes with a controller, and each node that may be lost. */
    private static void assertAgrees(Config config, Function<UniqueAddress, DowningStrategy> strategies) {
        for (int size = 2; size <= 5; size++) {
            for (int controllers = 1; controllers < 1 << size; controllers++) {
                List<Member> members = members(size, controllers);
                List<Member> fatal = members.stream()
                        .filter(lost -> !survives(members, lost, strategies))
                        .toList();
                assertThat(IndispensableNodes.among(members, config))
                        .as("%d nodes, controllers %s", size, Integer.toBinaryString(controllers))
                        .isEqualTo(fatal);
            }
        }
    }

    private static boolean survives(
            List<Member> members, Member lost, Function<UniqueAddress, DowningStrategy> strategies) {
        List<Member> rest = members.stream().filter(each -> !each.equals(lost)).toList();
        DowningStrategy strategy = strategies.apply(rest.get(0).uniqueAddress());
        rest.forEach(strategy::add);
        strategy.addUnreachable(lost);
        return strategy.decide() == DowningStrategy.DownUnreachable$.MODULE$;
    }

    /** Each bit of {@code controllers} gives a member that role. The highest address is the oldest. */
    private static List<Member> members(int size, int controllers) {
        return IntStream.range(0, size)
                .mapToObj(number -> new Member(
                        new UniqueAddress(Address.apply("akka", "test", "127.0.0.1", 1_000 + number), (long) number),
                        size - number,
                        MemberStatus.up(),
                        scala.collection.immutable.Set$.MODULE$.from(CollectionConverters.asScala(
                                List.of("dc-default", (controllers >> number & 1) == 1 ? "controller" : "handle"))),
                        Version.Zero()))
                .toList();
    }

    private static Config standard(String resolver) {
        return config(SplitBrainResolverProvider.class, resolver);
    }

    private static Config config(Class<?> provider, String resolver) {
        return ConfigFactory.parseString("akka.cluster { downing-provider-class = " + provider.getName()
                        + ", split-brain-resolver { " + resolver + " } }")
                .withFallback(ConfigFactory.defaultReference());
    }
}

package io.swell.controller.cycle;

import static io.swell.controller.cycle.PlayedHosts.A;
import static io.swell.controller.cycle.PlayedHosts.B;
import static io.swell.controller.cycle.PlayedHosts.TAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.load.RouterNeeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pool for actors whose work Swell cannot see. */
class UnseenWorkTest {

    private static PlayedHosts withUnseenWork(String autoscaling) {
        PlayedHosts cluster = new PlayedHosts("autoscaling { " + autoscaling + " }", A, B).play(5);
        cluster.needs.put(
                A,
                new RouterNeeds(
                        TAX,
                        false,
                        RouterNeeds.Staying.NONE,
                        0,
                        RouterNeeds.Unseen.SPREAD,
                        RouterNeeds.Demand.AS_COUNTED));
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(strings = {"slo.wait = 500ms", "slo.wait = 500ms, keep-after-peak = 1s", "min-replicas = 1"})
    void theWrittenMaximumStartsAtOnceAndStaysWhileMessagesCome(String settings) {
        PlayedHosts cluster = withUnseenWork("max-replicas = 6, " + settings).play(1);
        assertThat(cluster.hostsOfActors()).containsExactlyInAnyOrder(A, A, A, B, B, B);

        cluster.play(1_200);

        assertThat(cluster.stops).isEmpty();
        assertThat(cluster.why()).contains("holds 6", "as a pool of max-replicas");
        assertThat(cluster.nodesWanted()).isLessThanOrEqualTo(1);
    }

    @Test
    void withoutMessagesItShrinksOnlyIfTheSettingsAllowIt() {
        PlayedHosts staying =
                withUnseenWork("max-replicas = 6, slo.wait = 500ms").play(5);
        PlayedHosts going = withUnseenWork("max-replicas = 6, slo.wait = 500ms, keep-after-peak = 1m")
                .play(5);
        staying.needs.clear();
        going.needs.clear();

        assertThat(going.play(50).actors()).hasSize(6);
        assertThat(going.play(200).actors()).hasSize(2);
        assertThat(staying.play(600).actors()).hasSize(6);
    }

    @Test
    void aMaximumThatIsNotWrittenStartsNoActor() {
        assertThat(withUnseenWork("slo.wait = 500ms").play(10).actors()).hasSize(2);
    }

    @Test
    void anOperatorsOrderComesFirst() {
        assertThat(withUnseenWork("max-replicas = 6, slo.wait = 500ms")
                        .play(5)
                        .scale(TAX, 3)
                        .play(10)
                        .actors())
                .hasSize(3);
    }
}

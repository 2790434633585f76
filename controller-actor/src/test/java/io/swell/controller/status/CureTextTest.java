package io.swell.controller.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.swell.controller.status.cure.Remedy;
import io.swell.controller.status.diagnosis.Seen;
import io.swell.shared.load.Part;
import io.swell.shared.load.PoolReading.Holds;
import io.swell.shared.protocol.ClusterStatus.Cure;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CureTextTest {

    private final Seen seen = new Seen();

    private List<Cure> cures() {
        return new CureText(seen.diagnosis(), "request", 1)
                .status()
                .orElseThrow()
                .cures();
    }

    private static Remedy larger(Remedy.Burden burden) {
        Remedy.Held held = new Remedy.Held(0.501, 0.505, List.of(new Holds("GET /offers", 50, 25)));
        return new Remedy.LargerPools(
                Part.CONNECTIONS, Map.of("size", "40"), 1, 52, new Remedy.Totals(4, 3, 40, 40), held, burden);
    }

    @Test
    void aLargerPoolHasItsEvidenceAndItsGain() {
        seen.ofLastDay = List.of(Seen.peak(larger(new Remedy.Burden(0, 400))));

        assertThat(cures().get(0).sentence())
                .isEqualTo(
                        "at the last day's peak of 52 requests a second (08:00 UTC), 3 of 4 nodes ran only for their connections. With size: 40, 1 node would do,"
                                + " with the same 40 connections. A connection was held for 501 ms, and for 505 ms under low load; most were held by GET /offers (500 ms each)."
                                + " At max-replicas, the database could get 400 connections");
    }

    @Test
    void busyActorsGetNoAdviceWhileMaxReplicasAllowsEnough() {
        seen.misses = Seen.missing(200, 0);
        seen.queuedAt = Part.ACTOR;
        int most = seen.config.autoscaling().maxReplicas();
        CureText atMaximum = new CureText(seen.diagnosis(), "message", most);

        assertThat(cures()).extracting(Cure::sentence).containsExactly("Swell is adding actors, as long as they help");
        assertThat(atMaximum.status().orElseThrow().cures())
                .extracting(Cure::sentence)
                .containsExactly("the running actors are enough for the present load");
    }

    @Test
    void aPastPeakIsNeverThePresentCause() {
        seen.ofLastDay = List.of(Seen.peak(larger(Remedy.Burden.NONE)));
        seen.misses = Seen.missing(200, 0);
        seen.queuedAt = Part.CONNECTIONS;

        assertThat(cures())
                .extracting(Cure::current, Cure::settings)
                .containsExactly(tuple(true, Map.of()), tuple(false, Map.of("size", "40")));
    }

    @Test
    void pastAdviceThatContradictsThePresentOneIsLeftOut() {
        seen.ofLastDay = List.of(Seen.peak(new Remedy.FullDatabase(10, Seen.HELD)));
        assertThat(cures().get(0).sentence()).startsWith("at 08:00 UTC, the database was probably the limit");
        assertThat(cures()).extracting(Cure::current, Cure::at).containsExactly(tuple(false, 1_800_000_000_000L));

        seen.misses = Seen.missing(200, 0);
        assertThat(cures()).extracting(Cure::cause).containsExactly("limit");
    }
}

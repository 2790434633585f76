package io.swell.node.routers;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.protocol.routes.LocalPoolLimits;
import org.junit.jupiter.api.Test;

class LocalPoolSizeTest {

    /** With max-replicas = 10 written, idle actors that stay, and this need of all pools together. */
    private static LocalPoolLimits needing(int target) {
        return new LocalPoolLimits(1, 0, target, 10, 10, true, true);
    }

    private static final LocalPoolLimits UNWRITTEN = new LocalPoolLimits(1, 8, 8, 100, 100, false, true);

    @Test
    void startsItsSizeAsFarAsAWrittenMaximumAllows() {
        assertThat(new LocalPoolSize(4, false, needing(0)).toStart(0, 0)).isEqualTo(4);
        assertThat(new LocalPoolSize(16, false, needing(0)).toStart(0, 0)).isEqualTo(10);
        assertThat(new LocalPoolSize(200, false, UNWRITTEN).toStart(0, 0)).isEqualTo(200);
    }

    @Test
    void growsTowardTheTargetOnlyForItsOwnMessages() {
        LocalPoolSize pool = new LocalPoolSize(2, false, needing(8));

        assertThat(pool.toStart(2, 0)).isZero();
        assertThat(pool.toStart(2, 5)).isEqualTo(3);
        assertThat(pool.toStart(2, 50)).isEqualTo(6);
    }

    @Test
    void aPoolOfOneGrowsOnlyIfTheProgramHasSaidSo() {
        assertThat(new LocalPoolSize(1, false, UNWRITTEN).toStart(1, 50)).isZero();
        assertThat(new LocalPoolSize(1, true, UNWRITTEN).toStart(1, 50)).isEqualTo(7);
        assertThat(new LocalPoolSize(1, false, needing(8)).toStart(1, 50)).isEqualTo(7);
    }

    @Test
    void onlyAResizerReplacesAnActorThatHasEnded() {
        for (boolean hasResizer : new boolean[] {false, true}) {
            LocalPoolSize pool = new LocalPoolSize(3, hasResizer, needing(1));

            pool.actorHasEnded();

            assertThat(pool.toStart(2, 0)).isEqualTo(hasResizer ? 1 : 0);
            assertThat(pool.toStop(2)).isZero();
        }
    }

    @Test
    void afterABroadcastNoActorIsAddedEvenIfAnOrderHasRemovedSome() {
        LocalPoolSize pool = new LocalPoolSize(2, false, needing(1));
        pool.holdForBroadcast(2);
        assertThat(pool.toStart(2, 0)).isEqualTo(8);

        pool.setLimits(new LocalPoolLimits(3, 3, 3, 3, 3, true, false));
        assertThat(pool.toStop(10)).isEqualTo(7);

        pool.setLimits(needing(10));
        pool.holdForBroadcast(3);
        assertThat(pool.toStart(3, 50)).isZero();
    }

    @Test
    void keepsTheActorsOfABroadcastBeyondKeepAfterPeak() {
        LocalPoolSize pool = new LocalPoolSize(2, false, new LocalPoolLimits(1, 1, 1, 1, 10, true, true));
        assertThat(pool.toStop(10)).isEqualTo(8);

        pool.holdForBroadcast(10);

        assertThat(pool.toStop(10)).isZero();
    }
}

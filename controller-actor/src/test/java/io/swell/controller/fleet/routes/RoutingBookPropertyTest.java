package io.swell.controller.fleet.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.Seeds;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/**
 * Messages are lost, repeated and reordered, directories lose their routes, and controllers are replaced. Once the
 * faults end, every process must get exactly the published routes.
 */
class RoutingBookPropertyTest {

    private static final int SEEDS = 1_000;
    private static final int SEEDS_WITH_MANY_ROUTES = 15;
    private static final RoutingScene SCENE = new RoutingScene();

    @AfterAll
    static void stop() {
        SCENE.close();
    }

    @Test
    void interestedProcessesHoldThePublishedRoutesOnceFaultsEnd() {
        Seeds.check(0, SEEDS, seed -> {
            RoutingRun run = new RoutingRun(SCENE, seed, true, 4, 6, 200);
            finish(run);
        });
    }

    /** Enough routes to use up the send window, to fill parts and to split a list into several pieces. */
    @Test
    void deliversManyRoutesWithinItsLimitsIfMessagesAreLost() {
        Seeds.check(0, SEEDS_WITH_MANY_ROUTES, seed -> {
            RoutingRun run = new RoutingRun(SCENE, seed, true, 1_500, 40, 400);
            run.giveAllHandlesToEveryProcess();
            finish(run);
            assertThat(run.mostUnderWay).as("under way, seed %d", seed).isGreaterThan(200_000);
        });
    }

    @Test
    void sendsNoListTwiceIfNoMessageIsLost() {
        Seeds.check(0, SEEDS / 2, seed -> {
            RoutingRun run = new RoutingRun(SCENE, seed, false, 4, 6, 200);
            finish(run);
            assertThat(run.complete).as("complete updates, seed %d", seed).isLessThanOrEqualTo(RoutingRun.PROCESSES);
            assertThat(run.lists).as("whole lists, seed %d", seed).isLessThanOrEqualTo(run.begunInterests);
        });
    }

    private static void finish(RoutingRun run) {
        run.go();
        run.endFaults();
        run.requirePublishedRoutes();
    }
}

package io.swell.controller.routes;

import static org.assertj.core.api.Assertions.assertThat;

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
        long updates = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            RoutingRun run = new RoutingRun(SCENE, seed, true, 4, 6, 200);
            finish(run, seed);
            updates += run.sent;
        }
        System.out.println("routing book: seeds 0 to " + (SEEDS - 1) + ", " + updates + " updates");
    }

    /** Enough routes to use up the send window, to fill parts and to split a list into several pieces. */
    @Test
    void deliversManyRoutesWithinItsLimitsIfMessagesAreLost() {
        long updates = 0;
        for (long seed = 0; seed < SEEDS_WITH_MANY_ROUTES; seed++) {
            RoutingRun run = new RoutingRun(SCENE, seed, true, 1_500, 40, 400);
            run.giveAllHandlesToEveryProcess();
            finish(run, seed);
            updates += run.sent;
            assertThat(run.mostUnderWay).as("under way, seed %d", seed).isGreaterThan(200_000);
        }
        System.out.println(
                "routing book: many routes, seeds 0 to " + (SEEDS_WITH_MANY_ROUTES - 1) + ", " + updates + " updates");
    }

    @Test
    void sendsNoListTwiceIfNoMessageIsLost() {
        for (long seed = 0; seed < SEEDS / 2; seed++) {
            RoutingRun run = new RoutingRun(SCENE, seed, false, 4, 6, 200);
            finish(run, seed);
            assertThat(run.complete).as("complete updates, seed %d", seed).isLessThanOrEqualTo(RoutingRun.PROCESSES);
            assertThat(run.lists).as("whole lists, seed %d", seed).isLessThanOrEqualTo(run.begunInterests);
        }
    }

    private static void finish(RoutingRun run, long seed) {
        try {
            run.go();
            run.endFaults();
            run.requirePublishedRoutes();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        }
    }
}

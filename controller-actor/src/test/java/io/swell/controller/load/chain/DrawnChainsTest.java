package io.swell.controller.load.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.load.chain.PlayedChain.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Plays drawn applications through a rise of their load and an incident, once with the reports of edges and once without. */
class DrawnChainsTest {

    private enum Shape {
        CHAIN,
        DIAMOND,
        FAN_OUT,
        CYCLE,
        SOMETIMES,
        WARMING_CACHE
    }

    private enum Incident {
        NONE,
        STALL,
        FAIL_OVER,
        FULL_CALLEE
    }

    /** In seconds. By then, no replica is held for the first cold moments. */
    private static final double RISE = 240;

    private static final int KINDS = Shape.values().length * Incident.values().length;
    private static final int STORIES = KINDS * (Boolean.getBoolean("tests.release") ? 4 : 1);

    @Test
    void edgesMakeFewerRequestsLateWithFewerReplicasAndHarmNoStory() {
        double late = 0;
        double lateWithout = 0;
        double cost = 0;
        double costWithout = 0;
        List<String> harmed = new ArrayList<>();
        for (int seed = 0; seed < STORIES; seed++) {
            PlayedChain with = play(seed, new PlayedChain(seed, true));
            PlayedChain without = play(seed, new PlayedChain(seed, false));
            late += with.lateShare() / STORIES;
            lateWithout += without.lateShare() / STORIES;
            cost += with.replicaSeconds;
            costWithout += without.replicaSeconds;
            if (with.lateShare() > without.lateShare() + 0.02 || with.replicaSeconds > 1.2 * without.replicaSeconds) {
                harmed.add("seed %d, %s, %s: %s; without edges %s"
                        .formatted(seed, shape(seed), incident(seed), words(with), words(without)));
            }
        }
        System.out.printf(
                Locale.ROOT,
                "%d stories: %.1f %% late instead of %.1f, with %.2f times the replica-seconds%n",
                STORIES,
                100 * late,
                100 * lateWithout,
                cost / costWithout);

        assertThat(harmed).isEmpty();
        assertThat(late).isLessThan(lateWithout);
        assertThat(cost).isLessThan(costWithout);
    }

    private static String words(PlayedChain played) {
        return String.format(
                Locale.ROOT,
                "%.1f %% late, %.0f replica-seconds, up to %s",
                100 * played.lateShare(),
                played.replicaSeconds,
                played.services.stream().map(it -> it.mostTarget).toList());
    }

    private static Shape shape(int seed) {
        return Shape.values()[seed % Shape.values().length];
    }

    private static Incident incident(int seed) {
        return Incident.values()[seed % KINDS / Shape.values().length];
    }

    private static PlayedChain play(int seed, PlayedChain chain) {
        SplittableRandom random = new SplittableRandom(seed);

        double calm = random.nextDouble(4, 12);
        double peak = calm * random.nextDouble(2, 8);
        Service first = draw(chain, "first", random);
        Service middle = draw(chain, "middle", random);
        double chance = random.nextDouble(0.05, 0.9);
        double atLast = shape(seed) == Shape.SOMETIMES ? (1 - chance) * peak : peak;
        Service last = incident(seed) == Incident.FULL_CALLEE
                ? chain.add(
                        "last",
                        random.nextDouble(0.7, 1.3) * 5 / atLast,
                        "max-ongoing-requests = 5, autoscaling.max-replicas = 1")
                : draw(chain, "last", random);

        switch (shape(seed)) {
            case CHAIN -> first.calls(middle.calls(last));
            case DIAMOND ->
                first.calls(middle.calls(last, at -> 0.5))
                        .calls(draw(chain, "other", random).calls(last, at -> 0.5));
            case FAN_OUT -> first.calls(middle, at -> 3).calls(last);
            case CYCLE -> first.calls(middle.calls(last.calls(first, at -> chance)));
            case SOMETIMES -> first.calls(middle, at -> chance).calls(last, at -> 1 - chance);
            case WARMING_CACHE ->
                first.calls(middle.calls(last, at -> 0.1 + 0.9 * Math.min(1, Math.exp((RISE - at) / 30))));
        }
        double when = RISE + random.nextDouble(-20, 130);
        if (incident(seed) == Incident.STALL) {
            Service stalled = chain.services.get(random.nextInt(3));
            chain.at(when, () -> stalled.stalledUntil = when + 20);
        } else if (incident(seed) == Incident.FAIL_OVER) {
            chain.at(when, chain::failOver);
        }
        return chain.play(first, calm, RISE).play(first, peak, 240).play(first, calm, 240);
    }

    /** An actor that blocks in its turn, or a service that waits, with measured slots or the default of five. */
    private static Service draw(PlayedChain chain, String name, SplittableRandom random) {
        Service service = switch (random.nextInt(3)) {
            case 0 -> chain.add(name, random.nextDouble(0.01, 0.08), "").serial();
            case 1 -> chain.add(name, random.nextDouble(0.02, 0.3), "");
            default -> chain.add(name, random.nextDouble(0.02, 0.3), "max-ongoing-requests = 5");
        };
        service.start = random.nextDouble(1, 20);
        return service;
    }
}

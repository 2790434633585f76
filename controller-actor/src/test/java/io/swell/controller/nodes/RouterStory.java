package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.nodes.PlayedRouters.Router;
import io.swell.controller.nodes.PlayedRouters.Tally;
import io.swell.shared.protocol.hosts.RouteeTraits;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** A drawn router on one to three nodes, with two troubles in a row. Once they are over, its messages must be on time again. */
final class RouterStory {

    private enum Trouble {
        BATCH,
        STEP,
        LONGER_MESSAGES,
        ONE_HANGS,
        MANY_HANG,
        ONE_IS_BROKEN,
        INVALID_MESSAGES,
        PARTNER_REFUSES,
        FULL_DATABASE,
        STALL,
        CALLEE_STALLS,
        NODE_IS_LOST,
        ORDER
    }

    private final SplittableRandom random;
    private final PrintWriter transcript;
    private final Map<String, String> lastTold = new HashMap<>();
    private final PlayedRouters cluster;
    private final Router orders;
    private final double seconds;
    private final double rate;
    private final String settings;
    private String plot;

    RouterStory(SplittableRandom random, PrintWriter transcript) {
        this.random = random;
        this.transcript = transcript;
        settings = oneOf("", "", "", "keep-after-peak = 30s", "min-replicas = 0", "policy = target-tracking");
        int most = oneOf(10, 40, 100);
        int ofCallee = oneOf(0, 0, 0, 4, 40);
        cluster = new PlayedRouters(
                "orders.autoscaling { max-replicas = %d\n%s }\n".formatted(most, settings)
                        + (ofCallee == 0 ? "" : "stock.autoscaling.max-replicas = " + ofCallee),
                oneOf(1, 2, 3),
                random);
        cluster.traits = new RouteeTraits(oneOf(0, 0, 3));
        cluster.startSeconds = oneOf(0.01, 0.01, 0.1, 2.0);
        seconds = oneOf(0.02, 0.1, 0.5, 2.0);
        rate = oneOf(0.1, 0.5, 2.0) / seconds;
        orders = cluster.routers.get(0);
        orders.computes = ofCallee == 0 && random.nextInt(5) == 0;
        if (ofCallee > 0) {
            orders.callee = cluster.routers.get(1);
            orders.callee.seconds = seconds / 2;
        }
        plot = "%s, at most %d, callee %d, %d nodes, %s, start %s s, %s/s of %s s%s"
                .formatted(
                        settings,
                        most,
                        ofCallee,
                        cluster.nodes.size(),
                        cluster.traits,
                        cluster.startSeconds,
                        rate,
                        seconds,
                        orders.computes ? ", computes" : "");
    }

    void play() {
        calm(oneOf(1, 40));
        for (int i = 0; i < 2; i++) {
            Trouble trouble = oneOf(Trouble.values());
            plot += ", " + trouble;
            tell("trouble", trouble);
            begin(trouble);
            run(40);
            calm(oneOf(5, 45));
        }
        calm(90);
        Tally tally = orders.tally;
        int sent = tally.sent;
        int late = tally.late;
        calm(30);
        transcript.printf(
                "outcome: %d sent, %d late, %d lost, %.0f s waited; %s%n",
                tally.sent, tally.late, tally.lost, tally.waited, plot);
        if (settings.isEmpty() && cluster.startSeconds < PlayedRouters.GOAL) {
            assertThat(tally.late - late).as(plot).isLessThanOrEqualTo(1 + (tally.sent - sent) / 10);
        }
    }

    private void begin(Trouble trouble) {
        switch (trouble) {
            case BATCH -> batch();
            case STEP -> orders.rate *= oneOf(3, 10);
            case LONGER_MESSAGES -> orders.seconds *= oneOf(3, 10);
            case ONE_HANGS -> orders.hangs.add(oneOf(20.0, 100.0));
            case MANY_HANG -> orders.hangs.addAll(List.of(10.0, 20.0, 20.0, 30.0, 30.0, 100.0));
            case ONE_IS_BROKEN -> orders.actors.stream().limit(1).forEach(actor -> actor.isBroken = true);
            case INVALID_MESSAGES -> {
                orders.invalidShare = oneOf(0.2, 0.9);
                batch();
            }
            case PARTNER_REFUSES -> {
                orders.partnerLimit = oneOf(4, 8);
                batch();
            }
            case FULL_DATABASE -> {
                orders.databaseSize = 4;
                orders.rate = 5 / seconds;
            }
            case STALL -> orders.stalledUntil = cluster.now + oneOf(5, 25);
            case CALLEE_STALLS ->
                cluster.routers.get(cluster.routers.size() - 1).stalledUntil = cluster.now + oneOf(5, 25);
            case NODE_IS_LOST -> {
                if (cluster.nodes.size() > 1) {
                    cluster.loseNode();
                }
            }
            case ORDER ->
                cluster.autoscaler.order(
                        orders.id,
                        new ScalingOrder(oneOf(ScalingOrder.Kind.values()), 5, cluster.micros() / 1_000 + 30_000),
                        cluster.micros());
        }
    }

    private void batch() {
        orders.send((int) (oneOf(10, 60) / seconds));
    }

    private void calm(int duration) {
        orders.rate = rate;
        orders.seconds = orders.callee == null ? seconds : seconds / 2;
        orders.invalidShare = 0;
        orders.partnerLimit = Integer.MAX_VALUE;
        orders.databaseSize = Integer.MAX_VALUE;
        orders.actors.forEach(actor -> actor.isBroken = false);
        run(duration);
    }

    private void run(int duration) {
        for (int second = 0; second < duration; second++) {
            cluster.playSecond();
            for (Router router : cluster.routers) {
                DeploymentScaler scaler = router.scaler();
                tell(
                        router.id.name(),
                        "%d actors, target %d, needed %d, most busy %d, %s: %s"
                                .formatted(
                                        router.actors.size(),
                                        scaler.target(),
                                        scaler.needed(),
                                        scaler.outlook().mostBusyActors(),
                                        scaler.need(),
                                        cluster.board
                                                .deployment(router.id, cluster.micros())
                                                .status()
                                                .orElseThrow()
                                                .reason()));
            }
        }
    }

    /** Writes only changes. */
    private void tell(String subject, Object news) {
        String text = news.toString();
        if (!text.equals(lastTold.put(subject, text))) {
            transcript.println(Math.round(cluster.now) + " " + subject + ": " + text);
        }
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}

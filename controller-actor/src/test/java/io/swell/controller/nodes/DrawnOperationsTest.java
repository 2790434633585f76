package io.swell.controller.nodes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.controller.load.Receipt;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.report.ProcessReports;
import io.swell.testsupport.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Operations change the replicas of a service, but neither its code nor its load. So they must not change what {@code adaptive} has learned.
 * The service has the README's settings, and random arrivals at a steady rate.
 */
class DrawnOperationsTest {

    private static final DeploymentId SHOP = new DeploymentId("shop");
    private static final ProcessId CALLER = new ProcessId("caller:2551", 1);
    private static final String POOL = "node-pools.general { resources.cpu = 4, max-nodes = 20, start-time = 10s }\n";
    private static final String SCHEDULE = """
            deployments.shop.autoscaling.schedule.sale { cron = "15,40 * * * *", duration = 4m, zone = UTC, min-replicas = 12 }
            """;

    private enum Operation {
        UPDATE,
        ROLL,
        OVERRIDE,
        PAUSE,
        FAIL_OVER
    }

    @Test
    void aReplacedReplicaLeavesTheStartTime() {
        Service service = new Service("", 90, 20, 1).play(600);
        assertThat(service.startSeconds()).isEqualTo(90);

        service.operate(Operation.UPDATE);

        for (int second = 0; second < 900; second += 10) {
            assertThat(service.play(10).startSeconds()).isEqualTo(90);
        }
        assertThat(service.cluster.hosts())
                .flatMap(host -> host.running("shop"))
                .isNotEmpty()
                .noneMatch(replica -> replica.version.equals("1"));
    }

    @Test
    void aNewControllerDoesNotTimeTheRestOfAStart() {
        Service service = new Service("", 90, 0, 1).play(600);
        service.cluster.scale("shop", 10);
        service.play(80).operate(Operation.FAIL_OVER);

        assertThat(service.play(30).startSeconds()).isEqualTo(90);
        assertThat(service.cluster.running("shop")).isEqualTo(10);
    }

    @Test
    void aVersionThatStartsFasterIsLearnedFromItsRollout() {
        Service service = new Service("", 90, 0, 1).play(600);
        service.replicaSeconds = 30;
        service.operate(Operation.UPDATE);

        assertThat(service.play(60).startSeconds()).isEqualTo(30);
    }

    @Test
    void rollsSchedulesOverridesAndFailOversDoNotDistortWhatWasLearned() {
        Seeds.check(20, random -> {
            boolean hasPool = random.nextBoolean();
            int warmUp = 10 * random.nextInt(3);
            Service service = new Service(
                            (hasPool ? POOL : "") + SCHEDULE, Seeds.between(random, 2, 90), warmUp, random.nextLong())
                    .play(600);
            double start = service.replicaSeconds + (hasPool ? 10 : 0);
            List<Operation> done = new ArrayList<>();
            while (service.cluster.now < 50 * Times.MINUTE) {
                Operation next = Operation.values()[random.nextInt(Operation.values().length)];
                done.add(next);
                service.operate(next);
                service.play(Seeds.between(random, 20, 300));

                String story = done + ": " + service.words();
                // A pool adds the warm-up, once a controller has seen one.
                assertThat(service.startSeconds()).as(story).isBetween(start - 2, start + 2 + (hasPool ? warmUp : 0));
                assertThat(service.cost()).as(story).isCloseTo(Service.COST, withinPercentage(10));
                assertThat(service.cluster.autoscaler.of(SHOP).outlook().burstRate())
                        .as(story)
                        .isZero();
                assertThat(service.number("([\\d.]+) % waited"))
                        .as(story)
                        .isCloseTo(100.0 * service.late / service.arrived, within(0.1));
            }
        });
    }

    /** It gets 30 calls a second. Each takes one step of the cluster, and computes for a fifth of that. */
    private static final class Service {

        /** In replica-seconds for a call. A replica is full at 90 % of its CPU. */
        static final double COST = 0.1 / 0.9;

        final PooledCluster cluster;
        int replicaSeconds;
        long arrived;
        long late;

        private final SplittableRandom random;
        private final LoadMeter meter = new LoadMeter(0);
        private final ProcessReports reports;
        private int queued;
        private int running;
        private int ranBefore;

        Service(String hocon, int replicaSeconds, int warmUpSeconds, long seed) {
            this.cluster = new PooledCluster(
                    hocon
                            + "deployments.shop { max-ongoing-requests = auto, autoscaling { max-replicas = 20, slo.wait = 500ms } }");
            this.replicaSeconds = replicaSeconds;
            this.random = new SplittableRandom(seed);
            this.reports = new ProcessReports(CALLER, cluster.settings.metricsPusher(), 0);
            reports.register(new HandleId(SHOP, 1), meter);
            if (cluster.platforms.isEmpty()) {
                cluster.addOutside("large", 32);
            }
            cluster.beforeReport = host -> {
                host.startMicros = this.replicaSeconds * Times.SECOND;
                host.warmUpMicros = warmUpSeconds * Times.SECOND;
                measure(host);
            };
            cluster.scale("shop", 6).runUntil(() -> cluster.running("shop") == 6, 600);
            connect(6);
        }

        private void connect(int replicas) {
            cluster.autoscale(SHOP, replicas);
            cluster.autoscaler.load().admit(CALLER, true, arrived == 0);
        }

        void operate(Operation operation) {
            int target = cluster.autoscaler.target(SHOP);
            long until = cluster.now / 1_000 + random.nextLong(20_000, 200_000);
            switch (operation) {
                case UPDATE -> cluster.update("shop", "of " + cluster.now);
                case ROLL -> cluster.platforms.keySet().forEach(cluster.scaler.planner()::roll);
                case OVERRIDE ->
                    cluster.autoscaler.order(
                            SHOP, new ScalingOrder(ScalingOrder.Kind.SCALE, random.nextInt(4, 16), until), cluster.now);
                case PAUSE ->
                    cluster.autoscaler.order(
                            SHOP, new ScalingOrder(ScalingOrder.Kind.PAUSE, target, until), cluster.now);
                case FAIL_OVER -> {
                    cluster.failOver();
                    connect(target);
                }
            }
        }

        Service play(int seconds) {
            for (long end = cluster.now + seconds * Times.SECOND; cluster.now < end; cluster.step()) {
                serve(1_000 * cluster.now);
                if (cluster.now % Times.SECOND == 0) {
                    reports.collect(1_000 * cluster.now).forEach(this::deliver);
                }
            }
            return this;
        }

        private void serve(long nanos) {
            ranBefore = running;
            for (; running > 0; running--) {
                meter.completed(nanos);
            }
            int waited = queued;
            for (double at = random.nextExponential(); at < 15; at += random.nextExponential()) {
                meter.queued(nanos);
                queued++;
                arrived++;
            }
            int slots = cluster.running("shop")
                    * cluster.autoscaler.of(SHOP).slots().present();
            for (; queued > 0 && running < slots; queued--, running++) {
                meter.assigned(nanos, running < waited);
                late += running < waited ? 1 : 0;
            }
        }

        private void deliver(MetricsReport part) {
            if (cluster.autoscaler.load().record(part, cluster.now).receipt() instanceof Receipt.Held held) {
                reports.acknowledged(Term.NONE, held.sequence(), Duration.ofSeconds(1));
            } else {
                reports.snapshotNeeded(Term.NONE, part.sequence(), Duration.ofSeconds(1));
            }
        }

        /** Means of the last second. */
        private void measure(SimulatedHost host) {
            int replicas = host.running("shop").size();
            double calls = (ranBefore + running) / 2.0 * replicas / Math.max(1, cluster.running("shop"));
            List<HostUse.Share> shares = replicas == 0
                    ? List.of()
                    : List.of(new HostUse.Share(SHOP, replicas, calls / 5, false, 0, calls, 0, 0));
            cluster.fleet.hostUsed(
                    host.process, new HostUse(Packing.cpu(host.resources), calls / 5, false, 0, 0, shares));
        }

        double startSeconds() {
            return number("starts in (\\d+) s");
        }

        /** Plays ten more seconds. The printed load is rate times cost, or more in a second with few arrivals. */
        double cost() {
            double least = Double.POSITIVE_INFINITY;
            for (int second = 0; second < 10; second++) {
                least = Math.min(least, play(1).number("([\\d.]+) busy") / number("([\\d.]+) requests/s"));
            }
            return least;
        }

        double number(String pattern) {
            Matcher found = Pattern.compile(pattern).matcher(words());
            assertThat(found.find()).as("%s in: %s", pattern, words()).isTrue();
            return Double.parseDouble(requireNonNull(found.group(1)));
        }

        String words() {
            return cluster.autoscaler.explain(SHOP, cluster.now).basis().followed();
        }
    }
}

package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.machines.Times;
import io.swell.testsupport.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two incidents overlap while the load of a pool rises and falls. Each seed draws their kinds and times, the pool's minimum, and whether it
 * runs a server or handlers. {@code -Dseeds=200} tries more.
 */
class DrawnRemovalsTest {

    private static final String CLUSTER = """
            node-pools.general { resources.cpu = 1, min-nodes = %d, max-nodes = 8, spare = 0, keep-empty = 4s, start-time = 10s }
            deployments.shop { %s, autoscaling { look-back-period = 2s, max-replicas = 8 } }
            """;

    enum Incident {
        FOREIGN_MEMBERS,
        REFUSING_PROVIDER,
        LOST_CONTROLLER,
        ROLLOUT,
        OPERATOR
    }

    static Stream<Arguments> pairs() {
        return Stream.of(Incident.values())
                .flatMap(first -> Stream.of(Incident.values())
                        .filter(second -> second != first)
                        .map(second -> Arguments.of(first, second)));
    }

    @ParameterizedTest(name = "{0}, then {1}")
    @MethodSource("pairs")
    void theMinimumServesAndNoNeededNodeStaysOutOfService(Incident first, Incident second) {
        long firstSeed = (first + " " + second).hashCode(); // so that each pair has other stories
        Seeds.check(firstSeed, 9, seed -> new Story(new SplittableRandom(seed)).play(first, second));
    }

    private static final class Story {

        private final SplittableRandom random;
        private final int minimum;
        private final PooledCluster cluster;
        private final SimulatedPlatform platform;
        private final List<String> told = new ArrayList<>();
        private final Set<String> drained = new HashSet<>();
        private int target;
        private boolean hasController = true;
        private boolean isStopped;
        private long soundMicros;

        Story(SplittableRandom random) {
            this.random = random;
            this.minimum = random.nextInt(4);
            String kind = random.nextBoolean() ? "server = true, autoscaling.slo.wait = 1s" : "resources.cpu = 1";
            this.cluster = new PooledCluster(CLUSTER.formatted(minimum, kind), random.nextLong());
            this.platform = cluster.platform();
            platform.servesCallers = true;
            platform.namesZero = true;
            platform.ordered = 1; // as a new Deployment has
            tell("min-nodes = " + minimum + ", " + kind);
        }

        void play(Incident first, Incident second) {
            need(6, 40);
            need(Seeds.between(random, 1, 3), random.nextInt(25));
            List<Runnable> ends = new ArrayList<>(List.of(begin(first)));
            pass(random.nextInt(30));
            ends.add(random.nextInt(2), begin(second));
            for (Runnable end : ends) {
                for (int wave = Seeds.between(random, 1, 3); wave > 0; wave--) {
                    need(Seeds.between(random, 1, 6), random.nextInt(120));
                }
                tell("an incident ends");
                end.run();
            }
            for (int waited = 0; !isAtRest(); waited += 10) {
                check(waited < 420, "the pool did not come to rest");
                pass(10);
            }
            assertThat(platform.removedBusy).as(this::story).isEmpty();
        }

        private boolean isAtRest() {
            return own().size() == Math.max(minimum, target)
                    && own().stream().noneMatch(host -> host.sealed)
                    && replicasOnOwnNodes() == target;
        }

        /** Returns what ends it. */
        private Runnable begin(Incident incident) {
            tell(incident.name());
            return switch (incident) {
                case FOREIGN_MEMBERS -> joinPreviews();
                case REFUSING_PROVIDER -> refuse();
                case LOST_CONTROLLER -> loseController();
                case ROLLOUT -> rollOut();
                case OPERATOR -> operate();
            };
        }

        private Runnable joinPreviews() {
            for (int i = Seeds.between(random, 1, 4); i > 0; i--) {
                cluster.outside.add(new SimulatedHost("general", "a-preview-" + i, 1, platform.offered));
            }
            return random.nextBoolean() ? cluster.outside::clear : () -> {};
        }

        private Runnable refuse() {
            platform.keepsNodes = true;
            platform.quota = random.nextBoolean() ? platform.live() : Integer.MAX_VALUE;
            platform.outage = random.nextBoolean() ? "too many requests" : "";
            tell("quota " + platform.quota + " " + platform.outage);
            return () -> {
                platform.keepsNodes = false;
                platform.quota = Integer.MAX_VALUE;
                platform.outage = "";
            };
        }

        private Runnable loseController() {
            hasController = false;
            return () -> {
                hasController = true;
                cluster.failOver();
            };
        }

        private Runnable rollOut() {
            boolean isBroken = random.nextBoolean();
            platform.rollOut(isBroken);
            return isBroken ? platform::undo : () -> {};
        }

        private Runnable operate() {
            String node = own().get(random.nextInt(own().size())).id;
            switch (random.nextInt(4)) {
                case 0 -> {
                    tell("scales to 0");
                    isStopped = true;
                    platform.stop(cluster.now);
                }
                case 1 -> {
                    tell("restores the HPA");
                    platform.managedBy = "HorizontalPodAutoscaler shop";
                }
                case 2 -> {
                    tell("drains " + node);
                    drained.add(node);
                    cluster.scaler.planner().drain(node);
                }
                default -> {
                    tell("deletes " + node);
                    platform.machines.values().stream()
                            .filter(machine -> machine.id.equals(node))
                            .forEach(machine -> platform.end(machine, cluster.now + 5 * Times.SECOND));
                }
            }
            return () -> {
                isStopped = false;
                platform.managedBy = "";
                platform.growTo(1, cluster.now);
            };
        }

        private void need(int replicas, int seconds) {
            tell("needs " + replicas);
            target = replicas;
            cluster.scale("shop", replicas);
            pass(seconds);
        }

        private void pass(int seconds) {
            for (long end = cluster.now + seconds * Times.SECOND; cluster.now < end; ) {
                List<SimulatedHost> served = serving();
                int ordered = platform.ordered;
                served.forEach(host -> host.callEndsMicros = cluster.now + 15 * Times.SECOND);
                step();

                if (!served.stream().allMatch(SimulatedHost::isReady)) {
                    check(serving().size() >= minimum, "Swell left fewer serving nodes than the minimum");
                }
                check(platform.ordered >= Math.min(ordered, minimum), "Swell wrote less than the minimum");
                check(!isStopped || platform.ordered == 0, "Swell undid the operator's stop");
                soundMicros = wastesNeededNode() ? soundMicros : cluster.now;
                check(cluster.now - soundMicros <= Times.MINUTE, "a needed node was out of service for a minute");
            }
        }

        private void step() {
            if (hasController) {
                cluster.step();
            } else {
                cluster.now += PooledCluster.STEP_MICROS;
                platform.advance(cluster.now);
                cluster.hosts().forEach(host -> host.advance(cluster.now));
            }
        }

        /** Requests need a node that is ready. Replicas need one that is not sealed, and a controller to start them. */
        private boolean wastesNeededNode() {
            boolean lacksReady = serving().size() < Math.max(minimum, target);
            boolean lacksReplicas = hasController && cluster.running("shop") < target;
            return own().stream()
                    .filter(host -> !drained.contains(host.id))
                    .anyMatch(host -> (lacksReady && !host.isReady()) || (lacksReplicas && host.sealed));
        }

        /** The platform's nodes that run and were not told to end. */
        private List<SimulatedHost> own() {
            return cluster.hosts().stream()
                    .filter(host -> !host.leaving && !cluster.outside.contains(host))
                    .toList();
        }

        private List<SimulatedHost> serving() {
            return own().stream().filter(SimulatedHost::isReady).toList();
        }

        private int replicasOnOwnNodes() {
            return own().stream().mapToInt(host -> host.running("shop").size()).sum();
        }

        private void check(boolean holds, String otherwise) {
            if (!holds) {
                throw new AssertionError(otherwise + ": " + story());
            }
        }

        private void tell(String event) {
            told.add(cluster.now / Times.SECOND + " s: " + event);
        }

        private String story() {
            StringBuilder story = new StringBuilder(String.join("; ", told));
            story.append("\nat " + cluster.now / Times.SECOND + " s "
                    + cluster.pool().troubles());
            cluster.pool()
                    .nodes()
                    .forEach(node -> story.append("\n  %s %s: %s".formatted(node.id(), node.state(), node.why())));
            return story.toString();
        }
    }
}

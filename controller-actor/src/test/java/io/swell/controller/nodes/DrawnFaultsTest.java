package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.SimulatedPlatform.Fate;
import io.swell.controller.nodes.SimulatedPlatform.Machine;
import io.swell.controller.nodes.machines.Times;
import io.swell.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each seed draws deployments, pools, and rounds of faults that overlap, while targets change and the controller fails over. The pool
 * {@code regular} always delivers. Nodes start in 10 s. {@code -Dseeds=2000} tries more.
 */
class DrawnFaultsTest {

    private static final String POOLS = """
            node-pool-defaults { resources.cpu = 2, max-nodes = 40, spare = 0, start-time = 10s, start-timeout = 1m, poll-interval = 1s }
            node-pools { a-spot.price-per-hour = 0.03, regular.price-per-hour = 0.09 }
            deployment-defaults { graceful-shutdown-timeout = 2s, autoscaling.look-back-period = 2s }
            """;
    private static final String LARGE = "node-pools.large { resources.cpu = 8, price-per-hour = 0.2 }\n";

    /** Each start of a node also takes a listing and the start of a replica. */
    private static final int THREE_STARTS = 3 * (10 + 3);

    private enum Fault {
        NO_CAPACITY,
        GROUP_AT_ITS_MAXIMUM,
        COUNT_RESET,
        MACHINE_TOO_MANY,
        NEW_NODES_NEVER_JOIN,
        NEW_NODES_CRASH,
        NEW_NODE_IS_SICK,
        NEW_NODES_HAVE_WRONG_IDS,
        TAKEN_BACK,
        FROZEN,
        DISK_FULL,
        CLASS_MISSING
    }

    @Test
    void replicasRunWithinThreeStartsNoServingMachineIsEndedAndThePriceSettles() {
        Seeds.check(Integer.getInteger("seeds", 6), random -> new Story(random).play());
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "22, a pool that orders one node at a time takes part in an exchange for several",
        "34, a lost node that is not needed does not cancel the order that is",
        "88, one old failed start does not call off every later move",
        "134, two half empty nodes on which starts fail are exchanged for one",
        "237, a pool in which only earlier nodes have joined is not preferred"
    })
    void rareStories(long seed, String what) {
        new Story(new SplittableRandom(seed)).play();
    }

    private static final class Story {
        private final SplittableRandom random;
        private final Map<String, Double> cpus = new TreeMap<>();
        private final Map<String, Integer> targets = new TreeMap<>();
        private final List<String> told = new ArrayList<>();
        private final PooledCluster cluster;
        private final SimulatedPlatform spot;

        Story(SplittableRandom random) {
            this.random = random;
            StringBuilder hocon = new StringBuilder(POOLS).append(random.nextInt(3) == 0 ? LARGE : "");
            for (int i = Seeds.between(random, 1, 4); i > 0; i--) {
                cpus.put("d" + i, List.of(0.5, 1.0, 2.0).get(random.nextInt(3)));
            }
            cpus.forEach((name, cpu) -> hocon.append("deployments.%s.resources.cpu = %s\n".formatted(name, cpu)));
            this.cluster = new PooledCluster(hocon.toString(), random.nextLong());
            this.spot = cluster.platform();
            cluster.hasRealStart = true;
            cpus.keySet().forEach(name -> cluster.update(name, name));
            tell(cluster.platforms.keySet() + ", cpus " + cpus);
        }

        void play() {
            cluster.run(5);
            cpus.keySet().forEach(this::rescale);
            cluster.run(random.nextInt(80));
            for (int round = Seeds.between(random, 1, 4); round > 0; round--) {
                playRound();
            }
            repair();
            cluster.run(1_500);

            double cpu = cpus.keySet().stream()
                    .mapToDouble(name -> cpus.getOrDefault(name, 0.0) * target(name))
                    .sum();
            assertThat(cluster.price()).as(this::story).isLessThanOrEqualTo(1.2 * 0.03 * Math.ceil(cpu / 2) + 1e-9);
            assertThat(cluster.platforms.values()).as(this::story).allMatch(platform -> platform.removedBusy.isEmpty());
            int launched = launched();
            cluster.orders.clear();
            assertThat(cluster.run(200).orders).as(this::story).isEmpty();
            assertThat(launched()).as(this::story).isEqualTo(launched);
            assertThat(allRun()).as(this::story).isTrue();
        }

        private void playRound() {
            if (random.nextInt(3) == 0) {
                tell("fail-over");
                cluster.failOver();
                cluster.run(6);
            }
            for (int i = Seeds.between(random, 1, 3); i > 0; i--) {
                strike(List.of(Fault.values()).get(random.nextInt(Fault.values().length)));
            }
            cpus.keySet().stream().filter(name -> random.nextBoolean()).forEach(this::rescale);
            for (int step = 0; step < 2 * THREE_STARTS && (step < 2 || !allRun()); step++) {
                cluster.step();
            }
            assertThat(allRun()).as(this::story).isTrue();
            cluster.run(random.nextInt(90));
            if (random.nextBoolean()) {
                repair();
            }
        }

        private void rescale(String deployment) {
            targets.put(deployment, random.nextInt(7));
            cluster.scale(deployment, target(deployment));
            tell(deployment + " to " + target(deployment));
        }

        private void strike(Fault fault) {
            tell(fault.name());
            switch (fault) {
                case NO_CAPACITY -> spot.quota = 0;
                case GROUP_AT_ITS_MAXIMUM -> spot.maximum = Math.max(1, spot.ordered);
                case COUNT_RESET -> spot.ordered = 0;
                case MACHINE_TOO_MANY -> spot.growTo(spot.live() + 1, cluster.now);
                case NEW_NODES_NEVER_JOIN -> doom(Fate.ISOLATED, Integer.MAX_VALUE);
                case NEW_NODES_CRASH -> doom(random.nextBoolean() ? Fate.CRASH_LOOP : Fate.EXIT, Integer.MAX_VALUE);
                case NEW_NODE_IS_SICK -> doom(Fate.SICK, 1);
                case NEW_NODES_HAVE_WRONG_IDS -> doom(Fate.MISNAMED, Integer.MAX_VALUE);
                case TAKEN_BACK -> victim().ifPresent(machine -> spot.end(machine, cluster.now));
                case FROZEN ->
                    victim().ifPresent(machine -> {
                        machine.isFrozen = true;
                        machine.host = null;
                    });
                case DISK_FULL -> victim().map(machine -> machine.host).ifPresent(host -> host.isSick = true);
                case CLASS_MISSING -> victim().map(machine -> machine.host).ifPresent(host -> host.lacksClassOf = "d1");
            }
        }

        private void doom(Fate fate, int nodes) {
            spot.fate = fate;
            spot.fateLasts = nodes;
        }

        /** A member of any pool. */
        private Optional<Machine> victim() {
            List<Machine> members = cluster.platforms.values().stream()
                    .flatMap(platform -> platform.machines.values().stream())
                    .filter(machine -> machine.host != null && !machine.isEnding())
                    .toList();
            Optional<Machine> victim =
                    members.isEmpty() ? Optional.empty() : Optional.of(members.get(random.nextInt(members.size())));
            victim.ifPresent(machine -> tell(machine.id));
            return victim;
        }

        /** The platform delivers again, and an operator ends the machines that Swell cannot match. Sick and frozen ones stay. */
        private void repair() {
            tell("repair");
            spot.quota = Integer.MAX_VALUE;
            spot.maximum = Integer.MAX_VALUE;
            spot.fate = Fate.JOIN;
            spot.machines.values().stream()
                    .filter(machine -> machine.fate == Fate.MISNAMED)
                    .forEach(machine -> spot.end(machine, cluster.now));
        }

        private int target(String deployment) {
            return targets.getOrDefault(deployment, 0);
        }

        private boolean allRun() {
            return cpus.keySet().stream().allMatch(name -> cluster.running(name) >= target(name));
        }

        private int launched() {
            return cluster.platforms.values().stream()
                    .mapToInt(platform -> platform.orders)
                    .sum();
        }

        private void tell(String event) {
            told.add(cluster.now / Times.SECOND + " s: " + event);
        }

        private String story() {
            StringBuilder story =
                    new StringBuilder(String.join("; ", told)).append("\nat " + cluster.now / Times.SECOND + " s");
            cluster.status().pools().forEach(pool -> {
                story.append("\n" + pool.name() + " " + pool.troubles());
                pool.nodes()
                        .forEach(node -> story.append("\n  %s %s, %.2f used: %s"
                                .formatted(node.id(), node.state(), node.used(), node.why())));
            });
            return story.toString();
        }
    }
}

package io.swell.controller.nodes;

import static io.swell.controller.nodes.CrashingCluster.BAD;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.id.DeploymentId;
import io.swell.testsupport.Seeds;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Each seed draws up to 200 deployments, and machines that are taken away or cut off. {@code -Dseeds=200} tries more. */
class DrawnCrashesTest {

    @Test
    void aCrashInTheStartCostsAtMostThreeNodes() {
        Seeds.check(10, random -> new Story(random).findCulprit(0, 3));
    }

    @Test
    void aLaterCrashCostsAtMostTenNodes() {
        Seeds.check(10, random -> new Story(random).findCulprit(Seeds.between(random, 1, 120), 10));
    }

    @Test
    void lostMachinesAloneRestrainNoDeployment() {
        Seeds.check(10, random -> new Story(random).loseMachines());
    }

    private static final class Story {
        private final SplittableRandom random;
        private final Map<String, Integer> sound = new TreeMap<>();
        private final CrashingCluster world;
        private final PooledCluster cluster;

        Story(SplittableRandom random) {
            this.random = random;
            int count = Seeds.between(random, 1, random.nextBoolean() ? 199 : 12);
            StringBuilder hocon = new StringBuilder(CrashingCluster.POOL)
                    .append("deployments.bad {}\ndeployment-defaults.resources.cpu = "
                            + Math.min(1, random.nextDouble(1, 12) / count));
            for (int i = 0; i < count; i++) {
                sound.put((random.nextBoolean() ? "a" : "c") + i, random.nextInt(8) == 0 ? 3 : 1);
            }
            sound.keySet().forEach(name -> hocon.append("\ndeployments." + name + " {}"));
            this.world = new CrashingCluster(hocon.toString(), random.nextLong());
            this.cluster = world.cluster;
            sound.forEach(cluster::scale);
        }

        void findCulprit(int lastsSeconds, int mostCrashes) {
            world.lastsSeconds = lastsSeconds;
            world.run(List.of(0, 40, 640).get(random.nextInt(3)));
            cluster.scale(BAD, Seeds.between(random, 1, 3));
            for (int second = 0; second < 2_000 && !world.everBlamed.contains(BAD); second++) {
                if (random.nextInt(150) == 0) {
                    loseOne();
                }
                world.run(1);
            }
            world.run(200);
            cluster.failOver();
            for (int second = 0; second < 100; second++) {
                world.run(1);
                assertThat(allRun()).as(this::story).isTrue();
            }
            assertThat(world.everBlamed).as(this::story).containsExactly(BAD);
            assertThat(world.view(BAD).detail())
                    .as(this::story)
                    .startsWith("crashes nodes")
                    .contains("exit code 134");
            assertThat(world.crashes).as(this::story).isLessThanOrEqualTo(mostCrashes);
        }

        void loseMachines() {
            world.run(90);
            for (int loss = 0; loss < 3; loss++) {
                loseOne();
                // The removal, a listing, the start of a node, and that of a replica.
                world.run(8 + 2 + 10 + 2);
                assertThat(allRun()).as(this::story).isTrue();
                assertThat(cluster.fleet.quarantine().restraints()).isEmpty();
                world.run(70);
            }
        }

        private void loseOne() {
            List<SimulatedHost> alive = cluster.hosts().stream()
                    .filter(host -> !host.isSilent && !host.leaving)
                    .toList();
            if (!alive.isEmpty()) {
                world.end(alive.get(random.nextInt(alive.size())), random.nextBoolean() ? 137 : 255);
            }
        }

        private boolean allRun() {
            return sound.entrySet().stream()
                    .allMatch(each -> cluster.fleet.running(new DeploymentId(each.getKey())) >= each.getValue());
        }

        private String story() {
            return "%d deployments, lasts %d s%n%s%n%s%n%s"
                    .formatted(
                            sound.size(),
                            world.lastsSeconds,
                            String.join("\n", world.story),
                            world.view(BAD),
                            cluster.pool().troubles());
        }
    }
}

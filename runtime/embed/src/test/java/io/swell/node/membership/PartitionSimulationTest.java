package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.membership.Founding.Contact;
import io.swell.testsupport.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Draws clusters, and two faults at a time. {@link ModelCluster} checks each second that no singleton runs twice, and {@link ModelCloud} that no
 * serving machine is terminated before it is replaced.
 */
class PartitionSimulationTest {

    @Test
    void aMinuteAfterAnyTwoFaultsOneControllerScales() {
        Seeds.check(80, random -> playTwoFaults(withPool(random.nextInt(1, 4), random.nextInt(1, 6), "", random)));
    }

    @Test
    void noSingletonRunsTwice() {
        Seeds.check(
                80,
                random -> playTwoFaults(withPool(
                        random.nextInt(1, 4), random.nextInt(2, 6), random.nextBoolean() ? "m" : "cmw", random)));
    }

    @Test
    void identicalPodsWithoutVolumesNeedNoOperator() {
        Seeds.check(40, random -> playTwoFaults(new ModelCluster(named("p", random.nextInt(1, 7)), "", random)));
    }

    /** A removal is the only way in which membership ends a JVM or its replicas. */
    @Test
    void noNodeOfTheApplicationIsRemovedWhateverHappensToTheControllerNodes() {
        Seeds.check(40, random -> {
            int controllers = random.nextInt(1, 4);
            ModelCluster cluster = withPool(controllers, controllers + random.nextInt(1, 3), "", random);
            for (int fault = 0; fault < 2; fault++) {
                strike(cluster, cluster.names().subList(0, controllers));
                cluster.run(Seeds.between(random, 0, 25));
            }
            assertHeals(cluster);

            assertThat(cluster.removed).as("%s", cluster).allMatch(name -> name.startsWith("c"));
            assertThat(cluster.cloud.terminated).isEmpty();
        });
    }

    private static ModelCluster withPool(int controllers, int machines, String singletons, SplittableRandom random) {
        return new ModelCluster(
                String.join(" ", named("c", controllers), named("w", random.nextInt(4)), named("m", machines)),
                singletons,
                random);
    }

    private static String named(String letter, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> letter + number)
                .collect(Collectors.joining(" "));
    }

    private static void playTwoFaults(ModelCluster cluster) {
        SplittableRandom random = cluster.random;
        for (int fault = 0; fault < 2; fault++) {
            List<String> names = cluster.names();
            switch (random.nextInt(10)) {
                case 0 ->
                    destroyMost(
                            cluster,
                            cluster.seeds.isEmpty() ? names.subList(0, names.size() - 1) : cluster.cloud.machines());
                case 1 ->
                    destroyMost(
                            cluster,
                            names.stream().filter(name -> name.startsWith("w")).toList());
                case 2 -> names.forEach(name -> cluster.kill(random.nextInt(2, 30), name));
                case 3, 4 -> strike(cluster, names.subList(0, Math.max(1, cluster.seeds.size())));
                default -> strike(cluster, names);
            }
            cluster.run(Seeds.between(random, 0, 25));
        }
        assertHeals(cluster);
    }

    private static void destroyMost(ModelCluster cluster, List<String> hosts) {
        hosts.stream().limit(hosts.size() / 2 + cluster.random.nextLong(1, 3)).forEach(cluster::destroy);
    }

    private static void strike(ModelCluster cluster, List<String> hosts) {
        SplittableRandom random = cluster.random;
        String one = hosts.get(random.nextInt(hosts.size()));
        String[] some = hosts.stream()
                .filter(host -> host.equals(one) || random.nextInt(3) == 0)
                .toArray(String[]::new);
        switch (random.nextInt(8)) {
            case 0 -> cluster.cutOff(Contact.REFUSED, some);
            case 1 -> cluster.cutOff(Contact.UNREACHABLE, some);
            case 2 -> cluster.breakLink(one, hosts.get(random.nextInt(hosts.size())));
            case 3 -> Stream.of(some).forEach(cluster::restart);
            case 4 -> cluster.kill(random.nextInt(2, 30), some);
            case 5 -> cluster.move(one);
            case 6 -> cluster.loseDisk(one);
            default -> cluster.pause(random.nextInt(150), one);
        }
    }

    private static void assertHeals(ModelCluster cluster) {
        cluster.run(cluster.random.nextInt(30, 200)).heal().run(60);
        assertThat(cluster.scalers()).as("controllers that scale:%n%s", cluster).hasSize(1);

        BooleanSupplier isWell =
                () -> cluster.isOneCluster() && cluster.cloud.machines().size() >= cluster.cloud.needed;
        for (int second = 0; second < 300 && !isWell.getAsBoolean(); second++) {
            cluster.run(1);
        }
        assertThat(isWell.getAsBoolean())
                .as("one cluster with all its machines:%n%s", cluster)
                .isTrue();
    }
}

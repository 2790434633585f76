package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.membership.Founding.Contact;
import io.swell.node.membership.Founding.Patience;
import io.swell.node.membership.OtherClusters.Side;
import io.swell.testsupport.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Three controller nodes and a pool's machine under random partitions, kills, lost disks and slow starts, a second at a time. Swell's
 * rules are the real ones; Akka's membership and the pool's start-timeout are a model.
 */
class PartitionSimulationTest {

    private static final List<Integer> SEEDS = List.of(0, 1, 2);
    private static final long REMOVAL_MILLIS = 10_000;
    private static final long START_TIMEOUT_MILLIS = 20_000;

    @Test
    void noMachineOfTheMajorityIsEndedAndOneClusterIsLeft() {
        Seeds.check(200, random -> {
            World world = new World(random, true).play();

            assertThat(world.wronglyEnded)
                    .as("machines of the majority that were ended")
                    .isZero();
            assertThat(world.clusters()).singleElement().satisfies(one -> assertThat(one.members)
                    .hasSize(3));
            assertThat(world.nodes).allMatch(world::hasProof);
        });
    }

    @Test
    void withoutTheProofTheSameFaultsEndSuchMachines() {
        assertThat(LongStream.rangeClosed(1, 200))
                .anyMatch(seed -> new World(new SplittableRandom(seed), false).play().wronglyEnded > 0);
    }

    /** What happens to connections between one node and the other two. */
    private enum Cut {
        NONE,
        DROPS,
        REJECTS,
        /** Only those to it are dropped. */
        ONE_WAY
    }

    private static final class Group {
        final long founded;
        final List<Node> members = new ArrayList<>();
        long seesMachineMillis;

        Group(long founded) {
            this.founded = founded;
            this.seesMachineMillis = founded;
        }
    }

    /** One process. */
    private static final class Node {
        final int id;
        final long startedMillis;
        final Quorum<Integer> quorum;
        final Founding<Integer> founding;
        final Confirmations<Integer> confirmations;
        long heardMillis;
        boolean isDead;

        @Nullable
        Group group;

        Node(int id, LastCluster<Integer> disk, long startedMillis) {
            this.id = id;
            this.startedMillis = startedMillis;
            this.quorum = new Quorum<>(id, SEEDS, disk);
            this.founding = new Founding<>(SEEDS, id, disk, Patience.of(Duration.ofSeconds(5)));
            this.confirmations = new Confirmations<>(id);
        }

        Side side(Group own) {
            return new Side(own.members.size(), own.founded, Optional.of(quorum.hasMajority()));
        }
    }

    private static final class World {
        final List<Node> nodes = new ArrayList<>();
        int wronglyEnded;

        private final SplittableRandom random;
        private final boolean needsProof;
        private Cut cut = Cut.NONE;
        private int cutOff;
        private long now;
        private @Nullable Group machineServes;

        World(SplittableRandom random, boolean needsProof) {
            this.random = random;
            this.needsProof = needsProof;
            SEEDS.forEach(id -> nodes.add(new Node(id, LastCluster.of(Set.of()), random.nextLong(30_000))));
        }

        World play() {
            for (int fault = 0; fault < 8; fault++) {
                cut = List.of(Cut.values()).get(random.nextInt(Cut.values().length));
                cutOff = random.nextInt(3);
                for (Node node : List.copyOf(nodes)) {
                    if (random.nextInt(3) == 0) {
                        restart(node, random.nextInt(4) == 0 ? LastCluster.of(Set.of()) : node.quorum.memory());
                    }
                }
                run(random.nextInt(5, 120));
            }
            cut = Cut.NONE;
            run(240);
            return this;
        }

        private void restart(Node node, LastCluster<Integer> disk) {
            node.isDead = true;
            nodes.set(node.id, new Node(node.id, disk, now + random.nextLong(1_000, 40_000)));
        }

        private void run(int seconds) {
            for (int second = 0; second < seconds; second++) {
                now += 1_000;
                for (Node node : List.copyOf(nodes)) {
                    Group group = node.group;
                    if (group != null) {
                        asMember(node, group);
                    } else if (now >= node.startedMillis) {
                        joinOrForm(node);
                    }
                }
                runPool();
            }
        }

        private Contact contact(Node from, Node to) {
            if (cut != Cut.NONE && from.id != to.id && (from.id == cutOff || to.id == cutOff)) {
                boolean connects = cut == Cut.ONE_WAY && from.id == cutOff;
                return cut == Cut.REJECTS ? Contact.REFUSED : connects ? Contact.SILENT : Contact.UNREACHABLE;
            }
            if (to.isDead || now < to.startedMillis) {
                return to.isDead || to.startedMillis - now > 20_000 ? Contact.REFUSED : Contact.SILENT;
            }
            return to.group == null ? Contact.OUTSIDE : Contact.IN_CLUSTER;
        }

        private void joinOrForm(Node node) {
            Map<Integer, Contact> contacts = new HashMap<>();
            nodes.stream()
                    .filter(other -> other.id != node.id)
                    .forEach(other -> contacts.put(other.id, contact(node, other)));
            Group group = node.founding.isDue(contacts, now) ? new Group(now + node.id) : null;
            for (Node other : nodes) {
                Group its = other.group;
                if (its != null
                        && contact(node, other) == Contact.IN_CLUSTER
                        && its.members.stream().noneMatch(member -> member.id == node.id)) {
                    group = its;
                }
            }
            if (group != null) {
                group.members.add(node);
                node.group = group;
                node.heardMillis = now;
            }
        }

        private void asMember(Node node, Group group) {
            Set<Integer> ids = new HashSet<>();
            group.members.forEach(member -> ids.add(member.id));
            node.quorum.observe(ids, Set.of());
            List<Node> side = group.members.stream()
                    .filter(member -> contact(node, member) == Contact.IN_CLUSTER)
                    .toList();
            side.forEach(member -> node.confirmations.confirmed(member.id, now));
            boolean loses = !group.members.contains(node);
            if (side.size() == group.members.size()) {
                node.heardMillis = now;
            } else if (!loses && now - node.heardMillis >= REMOVAL_MILLIS) {
                loses = 2 * side.size() <= group.members.size();
                if (!loses) {
                    group.members.retainAll(side);
                }
            }
            for (Node other : nodes) {
                Group its = other.group;
                if (its != null && !its.equals(group) && contact(node, other) == Contact.IN_CLUSTER) {
                    loses |= node.side(group).givesUpFor(other.side(its));
                }
            }
            if (loses) {
                node.quorum.removed();
                restart(node, node.quorum.memory());
            }
        }

        List<Group> clusters() {
            return nodes.stream()
                    .flatMap(node -> Optional.ofNullable(node.group).stream())
                    .distinct()
                    .toList();
        }

        boolean hasProof(Node node) {
            return now < node.confirmations.provedUntilMillis(node.quorum);
        }

        /** The machine joins the largest cluster if its own has ended. A controller ends it when it has missed it for too long. */
        private void runPool() {
            List<Group> clusters = clusters();
            if (machineServes == null || !clusters.contains(machineServes)) {
                machineServes = clusters.stream()
                        .reduce((one, other) -> size(other) > size(one) ? other : one)
                        .orElse(null);
            }
            for (Group group : clusters) {
                Node controller = group.members.get(0);
                if (group.equals(machineServes) || controller.isDead || (needsProof && !hasProof(controller))) {
                    group.seesMachineMillis = now;
                } else if (now - group.seesMachineMillis >= START_TIMEOUT_MILLIS) {
                    wronglyEnded += machineServes != null && size(machineServes) >= 2 ? 1 : 0;
                    machineServes = group;
                }
            }
        }

        private static long size(Group group) {
            return group.members.stream().filter(member -> !member.isDead).count();
        }
    }
}

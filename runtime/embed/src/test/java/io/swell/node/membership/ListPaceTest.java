package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ListPaceTest {

    @Test
    void withoutAControllerPodsListLessAndLessOftenAndStillAdmitItsSuccessor() {
        ModelCluster cluster =
                ModelCluster.of("p1").add("r1", 0).add("r2", 0).add("r3", 0).run(30);
        cluster.kill(ModelCluster.FOR_GOOD, "p1");

        int atFirst = listsInTenMinutes(cluster);
        assertThat(listsInTenMinutes(cluster)).isLessThan(atFirst).isBetween(1, 20);
        assertThat(cluster.destroy("p1").add("p2", 0).run(45).isOneCluster()).isTrue();
    }

    private static int listsInTenMinutes(ModelCluster cluster) {
        cluster.nodes().forEach(node -> node.lists = 0);
        return cluster.run(600).nodes().mapToInt(node -> node.lists).sum();
    }
}

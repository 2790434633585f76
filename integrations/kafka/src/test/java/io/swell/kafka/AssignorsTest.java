package io.swell.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.kafka.AssignorKind.Lagging;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class AssignorsTest {

    private static List<Lagging> lagging(int partitions, int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(number -> new Lagging(number, partitions, number))
                .toList();
    }

    @Test
    void withLagEverywhereEachPartitionIsOfUseWithAnyAssignor() {
        for (AssignorKind kind : AssignorKind.values()) {
            for (int partitions = 0; partitions <= 40; partitions++) {
                assertThat(kind.usefulMembers(lagging(
                                partitions, IntStream.range(0, partitions).toArray())))
                        .isEqualTo(partitions);
            }
        }
    }

    @Test
    void rangesPartNeitherTopicsNorNeighbours() {
        List<Lagging> fourTopicsOfThree =
                IntStream.range(0, 12).mapToObj(i -> new Lagging(i % 3, 3, i)).toList();

        assertThat(AssignorKind.RANGE.usefulMembers(fourTopicsOfThree)).isEqualTo(3);
        assertThat(AssignorKind.RANGE.usefulMembers(lagging(12, 0, 1, 2))).isEqualTo(1);
        assertThat(AssignorKind.RANGE.usefulMembers(lagging(11, 3, 7, 8))).isEqualTo(3);
        assertThat(AssignorKind.ROUND_ROBIN.usefulMembers(fourTopicsOfThree)).isEqualTo(12);
        assertThat(AssignorKind.ROUND_ROBIN.usefulMembers(lagging(12, 0, 3, 6))).isEqualTo(2);
    }

    @Test
    void partitionsWithLagGoToDifferentMembers() {
        List<TopicPartition> partitions = partitions("jobs", 9);
        Map<TopicPartition, Long> lags = Map.of(partitions.get(0), 5L, partitions.get(3), 9L, partitions.get(6), 7L);

        assertThat(LagAssignor.deal(partitions, lags, members(3)).values())
                .allSatisfy(share -> assertThat(share)
                        .hasSize(3)
                        .filteredOn(lags::containsKey)
                        .hasSize(1));
    }

    @Test
    void withoutLagEachPartitionHasOneOwnerAndSharesAreEven() {
        for (int members = 1; members <= 9; members++) {
            for (int count = 1; count <= 20; count++) {
                List<TopicPartition> partitions = partitions("jobs", count);
                var shares =
                        LagAssignor.deal(partitions, Map.of(), members(members)).values();
                int least = count / members;

                assertThat(shares.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(partitions);
                assertThat(shares).allSatisfy(share -> assertThat(share).hasSizeBetween(least, least + 1));
            }
        }
    }

    @Test
    void aMemberGetsOnlyTopicsThatItReads() {
        assertThat(LagAssignor.deal(
                        partitions("new", 2), Map.of(), Map.of("a", List.of("old"), "b", List.of("old", "new"))))
                .isEqualTo(Map.of("a", List.of(), "b", partitions("new", 2)));
    }

    private static List<TopicPartition> partitions(String topic, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
    }

    private static Map<String, List<String>> members(int count) {
        Map<String, List<String>> members = new HashMap<>();
        IntStream.range(0, count).forEach(number -> members.put("member" + number, List.of("jobs")));
        return members;
    }
}

package io.swell.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsumerSettingsTest {

    /** Valid settings, and further keys and values. */
    static ConsumerSettings settings(Object... more) {
        Map<String, Object> values = new HashMap<>();
        values.put("bootstrap.servers", "127.0.0.1:9092");
        values.put("group.id", "workers");
        values.put("key.deserializer", StringDeserializer.class);
        values.put("value.deserializer", StringDeserializer.class);
        for (int i = 0; i < more.length; i += 2) {
            values.put((String) more[i], more[i + 1]);
        }
        return new ConsumerSettings(Map.copyOf(values), List.of("jobs"));
    }

    @ParameterizedTest
    @CsvSource({
        "bootstrap.servers, ''",
        "group.id, ' '",
        "value.deserializer, no.such.Class",
        "auto.offset.reset, smallest",
        "isolation.level, serializable",
        "group.protocol, share",
        "group.remote.assignor, uniform",
        "partition.assignment.strategy, ''",
        "heartbeat.interval.ms, 45000",
        "max.poll.interval.ms, 999",
        "max.poll.records, 0",
        "share.acknowledgement.mode, explicit"
    })
    void refusesASettingThatCannotWorkByItsName(String key, String value) {
        assertThatThrownBy(() -> settings(key, value)).hasMessageContaining(key);
    }

    @Test
    void refusesASettingOfTheOtherProtocolByItsName() {
        assertThatThrownBy(() -> settings("group.protocol", "consumer", "session.timeout.ms", 10_000))
                .hasMessageContaining("session.timeout.ms");
    }

    @Test
    void keepsWhatTheUserHasSet() {
        ConsumerSettings settings = settings(
                "auto.offset.reset", "latest",
                "partition.assignment.strategy", List.of(RoundRobinAssignor.class),
                "schema.registry.url", "registry");

        assertThat(settings.forConsumer())
                .containsEntry("auto.offset.reset", "latest")
                .containsEntry("partition.assignment.strategy", List.of(RoundRobinAssignor.class))
                .containsEntry("schema.registry.url", "registry");
        assertThat(settings.assignor()).isEqualTo(AssignorKind.ROUND_ROBIN);
        assertThat(settings("group.protocol", "CONSUMER", "group.remote.assignor", "range")
                        .assignor())
                .isEqualTo(AssignorKind.RANGE);
    }

    @Test
    void otherClientsGetTheSecurityButNotTheInterceptors() {
        assertThat(settings("security.protocol", "SASL_SSL", "sasl.mechanism", "PLAIN", "interceptor.classes", "a.B")
                        .forConnection())
                .containsOnlyKeys("bootstrap.servers", "security.protocol", "sasl.mechanism");
    }

    @Test
    void theLeaseEndsBeforeTheGroupCanGiveUpAMember() {
        assertThat(settings().lease()).isEqualTo(Duration.ofSeconds(10));
        assertThat(settings("session.timeout.ms", 6_000).lease()).isEqualTo(Duration.ofSeconds(3));
        assertThat(settings("max.poll.interval.ms", 10_000).rebalanceWait()).isEqualTo(Duration.ofSeconds(6));
    }
}

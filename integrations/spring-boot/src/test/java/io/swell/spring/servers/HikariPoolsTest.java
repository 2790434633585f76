package io.swell.spring.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.IMetricsTracker;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class HikariPoolsTest {

    private record LaterPool(Object metricsTracker) {}

    private record LaterDelegate(IMetricsTracker renamed) {}

    @Test
    void aTrackerThatCannotBeFoundIsNotTakenForNone() {
        assertThatThrownBy(() -> HikariPools.trackerOf(new LaterPool(new LaterDelegate(new IMetricsTracker() {}))))
                .hasMessageContaining("LaterDelegate has no accessible field tracker");
    }

    @Test
    void aPoolWithoutATrackerCanGetOne() throws SQLException {
        try (HikariDataSource database = new HikariDataSource()) {
            database.setJdbcUrl("jdbc:h2:mem:untracked");
            database.getConnection().close();

            assertThat(HikariPools.trackerOf(database.getHikariPoolMXBean())).isNotNull();
        }
    }
}

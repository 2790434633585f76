package io.swell.spring.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.IMetricsTracker;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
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
    void aConnectionThatWasBorrowedBeforeTheTrackerIsNotTimed() throws SQLException {
        List<Long> holds = new ArrayList<>();
        try (HikariDataSource database = new HikariDataSource()) {
            database.setJdbcUrl("jdbc:h2:mem:borrowed");
            Connection early = database.getConnection();
            database.setMetricsTrackerFactory((name, statistics) -> new HikariPools.Waits(
                    new IMetricsTracker() {}, new HikariPools.Timing(nanos -> {}, holds::add), System.nanoTime()));
            early.close();
            assertThat(holds).isEmpty();

            database.getConnection().close();
            assertThat(holds).hasSize(1);
        }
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

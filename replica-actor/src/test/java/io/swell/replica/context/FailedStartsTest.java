package io.swell.replica.context;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.swell.shared.id.DeploymentId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class FailedStartsTest {

    private static final DeploymentId SEARCH = new DeploymentId("search");

    private final FailedStarts starts = new FailedStarts();

    @Test
    void logsTheFirstWithItsStackTraceAndOthersEverMoreRarely() {
        Logger logger = (Logger) LoggerFactory.getLogger("io.swell.replica");
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        logger.addAppender(logged);
        try {
            ReplicaLog log = new ReplicaLog("search#failed-starts");
            for (int i = 0; i < 2_880; i++) { // a day with a start each 30 s
                log.startFailed("no index", starts.failed(SEARCH, "v1"), new IllegalStateException("no index"));
            }
        } finally {
            logger.detachAppender(logged);
        }

        List<ILoggingEvent> events = logged.list.stream()
                .filter(event -> event.getFormattedMessage().contains("search#failed-starts"))
                .toList();
        assertThat(events).hasSize(12);
        assertThat(events.get(0).getThrowableProxy()).isNotNull();
        assertThat(events.subList(1, 12)).allMatch(event -> event.getThrowableProxy() == null);
        assertThat(events.get(11).getFormattedMessage())
                .isEqualTo("Replica failed: no index. replica=search#failed-starts failedStartsInARow=2048");
    }

    @Test
    void countsAnewAfterASuccessAndForAnotherVersion() {
        assertThat(starts.failed(SEARCH, "v1")).isEqualTo(1);
        assertThat(starts.failed(SEARCH, "v1")).isEqualTo(2);
        assertThat(starts.failed(new DeploymentId("other"), "v1")).isEqualTo(1);
        assertThat(starts.failed(SEARCH, "v2")).isEqualTo(1);
        starts.forget(SEARCH);
        assertThat(starts.failed(SEARCH, "v2")).isEqualTo(1);
    }
}

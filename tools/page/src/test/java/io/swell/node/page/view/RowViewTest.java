package io.swell.node.page.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentView.Observed;
import io.swell.shared.protocol.ClusterStatus.Explanation;
import io.swell.shared.protocol.ClusterStatus.Lateness;
import io.swell.testsupport.RecordBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class RowViewTest {

    private static RowView row(String health, String detail, double lateInHistory, Lateness lateness) {
        DeploymentView deployment = RecordBuilder.of(DeploymentView.class)
                .with("name", "payments")
                .with("policy", "ongoing-requests")
                .with("health", health)
                .with("detail", detail)
                .with("unmeasured", null)
                .with("lateness", lateness)
                .with("target", 3)
                .with("observed", new Observed(3, 0, 0, 0, 0))
                .with("hosts", List.of("a:1"))
                .with("reason", "limited to 3 by max-replicas")
                .with("explanation", Explanation.unknown("limited to 3 by max-replicas"))
                .build();
        return RowView.of(deployment, 60, lateInHistory);
    }

    @Test
    void onlyTheControllerDecidesWhatNeedsAttention() {
        assertThat(row("healthy", "", 0.4, new Lateness(100, 0, 0, "", false, "no message is late"))
                        .needsAttention())
                .isFalse();
    }

    @Test
    void aRowNamesItsTroubleAndCountsMessagesThatStillWait() {
        RowView row =
                row("degraded", "3 actors are stuck", 0, new Lateness(1_687, 1, 0, "actor", true, "all are late"));

        assertThat(row.needsAttention()).isTrue();
        assertThat(row.summary()).isEqualTo("3 actors are stuck");
        assertThat(row.late()).isEqualTo(1);
    }
}

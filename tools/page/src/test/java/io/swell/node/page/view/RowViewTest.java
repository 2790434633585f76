package io.swell.node.page.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentView.Observed;
import io.swell.testsupport.RecordBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class RowViewTest {

    /** A deployment without an SLO, with three replicas. */
    private static RowView row(int ongoing, int queued, double desired) {
        DeploymentView deployment = RecordBuilder.of(DeploymentView.class)
                .with("name", "payments")
                .with("policy", "ongoing-requests")
                .with("health", DeploymentView.HEALTHY)
                .with("ongoing", ongoing)
                .with("queued", queued)
                .with("desired", desired)
                .with("target", 3)
                .with("observed", new Observed(3, 0, 0, 0, 0))
                .with("hosts", List.of("a:1"))
                .with("reason", "limited to 3 by max-replicas")
                .build();
        return RowView.of(deployment, 60, 0.0, 0);
    }

    @Test
    void aDeploymentNeedsAttentionIfMostRequestsWaitForReplicasThatItDoesNotGet() {
        assertThat(row(381, 366, 58).needsAttention()).isTrue();
        assertThat(row(381, 366, 3).needsAttention()).as("all it wants").isFalse();
        assertThat(row(16, 1, 5.3).needsAttention()).as("few wait").isFalse();
    }
}

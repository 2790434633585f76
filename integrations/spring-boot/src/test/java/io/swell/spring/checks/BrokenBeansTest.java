package io.swell.spring.checks;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.spring.SwellDeployment;
import io.swell.spring.beans.DeploymentBean;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BrokenBeansTest {

    @SwellDeployment("orders")
    private static final class Orders {}

    private static final DeploymentBean ORDERS = new DeploymentBean(
            requireNonNull(Orders.class.getAnnotation(SwellDeployment.class)),
            "orders",
            Orders.class,
            Orders.class,
            Optional.empty());

    private final Exception databaseIsDown = new IllegalStateException("the database is down");
    private final AtomicLong nanos = new AtomicLong();
    private final BrokenBeans broken = new BrokenBeans(nanos::get);

    @Test
    void aFailureAtTheStartCountsUntilAReplicaRunsSomewhere() {
        broken.failed(ORDERS, databaseIsDown);

        assertThat(broken.whyNotReady(deployment -> false)).isPresent();
        assertThat(broken.whyNotReady(deployment -> true)).isEmpty();
    }

    @Test
    void aMissingPropertyCountsAlthoughOlderNodesRunTheDeployment() {
        broken.isIncomplete(ORDERS, "no mail.relay");

        assertThat(broken.whyNotReady(deployment -> true)).isPresent();
    }

    @Test
    void aFailureLongAfterTheStartLeavesTheNodeReady() {
        nanos.addAndGet(Duration.ofHours(5).toNanos());
        broken.failed(ORDERS, databaseIsDown);

        assertThat(broken.whyNotReady(deployment -> false)).isEmpty();
    }

    @Test
    void aFailureAfterASuccessLeavesTheNodeReady() {
        broken.created(ORDERS);
        broken.failed(ORDERS, databaseIsDown);

        assertThat(broken.whyNotReady(deployment -> false)).isEmpty();
    }
}

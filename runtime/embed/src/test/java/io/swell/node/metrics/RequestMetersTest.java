package io.swell.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.handle.reports.AnsweredRequest;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.trace.CallContext;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RequestMetersTest {

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final RequestMeters meters = new RequestMeters(registry, Buckets.USUAL, "shop"::equals);

    @Test
    void aServerHasOnlyTheCountersOfWhatCanHappenToIt() {
        call("shop");

        assertThat(registry.get("swell.requests").counters())
                .extracting(counter -> counter.getId().getTag("outcome"))
                .containsExactlyInAnyOrder("completed", "handler_failed", "queue_full");
        assertThat(registry.getMeters())
                .allMatch(meter -> meter.getId().getName().startsWith("swell.request"));
    }

    @Test
    void removesTheMetersOfADeploymentThatIsNoLongerCalled() {
        call("removed");
        call("echo");
        meters.forgetUnused();
        assertThat(deployments()).containsExactlyInAnyOrder("removed", "echo");

        call("echo");
        meters.forgetUnused();
        assertThat(deployments()).containsExactly("echo");
        assertThat(registry.get("swell.requests")
                        .tag("outcome", "completed")
                        .counter()
                        .count())
                .isEqualTo(2);
    }

    @Test
    void ofManyDeploymentsTheLaterOnesGetTheirZeroCountersWithTheNextRefresh() {
        for (int i = 0; i < RequestMeters.MOST_COMPLETED_AT_ONCE; i++) {
            call("early-" + i);
        }
        call("late");
        int whole = registry.find("swell.requests")
                .tag("deployment", "early-0")
                .counters()
                .size();
        assertThat(registry.get("swell.requests").tag("deployment", "late").counters())
                .hasSize(1);

        meters.complete();

        assertThat(registry.get("swell.requests").tag("deployment", "late").counters())
                .hasSizeGreaterThan(1)
                .hasSize(whole);
    }

    @Test
    void countsRetriesAndRefusalsByReason() {
        meters.happened(new DeploymentId("echo"), CallEvent.RETRY_UNREACHABLE);

        assertThat(registry.get("swell.retries")
                        .tag("reason", "unreachable")
                        .counter()
                        .count())
                .isOne();
        assertThat(registry.get("swell.refusals")
                        .tag("reason", "retry_budget")
                        .counter()
                        .count())
                .isZero();
    }

    private void call(String deployment) {
        meters.answered(completed(deployment));
    }

    static AnsweredRequest completed(String deployment) {
        return new AnsweredRequest(
                new DeploymentId(deployment),
                true,
                CallContext.NONE,
                new Completed("x"),
                1_000,
                2_000,
                false,
                /* isUnexplained= */ false);
    }

    private Set<String> deployments() {
        return registry.getMeters().stream()
                .map(meter -> String.valueOf(meter.getId().getTag("deployment")))
                .collect(Collectors.toSet());
    }
}

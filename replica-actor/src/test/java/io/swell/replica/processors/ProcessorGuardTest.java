package io.swell.replica.processors;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.replica.processors.ProcessorGuard.Tenant;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A host with two processors, and deployments of 100 slots. */
class ProcessorGuardTest {

    private static final DeploymentId HEAVY = new DeploymentId("heavy");
    private static final DeploymentId OTHER = new DeploymentId("other");

    private ProcessorGuard guard = new ProcessorGuard(true);

    private static Tenant tenant(DeploymentId id, int ongoing, double declared, double cpu, double waiting) {
        return new Tenant(id, 20, 100, 0, ongoing, declared, new ThreadGauge.Reading(cpu, waiting));
    }

    private HostUse observe(int times, double cpu, Tenant... tenants) {
        ProcessGauge.Reading process = new ProcessGauge.Reading(2, cpu, 100, 400);
        for (int i = 1; i < times; i++) {
            guard.observe(process, List.of(tenants));
        }
        return guard.observe(process, List.of(tenants));
    }

    @Test
    void limitsTheDeploymentThatUsesMoreThanItDeclares() {
        observe(1, 2, tenant(HEAVY, 100, 0.1, 1.6, 98), tenant(OTHER, 20, 0.5, 0.3, 19));

        assertThat(guard.limit(HEAVY).orElseThrow()).isBetween(4, 5);
        assertThat(guard.limit(OTHER)).isEmpty();
    }

    @Test
    void leavesOneComputingCallPerProcessorWhileABusyNodeAdmitsAnother() {
        observe(1, 2, tenant(HEAVY, 6, 1, 1.9, 4.1));
        assertThat(guard.limit(HEAVY)).isEmpty();

        guard.makeRoomForAdmission();
        observe(1, 2, tenant(HEAVY, 6, 1, 1.9, 4.1));
        observe(3, 2, tenant(HEAVY, 2, 1, 1.5, 0.4));
        assertThat(guard.limit(HEAVY)).hasValue(2);

        observe(1, 2, tenant(HEAVY, 2, 1, 1.5, 0.4));
        assertThat(guard.limit(HEAVY)).isEmpty();
    }

    @Test
    void anAdmissionLimitsNothingWhileTheNodeHasCpuLeft() {
        guard.makeRoomForAdmission();
        observe(1, 1.2, tenant(HEAVY, 6, 1, 1.1, 2));

        assertThat(guard.limit(HEAVY)).isEmpty();
    }

    @Test
    void protectsTheNodeAlsoFromADeploymentThatDeclaresAllOfIt() {
        observe(1, 2, tenant(HEAVY, 100, 1, 1.9, 98.1));

        assertThat(guard.limit(HEAVY)).hasValue(8);
    }

    /**
     * Plays seconds in which {@code heavy} computes in so many calls as it may, beside a neighbour that needs half a processor. Returns
     * how many times as long the neighbour's calls took at the end.
     */
    private double playBurst(int seconds, int calls) {
        double slowdown = 1;
        for (int second = 0; second < seconds; second++) {
            int running = Math.min(calls, guard.limit(HEAVY).orElse(calls));
            slowdown = Math.max(1, running / 1.5);
            double cpu = running / slowdown;
            observe(
                    1,
                    cpu + 0.5,
                    tenant(HEAVY, running, 0.5, cpu, running - cpu),
                    tenant(OTHER, (int) Math.ceil(0.5 * slowdown), 0.5, 0.5, 0.5 * (slowdown - 1)));
        }
        return slowdown;
    }

    @Test
    void aBurstGetsTheProcessorsThatItsNeighboursLeave() {
        playBurst(300, 0);

        assertThat(playBurst(1, 10)).isGreaterThan(6);
        assertThat(playBurst(4, 10)).isLessThan(1.5);
        assertThat(playBurst(60, 10)).isLessThan(1.5);
        assertThat(guard.limit(HEAVY)).hasValue(2);
        assertThat(guard.limit(OTHER)).isEmpty();

        playBurst(10, 0);
        assertThat(guard.limit(HEAVY)).isEmpty();
    }

    @Test
    void aLoadThatLastsIsUsualInTheEnd() {
        playBurst(600, 0);
        playBurst(1_200, 6);

        assertThat(guard.limit(HEAVY).orElse(6)).isGreaterThan(2);
    }

    @Test
    void aBurstWithoutNeighboursHasItsNodeToItself() {
        observe(300, 0.1, tenant(HEAVY, 1, 0.5, 0.1, 0));
        observe(30, 2, tenant(HEAVY, 10, 0.5, 2, 8));

        assertThat(guard.limit(HEAVY)).isEmpty();
    }

    @Test
    void claimsNoLimitForReplicasThatCannotObeyOne() {
        observe(1, 2, new Tenant(HEAVY, 20, 0, 0, 100, 0.1, new ThreadGauge.Reading(1.9, 98)));

        assertThat(guard.limit(HEAVY)).isEmpty();
    }

    @Test
    void whenTurnedOffItLimitsNothingAndStillReportsTheUse() {
        guard = new ProcessorGuard(false);

        HostUse use = observe(20, 2, tenant(HEAVY, 100, 0.1, 1.9, 98));

        assertThat(guard.limit(HEAVY)).isEmpty();
        assertThat(use.usedUp()).isTrue();
    }

    @Test
    void requestsThatMostlyWaitForSomethingElseKeepMoreSlots() {
        observe(1, 2, tenant(HEAVY, 100, 0.1, 2, 18));

        assertThat(guard.limit(HEAVY)).hasValue(40);
    }

    @Test
    void theLimitEndsWithTheLoad() {
        observe(1, 2, tenant(HEAVY, 100, 0.1, 2, 98));
        observe(10, 2, tenant(HEAVY, 8, 0.1, 2, 6));
        assertThat(guard.limit(HEAVY)).hasValue(8);

        observe(4, 0.2, tenant(HEAVY, 1, 0.1, 0.1, 0));

        assertThat(guard.limit(HEAVY)).isEmpty();
    }

    @Test
    void theLimitOfAWaitingServiceEndsThoughOtherProcessesKeepTheMachineBusy() {
        observe(1, 2, tenant(HEAVY, 100, 0.1, 2, 52));
        assertThat(guard.limit(HEAVY)).hasValue(15);

        observe(3, 0.5, tenant(HEAVY, 15, 0.1, 0.35, 8));

        assertThat(guard.limit(HEAVY)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "waits for a database, 100, 0.05, 0",
        "uses far more than it declares, 2, 1.5, 0.1",
        "fills the processors with a few threads, 10, 1.95, 8",
        "shares the machine with another process, 100, 0.3, 6",
        "waits for a database on a crowded machine, 100, 0.1, 25",
        "computes a little on a crowded machine, 100, 0.4, 25"
    })
    void limitsNoDeploymentThat(String load, int ongoing, double cpu, double waiting) {
        observe(60, cpu, tenant(HEAVY, ongoing, 0.01, cpu, waiting));

        assertThat(guard.limit(HEAVY)).as(load).isEmpty();
    }

    @Test
    void processorsAreUsedUpOnlyAfterSomeSeconds() {
        Tenant[] tenants = {tenant(HEAVY, 6, 0.1, 1.8, 4), tenant(OTHER, 3, 0.1, 0.1, 2.5)};
        assertThat(observe(4, 2, tenants).usedUp()).isFalse();

        HostUse use = observe(20, 2, tenants);

        assertThat(use)
                .isEqualTo(new HostUse(
                        2,
                        2,
                        true,
                        100,
                        400,
                        List.of(
                                new HostUse.Share(HEAVY, 20, 1.8, true, 0, 5.999, 3.999, 0),
                                new HostUse.Share(OTHER, 20, 0.1, false, 0, 2.999, 2.5, 0))));
        assertThat(observe(10, 0.1).usedUp()).isFalse();
    }

    @Test
    void otherProcessesUseUpTheProcessorsOnlyOfRequestsThatMostlyWaitForOne() {
        assertThat(observe(20, 0.3, tenant(HEAVY, 100, 0.1, 0.2, 10)).usedUp()).isFalse();
        assertThat(observe(20, 0.3, tenant(HEAVY, 12, 0.1, 0.2, 10)).usedUp()).isTrue();
    }

    @Test
    void slotsStayWhereRequestsRunAndFreeOnesAreSpread() {
        assertThat(ProcessorGuard.divide(4, new int[] {0, 3, 0, 0}, 2)).containsExactly(0, 3, 1, 0);
        assertThat(ProcessorGuard.divide(4, new int[] {5, 5, 5}, 1)).containsExactly(0, 4, 0);
        assertThat(ProcessorGuard.divide(7, new int[] {0, 0, 0}, 0)).containsExactly(3, 2, 2);
    }
}

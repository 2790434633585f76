package io.swell.controller;

import static io.swell.controller.ControllerFixture.ECHO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Offset.offset;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.cluster.typed.Cluster;
import io.swell.controller.cycle.cluster.ControllerHosts;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.load.ServiceTimes;
import io.swell.shared.protocol.ChangeAnswer;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import io.swell.shared.protocol.ControllerCommand.SayGoodbye;
import io.swell.shared.protocol.HistoryAnswer;
import io.swell.shared.protocol.HistoryCommand;
import io.swell.shared.protocol.HistoryCommand.GetHistory;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.protocol.history.DeploymentHistory.Measure;
import io.swell.shared.protocol.history.ReplayHistory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HistoryActorTest {

    private final ControllerFixture cluster = new ControllerFixture();
    private final TestProbe<HistoryAnswer> asker = cluster.kit.createTestProbe(HistoryAnswer.class);

    @AfterEach
    void stop() {
        cluster.close();
    }

    private HistoryAnswer lastMinutes(ActorRef<HistoryCommand> keeper) {
        keeper.tell(new GetHistory(List.of(), "", 60_000, 3, asker.getRef()));
        return asker.receiveMessage(Duration.ofSeconds(20));
    }

    private HistoryAnswer await(ActorRef<HistoryCommand> keeper, Consumer<HistoryAnswer> expectation) {
        return asker.awaitAssert(Duration.ofSeconds(20), Duration.ofMillis(20), () -> {
            HistoryAnswer latest = lastMinutes(keeper);
            expectation.accept(latest);
            return latest;
        });
    }

    private ActorRef<HistoryCommand> startHistory() {
        ControllerHosts.startHistory(cluster.kit.system());
        return ControllerHosts.history(
                cluster.kit.system(), Cluster.get(cluster.kit.system()).selfMember());
    }

    /** Advances time, then sends a message so that the controller publishes its load. */
    private void pass(int seconds, ActorRef<ControllerCommand> controller) {
        cluster.status(controller); // earlier messages have been processed
        cluster.clock.advance(Duration.ofSeconds(seconds));
        cluster.report(controller, List.of());
    }

    /** Starts a controller and waits until the history has its load of seven queued requests. */
    private ActorRef<ControllerCommand> startController(ActorRef<HistoryCommand> keeper) {
        ActorRef<ControllerCommand> controller = cluster.start();
        cluster.introduced(controller);
        cluster.push(controller, cluster.queued(1, 0, 7));
        pass(3, controller);
        await(
                keeper,
                latest -> assertThat(latest.found()).as("the first sample").hasSize(1));
        return controller;
    }

    /** A report that seven requests have waited for this long and two more have arrived. */
    private MetricsReport nineQueuedAfter(int seconds) {
        LoadColumns later = LoadColumns.ofSize(1);
        later.set(0, 0, 1, new LoadSnapshot(9, 0, 7_000_000L * seconds, 0, 9, 0, 0, 0, 0));
        return cluster.report(2, 1, PackedLoad.of(later));
    }

    @Test
    void returnsTheLoadThatTheControllerOfItsProcessMeasured() {
        ActorRef<HistoryCommand> keeper = startHistory();
        ActorRef<ControllerCommand> controller = startController(keeper);
        pass(3, controller);
        cluster.push(controller, nineQueuedAfter(6));
        pass(3, controller);

        HistoryAnswer answer = await(keeper, latest -> {
            assertThat(latest.found()).hasSize(1);
            assertThat(latest.found().get(0).total(Measure.ONGOING)).isCloseTo(7 * 6 + 9 * 3, offset(0.01));
        });
        assertThat(answer.found().get(0).deployment()).isEqualTo(ECHO);
        assertThat(answer.found().get(0).total(Measure.ARRIVALS)).isCloseTo(2, offset(0.001));
        assertThat(answer.last()).isTrue();
        assertThat(answer.knownMillis()).isGreaterThan(answer.sinceMillis());
    }

    @Test
    void aChangeAfterASteadyMinuteDoesNotCauseAPeak() {
        ActorRef<HistoryCommand> keeper = startHistory();
        ActorRef<ControllerCommand> controller = startController(keeper);
        long startMillis = lastMinutes(keeper).knownMillis();
        pass(60, controller);
        await(keeper, latest -> assertThat(latest.knownMillis()).isEqualTo(startMillis + 60_000));

        cluster.push(controller, nineQueuedAfter(63));
        pass(3, controller);

        HistoryAnswer answer = await(
                keeper,
                latest -> assertThat(latest.found().get(0).total(Measure.ONGOING))
                        .isCloseTo(7 * 63 + 9 * 3, offset(0.01)));
        assertThat(answer.found().get(0).total(Measure.ARRIVALS)).isCloseTo(2, offset(0.001));
    }

    @Test
    void theLoadOfAProcessEndsWhenItLeaves() {
        ActorRef<HistoryCommand> keeper = startHistory();
        ActorRef<ControllerCommand> controller = startController(keeper);
        long startMillis = lastMinutes(keeper).knownMillis();
        controller.tell(new SayGoodbye(cluster.process));
        pass(3, controller);
        await(keeper, latest -> assertThat(latest.knownMillis()).isEqualTo(startMillis + 3_000));
        pass(60, controller);

        HistoryAnswer answer =
                await(keeper, latest -> assertThat(latest.knownMillis()).isEqualTo(startMillis + 63_000));
        assertThat(answer.found().get(0).total(Measure.ONGOING)).isCloseTo(7 * 3, offset(1.0));
    }

    @Test
    void forgetsADeploymentThatWasRemoved() {
        ActorRef<HistoryCommand> keeper = startHistory();
        ActorRef<ControllerCommand> controller = startController(keeper);

        controller.tell(new ChangeDeployment(
                ECHO,
                ChangeDeployment.NONE,
                ChangeDeployment.ANY,
                false,
                0,
                0,
                cluster.kit.createTestProbe(ChangeAnswer.class).getRef()));
        pass(3, controller);

        await(keeper, latest -> assertThat(latest.found()).isEmpty());
    }

    @Test
    void returnsArrivalsAndServiceTimesForAReplay() {
        ActorRef<HistoryCommand> keeper = startHistory();
        ActorRef<ControllerCommand> controller = startController(keeper);
        ServiceTimes times = new ServiceTimes(ECHO, 0.004, new int[] {0, 4});

        keeper.tell(new HistoryCommand.KeepCopy(
                List.of(), List.of(), List.of(new HistoryCommand.Served(1, List.of(times)))));
        cluster.push(controller, nineQueuedAfter(3));
        pass(3, controller);
        await(
                keeper,
                latest -> assertThat(latest.found().get(0).total(Measure.ARRIVALS))
                        .isPositive());
        keeper.tell(GetHistory.forReplay(ECHO, asker.getRef()));

        ReplayHistory replay =
                asker.receiveMessage(Duration.ofSeconds(20)).replays().get(0);
        assertThat(Arrays.stream(replay.arrivals()).sum()).isEqualTo(2);
        assertThat(replay.serviceWeights()).containsExactly(0, 4);
    }
}

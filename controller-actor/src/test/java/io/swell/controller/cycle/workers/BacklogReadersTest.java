package io.swell.controller.cycle.workers;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import io.swell.controller.BareController;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.BacklogCommand;
import io.swell.shared.protocol.BacklogCommand.ReadBacklog;
import io.swell.shared.protocol.BacklogOffer;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ControllerCommand.BacklogReading;
import io.swell.shared.protocol.ControllerCommand.WorkerHealth;
import io.swell.shared.report.ProcessReports;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BacklogReadersTest {

    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final DeploymentId CARTS = new DeploymentId("carts");

    private final ControllerState state = BareController.state(KIT);
    private final BacklogReaders readers = new BacklogReaders(state, (id, target) -> {});
    private final ProcessId first = ProcessId.of("first", 1);
    private final ProcessId second = ProcessId.of("second", 2);

    @BeforeEach
    void deploy() {
        DeploymentConfig config = DeploymentText.read(CARTS, "{\"hosted\":false,\"autoscaling\":{}}");
        state.specs().put(config, new AppliedStatus(1, 0, AppliedStatus.Trial.NONE, ""));
        state.autoscaler().deploy(CARTS, config.autoscaling(), 1, 0);
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void namesAnotherReaderOnlyWhenTheFirstIsSilent() {
        assertThat(offer(first, 0, size(4))).isPresent();
        assertThat(offer(second, 4, BacklogReading.NONE)).isEmpty();
        readers.withdraw(first, CARTS);
        assertThat(offer(second, 5, BacklogReading.NONE)).isPresent();
        assertThat(offer(first, 6, size(4))).isEmpty();
        assertThat(trouble()).isEqualTo("no process reads the backlog");
    }

    @Test
    void replacesAReaderThatKeepsFailingAndStillSaysWhy() {
        offer(first, 0, size(4));
        for (int time = 1; time <= 30; time++) {
            offer(first, time, BacklogReading.failed("refused"));
        }

        assertThat(offer(second, 30, BacklogReading.NONE)).isPresent();
        assertThat(trouble()).isEqualTo("refused");
    }

    @Test
    void aProblemNamesTheKeyOfAConfiguredTextThatItQuotes() {
        state.specs().put(DeploymentText.read(CARTS, """
                                {"hosted":false,"autoscaling":{},"handler-config":{"url":"redis://me:word@cache"}}"""), new AppliedStatus(2, 0, AppliedStatus.Trial.NONE, ""));

        offer(first, 0, BacklogReading.failed("no connection to redis://me:word@cache"));

        assertThat(trouble()).isEqualTo("no connection to <handler-config.url>");
    }

    @Test
    void repeatsASavedTargetUntilTheSizeAgrees() {
        state.autoscaler().adopt(CARTS, 16);

        assertThat(List.of(ordered(4), ordered(4), ordered(16))).containsExactly(16, 16, BacklogCommand.NO_SIZE);
    }

    @Test
    void beginsWithTheSizeThatItFinds() {
        assertThat(ordered(8)).isEqualTo(BacklogCommand.NO_SIZE);
        assertThat(state.autoscaler().target(CARTS)).isEqualTo(8);
    }

    @Test
    void ordersAllowedSizesOnly() {
        state.autoscaler().adopt(CARTS, 12);

        assertThat(ordered(4)).isEqualTo(8);
        assertThat(trouble()).isEqualTo("12 is not an allowed size, so it gets 8");
    }

    @Test
    void adaptiveLearnsHowLongAnOrderedGrowthTakes() {
        state.autoscaler()
                .deploy(
                        DeploymentText.read(CARTS, "{\"hosted\":false,\"autoscaling\":{\"slo\":{\"wait\":\"1s\"}}}"),
                        0);
        offer(first, 0, size(4));
        state.autoscaler().adopt(CARTS, 8);
        offer(first, 5, size(4));
        offer(first, 15, size(4));
        offer(first, 25, size(8));
        offer(first, 26, size(16)); // a growth without a command is not timed

        ProcessReports reports = new ProcessReports(
                first, SwellSettings.fromConfig(ConfigFactory.load()).metricsPusher(), 0);
        reports.register(new HandleId(CARTS, 1), new LoadMeter(0));
        state.autoscaler().load().admit(first, true, true);
        reports.collect(0).forEach(report -> state.autoscaler().load().record(report, 26_000_000));
        state.autoscaler().decide(26_000_000);
        state.autoscaler().decide(28_000_000);

        assertThat(state.autoscaler().explain(CARTS, 28_000_000).basis().followed())
                .contains("a replica starts in 20 s");
    }

    private String trouble() {
        return state.autoscaler().of(CARTS).queue().trouble();
    }

    private int ordered(int present) {
        return offer(first, 0, size(present)).orElseThrow().size();
    }

    private static BacklogReading size(int size) {
        return new BacklogReading("", Integer.MAX_VALUE, 0, size, List.of(4, 8, 16), "");
    }

    private Optional<ReadBacklog> offer(ProcessId process, long seconds, BacklogReading reading) {
        return readers.take(
                process,
                new BacklogOffer(
                        CARTS,
                        true,
                        false,
                        Optional.of(reading),
                        WorkerHealth.NONE,
                        Optional.empty(),
                        Optional.empty()),
                seconds * 1_000_000);
    }
}

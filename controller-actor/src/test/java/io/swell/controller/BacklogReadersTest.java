package io.swell.controller;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.BacklogCommand;
import io.swell.shared.protocol.BacklogCommand.ReadBacklog;
import io.swell.shared.protocol.BacklogCommand.StandBy;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ControllerCommand.BacklogReading;
import io.swell.shared.protocol.ControllerCommand.OfferBacklog;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BacklogReadersTest {

    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final DeploymentId CARTS = new DeploymentId("carts");

    private final ControllerState state = BareController.state(KIT);
    private final BacklogOffers readers = new BacklogOffers(state, (id, target) -> {});
    private final TestProbe<BacklogCommand> first = KIT.createTestProbe();
    private final TestProbe<BacklogCommand> second = KIT.createTestProbe();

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
        assertThat(offer(first, 0, size(4))).isInstanceOf(ReadBacklog.class);
        assertThat(offer(second, 4, BacklogReading.NONE)).isInstanceOf(StandBy.class);
        assertThat(offer(second, 5, BacklogReading.NONE)).isInstanceOf(ReadBacklog.class);
        assertThat(offer(first, 6, size(4))).isInstanceOf(StandBy.class);
        assertThat(trouble()).isEqualTo("no process reads the backlog");
    }

    @Test
    void replacesAReaderThatKeepsFailingAndStillSaysWhy() {
        offer(first, 0, size(4));
        for (int time = 1; time <= 30; time++) {
            offer(first, time, BacklogReading.failed("refused"));
        }

        assertThat(offer(second, 30, BacklogReading.NONE)).isInstanceOf(ReadBacklog.class);
        assertThat(trouble()).isEqualTo("refused");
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

    private String trouble() {
        return state.autoscaler().of(CARTS).queue().trouble();
    }

    private int ordered(int present) {
        return ((ReadBacklog) offer(first, 0, size(present))).size();
    }

    private static BacklogReading size(int size) {
        return new BacklogReading("", Integer.MAX_VALUE, 0, size, List.of(4, 8, 16), "");
    }

    private BacklogCommand offer(TestProbe<BacklogCommand> process, long seconds, BacklogReading reading) {
        readers.check(seconds * 1_000_000);
        readers.take(
                new OfferBacklog(CARTS, true, false, reading, Optional.empty(), Optional.empty(), process.getRef()),
                seconds * 1_000_000);
        return process.receiveMessage();
    }
}

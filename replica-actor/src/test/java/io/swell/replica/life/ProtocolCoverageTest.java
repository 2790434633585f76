package io.swell.replica.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.replica.PromisedHandler;
import io.swell.replica.context.ReplicaNews;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.testsupport.Messages;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Akka's builders do not check that every message has a handler; the other tests send each of these. */
final class ProtocolCoverageTest {

    @Test
    void theTestsCoverEveryHostCommand() {
        assertThat(HostCommand.class.getPermittedSubclasses())
                .containsExactlyInAnyOrder(
                        HostCommand.IntroduceController.class,
                        HostCommand.StartReplica.class,
                        HostCommand.DrainReplica.class,
                        HostCommand.SealHost.class,
                        HostCommand.ReconfigureReplica.class,
                        HostCommand.StopReplica.class,
                        HostCommand.CountRequests.class,
                        HostCommand.SetSlots.class,
                        HostCommand.SetJobsPerCore.class,
                        HostCommand.CheckHandlers.class,
                        HostCommand.ReportReceived.class,
                        HostCommand.Local.class);
    }

    @Test
    void theTestsCoverEveryReplicaCommand() {
        assertThat(Set.of(ReplicaCommand.class.getPermittedSubclasses()))
                .isEqualTo(Set.of(
                        ReplicaCommand.Execute.class,
                        ReplicaCommand.Abandon.class,
                        ReplicaCommand.Inquire.class,
                        ReplicaCommand.GetActor.class,
                        ReplicaCommand.DeclineSlot.class,
                        ReplicaCommand.Local.class));
    }

    @Test
    void replicasAnswerAnAbandonInEveryPhase() {
        try (ReplicaFixture fixture = new ReplicaFixture()) {
            PromisedHandler handler = new PromisedHandler();
            var replica = fixture.start(context -> handler);
            var abandon = Messages.abandon(9, fixture.handle.getRef());

            replica.tell(abandon);
            fixture.handle.expectMessage(new RequestUnknown(9));
            handler.start.complete(null);
            fixture.host.expectMessage(new ReplicaNews.Started(ReplicaFixture.REPLICA));
            replica.tell(abandon);
            fixture.handle.expectMessage(new RequestUnknown(9));
            replica.tell(ReplicaActor.Order.DRAIN);
            replica.tell(abandon);
            fixture.handle.expectMessage(new RequestUnknown(9));
            replica.tell(ReplicaActor.Order.STOP);
            replica.tell(abandon);
            fixture.handle.expectMessage(new RequestUnknown(9));
            handler.stop.complete(null);
            fixture.host.expectMessage(new ReplicaNews.Drained(ReplicaFixture.REPLICA));
            fixture.host.expectTerminated(replica);
        }
    }
}

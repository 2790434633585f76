package io.swell.replica.host;

import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.DRAINED;
import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.DRAINING;
import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.TestProbe;
import io.swell.replica.PromisedHandler;
import io.swell.replica.TestSystems;
import io.swell.replica.context.ReplicaNews;
import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A host whose node belongs to a pool. */
final class ReplicaHostPoolTest {

    private static final ReplicaId A = TestSystems.replica("a");
    private static final ReplicaHostSettings IN_POOL = new ReplicaHostSettings(
            TestSystems.SETTINGS.resources(),
            Duration.ofSeconds(1),
            TestSystems.SETTINGS.dispatcher(),
            Duration.ofMinutes(1),
            "general",
            "pod-1",
            "",
            true,
            false,
            Duration.ofSeconds(60),
            false);

    private final HostFixture fixture = new HostFixture(IN_POOL).introduced();
    private final TestProbe<HandleCommand> handle = fixture.kit.createTestProbe(HandleCommand.class);

    @AfterEach
    void close() {
        fixture.close();
    }

    private HostReport seal() {
        fixture.host.tell(new HostCommand.SealHost(HostFixture.TERM, false, /* reopens= */ false));
        return fixture.nextReport();
    }

    private PromisedHandler.Begun drainsAJobWithoutDeadline() {
        PromisedHandler handler = PromisedHandler.started();
        fixture.handlers.add(handler);
        fixture.running(A)
                .ref()
                .tell(new ReplicaCommand.Execute(
                        1,
                        Payload.of("text"),
                        Duration.ofDays(1),
                        handle.getRef(),
                        0,
                        0,
                        CallContext.NONE,
                        CallChain.NONE));
        PromisedHandler.Begun job = handler.nextBegun();
        fixture.host.tell(new HostCommand.DrainReplica(HostFixture.TERM, A, true, false, /* reason= */ ""));
        HostReport report = fixture.awaitPhases(Map.of(A, DRAINING));
        fixture.acknowledge(report);
        assertThat(report.node()).contains(new HostNode("general", "pod-1", false, true, 1, /* zone= */ ""));
        return job;
    }

    @Test
    void aClosedHostSaysWhatItsReplicaWaitsFor() {
        drainsAJobWithoutDeadline();

        fixture.host.tell(new ReplicaNews.Waits(A, "its timer FLUSH has not fired"));

        HostReport report = fixture.nextReport();
        assertThat(report.node().orElseThrow().awaited())
                .contains("a replica of summarizer: its timer FLUSH has not fired");
        assertThat(report.replicas())
                .singleElement()
                .satisfies(it -> assertThat(it.detail()).contains("FLUSH"));
    }

    @Test
    void anEmptyHostSealsItselfAndStartsNothingAfterwards() {
        assertThat(seal().node()).contains(new HostNode("general", "pod-1", true, false, 0, /* zone= */ ""));

        fixture.start(A);

        assertThat(fixture.nextReport().replicas()).isEmpty();
        assertThat(fixture.created).hasValue(0);
    }

    @Test
    void aSealedHostReportsTheCallsThatRunThroughIt() {
        fixture.host.tell(new ReplicaHostActor.CallsInTransit(2));
        fixture.acknowledge(fixture.nextReport());
        HostReport sealed = seal();
        fixture.acknowledge(sealed);
        assertThat(sealed.node()).contains(new HostNode("general", "pod-1", true, false, 2, /* zone= */ ""));

        fixture.host.tell(new ReplicaHostActor.CallsInTransit(0));

        assertThat(fixture.nextReport().node())
                .contains(new HostNode("general", "pod-1", true, false, 0, /* zone= */ ""));
    }

    @Test
    void aSealedHostWaitsForTheProgramsOwnWorkAndNamesIt() {
        CountDownLatch export = new CountDownLatch(1);
        OwnWork work = OwnWork.get(fixture.kit.system());
        work.add(new OwnWork.Part(() -> "the export", export::await));

        HostReport sealed = seal();
        fixture.acknowledge(sealed);
        assertThat(sealed.node().orElseThrow().awaited()).contains("the export");
        assertThat(sealed.node().orElseThrow().requestsAtRisk()).isOne();

        export.countDown();
        work.finish().toCompletableFuture().join();
        fixture.host.tell(new ReplicaHostActor.CallsInTransit(0));
        assertThat(fixture.nextReport().node())
                .contains(new HostNode("general", "pod-1", true, false, 0, /* zone= */ ""));
    }

    @Test
    void ownWorkThatIsAddedAfterTheSealIsFinishedToo() {
        seal();
        CompletableFuture<Boolean> finished = new CompletableFuture<>();

        OwnWork.get(fixture.kit.system()).add(new OwnWork.Part(() -> "the server", () -> finished.complete(true)));

        assertThat(finished).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void ownWorkBeginsAgainWhenTheSealIsNotRenewed() {
        TestProbe<String> steps = fixture.kit.createTestProbe(String.class);
        OwnWork work = OwnWork.get(fixture.kit.system());
        work.add(new OwnWork.Part(
                () -> "the export",
                () -> steps.ref().tell("finish"),
                () -> steps.ref().tell("resume")));
        for (int renewal = 0; renewal < 3; renewal++) {
            fixture.host.tell(new HostCommand.SealHost(HostFixture.TERM, false, /* reopens= */ false));
            fixture.letHostCatchUp();
            fixture.time.timePasses(HostCommand.SealHost.LEASE.minusSeconds(5));
            fixture.letHostCatchUp();
            assertThat(work.isFinishing()).isTrue();
        }
        steps.expectMessage(Duration.ofMinutes(1), "finish");

        fixture.time.timePasses(Duration.ofSeconds(6));
        steps.expectMessage(Duration.ofMinutes(1), "resume");
        fixture.host.tell(new HostCommand.SealHost(HostFixture.TERM, false, /* reopens= */ false));
        steps.expectMessage(Duration.ofMinutes(1), "finish");
        assertThat(work.lacksPart()).isFalse();
    }

    @Test
    void aReopenedHostStartsReplicasAndKnowsThatItLacksOwnWork() {
        OwnWork work = OwnWork.get(fixture.kit.system());
        work.add(new OwnWork.Part(() -> "the export", () -> {}));
        fixture.acknowledge(seal());
        handle.awaitAssert(
                Duration.ofMinutes(1), () -> assertThat(work.unfinished()).isEmpty());

        fixture.host.tell(new HostCommand.SealHost(HostFixture.TERM, true, true));

        fixture.running(A);
        handle.awaitAssert(
                Duration.ofMinutes(1), () -> assertThat(work.lacksPart()).isTrue());
    }

    @Test
    void aSealedNodeStaysSealedWhenItRejoins() {
        seal();

        assertThat(new PoolMember(IN_POOL, new ReplicaInventory(), OwnWork.get(fixture.kit.system())).isSealed())
                .isTrue();
    }

    @Test
    void ownWorkGoesOnWhileTheHostIsNotSealed() {
        OwnWork work = OwnWork.get(fixture.kit.system());
        work.add(new OwnWork.Part(() -> "the export", () -> {}));
        fixture.running(A);

        assertThat(seal().node()).contains(new HostNode("general", "pod-1", false, false, 0, /* zone= */ ""));
        assertThat(work.unfinished()).contains("the export");
    }

    @Test
    void ownWorkThatFailsToFinishKeepsNoNode() {
        OwnWork work = OwnWork.get(fixture.kit.system());
        work.add(new OwnWork.Part(() -> "the export", () -> {
            throw new IOException("disk full");
        }));
        work.finish().toCompletableFuture().join();

        assertThat(seal().node()).contains(new HostNode("general", "pod-1", true, false, 0, /* zone= */ ""));
    }

    @Test
    void aHostWithAReplicaRefusesToBeSealed() {
        fixture.running(A);

        assertThat(seal().node().orElseThrow().sealed()).isFalse();
    }

    @Test
    void aJobOutlastsTheGracefulShutdownTimeout() {
        PromisedHandler.Begun job = drainsAJobWithoutDeadline();

        for (int i = 0; i < 5; i++) {
            fixture.time.timePasses(TestSystems.GRACE);
            fixture.letHostCatchUp();
        }
        job.promise().complete("done");

        handle.expectMessageClass(HandleCommand.RequestCompleted.class);
        fixture.awaitPhase(A, DRAINED);
    }

    @Test
    void theDeadlineBeginsWhenTheNodeHasToEnd() {
        drainsAJobWithoutDeadline();
        fixture.host.tell(new ReplicaHostActor.Leave(
                Duration.ofDays(1), fixture.kit.createTestProbe(Done.class).getRef()));
        HostReport report = fixture.nextReport();
        assertThat(report.node().orElseThrow().drainsWithoutDeadline()).isFalse();

        handle.awaitAssert(Duration.ofSeconds(20), () -> {
            fixture.time.timePasses(TestSystems.GRACE);
            return handle.expectMessageClass(HandleCommand.RequestFailed.class, Duration.ofMillis(100));
        });
    }
}

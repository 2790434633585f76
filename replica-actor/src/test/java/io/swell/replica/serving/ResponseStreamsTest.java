package io.swell.replica.serving;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.stream.SinkRef;
import akka.stream.SourceRef;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.StreamRefs;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.TestSystems;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.life.ReplicaActor;
import io.swell.replica.life.ReplicaFixture;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ResponseStreamsTest {

    record Download(String name, SourceRef<String> lines) {}

    record Transfer(List<Download> downloads, Optional<SinkRef<String>> upload) {}

    private final ReplicaFixture fixture = new ReplicaFixture();
    private final ActorSystem<Void> system = fixture.kit.system();

    @AfterEach
    void close() {
        fixture.close();
    }

    private Download download() {
        return new Download("log", Source.repeat("line").runWith(StreamRefs.sourceRef(), system));
    }

    @Test
    void findsStreamsInFieldsAndContainers() {
        SinkRef<String> upload = StreamRefs.<String>sinkRef().to(Sink.ignore()).run(system);
        List<Object> containsItself = new ArrayList<>();
        containsItself.add(new Object[] {containsItself, null});

        assertThat(ResponseStreams.of(
                        Map.of("it", new Transfer(List.of(download(), download()), Optional.of(upload))), system))
                .hasSize(3);
        assertThat(ResponseStreams.of(upload, system)).hasSize(1);
        assertThat(ResponseStreams.of(containsItself, system)).isEmpty();
    }

    @Test
    void aStreamOutlastsItsCallsTimeoutAtADownscale() {
        PayloadFormat.get(system).declare(Download.class);
        Download download = download();
        RequestHandler<String, Download> handler = (_, _) -> CompletableFuture.completedFuture(download);
        ActorRef<ReplicaCommand> replica = fixture.hosted(handler, Duration.ofMinutes(1));
        replica.tell(fixture.request(1));
        fixture.handle.expectMessageClass(RequestCompleted.class);
        var reader = download.lines().getSource().runWith(Sink.queue(), system);
        reader.pull().toCompletableFuture().join(); // a stream that nobody reads times out
        replica.tell(Messages.abandon(1, fixture.handle.getRef()));

        replica.tell(ReplicaActor.Order.DRAIN_AWAITING_CALLS);
        for (int i = 0; i < 2; i++) {
            fixture.expectNothingMore(replica);
            fixture.time.timePasses(TestSystems.GRACE);
        }

        fixture.expectNothingMore(replica);
        fixture.host.expectMessage(new ReplicaNews.Waits(ReplicaFixture.REPLICA, "it has open streams"));
        reader.cancel();
        fixture.host.expectMessage(new ReplicaNews.Drained(ReplicaFixture.REPLICA));
    }

    @Test
    void aStreamKeepsItsSlotAndDelaysTheDrainUntilItEnds() {
        PayloadFormat.get(system).declare(Download.class); // as a handle does
        Download download = download();
        CompletableFuture<RequestContext> request = new CompletableFuture<>();
        RequestHandler<String, Download> handler = (name, context) -> {
            request.complete(context);
            return CompletableFuture.completedFuture(download);
        };
        ActorRef<ReplicaCommand> replica = fixture.hosted(handler, Duration.ofMinutes(1));
        replica.tell(fixture.request(1));
        assertThat(fixture.handle.expectMessageClass(RequestCompleted.class).streaming())
                .isTrue();

        replica.tell(Messages.abandon(1, fixture.handle.getRef()));
        replica.tell(fixture.request(2));
        assertThat(fixture.handle.expectMessageClass(RequestRefused.class).draining())
                .isFalse();
        replica.tell(ReplicaActor.Order.DRAIN);
        replica.tell(fixture.request(3));
        assertThat(fixture.handle.expectMessageClass(RequestRefused.class).draining())
                .isTrue();
        fixture.host.expectNoMessage(Duration.ZERO);
        assertThat(request.join().isAbandoned()).isFalse();

        download.lines().getSource().take(3).runWith(Sink.ignore(), system);
        fixture.handle.expectMessage(Duration.ofSeconds(30), new RequestUnknown(1));
        fixture.host.expectMessage(new ReplicaNews.Drained(ReplicaFixture.REPLICA));
    }
}

package io.swell.node.page;

import akka.NotUsed;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.swell.node.page.OverviewActor.GetNews;
import io.swell.node.page.OverviewActor.News;
import io.swell.shared.timer.SameThread;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Sends the data of live pages as server-sent events. The next event is created when the previous one has been sent, so
 * a slow viewer gets fewer events and none pile up.
 */
final class LiveStreams {

    /** Most streams at a time: each keeps a connection of the endpoint, which probes and scripts need too. */
    static final int MOST = 32;

    /** Longer than the controller may take for an answer. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(60);

    /** Interval of comments that keep an idle connection open. */
    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(5);

    /** Sent as an event, since a browser does not tell its page why a request for a stream fails. */
    private static final ByteString REFUSAL = ByteString.fromString("event: refused\ndata: This node already serves "
            + MOST + " live pages. Open the page at another node, or close one.\n\n");

    private static final ByteString EVENT_START = ByteString.fromString("data: ");
    private static final ByteString EVENT_END = ByteString.fromString("\n\n");

    private final AtomicInteger open = new AtomicInteger();

    /** The overview whenever it changes. */
    HttpResponse overview(ActorSystem<?> system, ActorRef<OverviewActor.Command> overview) {
        return response(Source.unfoldAsync(
                0L,
                since -> AskPattern.<OverviewActor.Command, News>ask(
                                overview, replyTo -> new GetNews(since, replyTo), ANSWER_LIMIT, system.scheduler())
                        .thenApplyAsync(
                                news -> Optional.of(Pair.create(news.version(), news.json())), SameThread.INSTANCE)));
    }

    /** The answer to a question that is asked repeatedly, with a pause in between. */
    HttpResponse repeated(Duration pause, Supplier<CompletionStage<String>> question) {
        return response(Source.tick(Duration.ZERO, pause, NotUsed.getInstance())
                .mapMaterializedValue(ticks -> NotUsed.getInstance())
                .mapAsync(1, tick -> question.get())
                .map(ByteString::fromString));
    }

    /** @param events a line of JSON each */
    private HttpResponse response(Source<ByteString, NotUsed> events) {
        Source<ByteString, NotUsed> text = events.map(
                        json -> EVENT_START.concat(json).concat(EVENT_END))
                .keepAlive(KEEP_ALIVE_INTERVAL, () -> ByteString.fromString(":\n\n"));
        Source<ByteString, ?> limited = Source.fromMaterializer(
                        (materializer, attributes) -> open.incrementAndGet() > MOST ? Source.single(REFUSAL) : text)
                .watchTermination((notUsed, ended) -> ended.whenComplete((done, failure) -> open.decrementAndGet()));
        return HttpResponse.create()
                .addHeader(RawHeader.create("Cache-Control", "no-store"))
                .addHeader(RawHeader.create(
                        "X-Accel-Buffering", "no")) // otherwise nginx collects events before it sends them
                .withEntity(HttpEntities.createChunked(MediaTypes.TEXT_EVENT_STREAM.toContentType(), limited));
    }
}

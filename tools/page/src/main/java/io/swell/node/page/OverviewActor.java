package io.swell.node.page;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.node.page.view.HeaderView;
import io.swell.node.page.view.RowView;
import io.swell.shared.text.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the overview for all viewers of this process, so that five cost the controller as much as one. It is fetched
 * while viewers wait for changes: at most once a second, and less often if answers take long. A new viewer gets the
 * latest one at once.
 */
final class OverviewActor extends AbstractBehavior<OverviewActor.Command> {

    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);

    /** Less than the 8 s after which the page marks its data as old. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    /**
     * Length of the pause after an answer, in multiples of the time that the answer took. The page may cost 2 % of a processor: half
     * of that is for these answers, half for sending them and for the small charts.
     */
    private static final int PAUSE_PER_WORK = 100;

    /** Everything it accepts. */
    sealed interface Command {}

    /** Requests the changes since a version; 0 for the whole overview. */
    record GetNews(long since, ActorRef<News> replyTo) implements Command {}

    private record Fetched(
            @Nullable Overview overview, @Nullable Throwable failure, long startNanos) implements Command {}

    private enum Due implements Command {
        INSTANCE
    }

    /**
     * What changed.
     *
     * @param version for the next {@link GetNews}
     * @param json an object with {@code header}, the {@code rows} that changed, and whether these are {@code all} there
     *     are
     */
    record News(long version, ByteString json) {}

    private record Row(RowView view, String json, long version) {}

    private final Supplier<CompletionStage<Overview>> fetch;
    private final LongSupplier nanoTime;
    private final TimerScheduler<Command> timers;
    private final List<GetNews> waiting = new ArrayList<>();
    private Map<String, Row> rows = new HashMap<>();
    private @Nullable Overview latest;
    private String header = "null";
    private long version;
    /** The latest version in which rows were removed; viewers of an older one need the whole overview. */
    private long wholeVersion;

    private boolean isFetching;

    /** @param fetch requests the present overview */
    static Behavior<Command> create(Supplier<CompletionStage<Overview>> fetch, LongSupplier nanoTime) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new OverviewActor(context, fetch, nanoTime, timers)));
    }

    private OverviewActor(
            ActorContext<Command> context,
            Supplier<CompletionStage<Overview>> fetch,
            LongSupplier nanoTime,
            TimerScheduler<Command> timers) {
        super(context);
        this.fetch = fetch;
        this.nanoTime = nanoTime;
        this.timers = timers;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(GetNews.class, this::onGetNews)
                .onMessage(Fetched.class, this::onFetched)
                .onMessage(Due.class, due -> onDue())
                .build();
    }

    private Behavior<Command> onGetNews(GetNews asked) {
        boolean pauses = timers.isTimerActive(Due.INSTANCE);
        if (asked.since() == 0 && latest != null && pauses) {
            asked.replyTo().tell(news(0));
            return this;
        }
        waiting.add(asked);
        if (!isFetching && !pauses) {
            fetch();
        }
        return this;
    }

    private Behavior<Command> onDue() {
        if (!waiting.isEmpty()) {
            fetch();
        }
        return this;
    }

    private void fetch() {
        isFetching = true;
        long startNanos = nanoTime.getAsLong();
        getContext().pipeToSelf(fetch.get(), (overview, failure) -> new Fetched(overview, failure, startNanos));
    }

    private Behavior<Command> onFetched(Fetched fetched) {
        isFetching = false;
        Overview overview = fetched.overview();
        version++;
        if (overview != null) {
            take(overview);
        } else {
            HeaderView known = latest == null ? HeaderView.WITHOUT_DATA : latest.header();
            header = json(known.away(reason(fetched.failure())));
        }
        Map<Long, News> bySince = new HashMap<>();
        waiting.forEach(asked -> asked.replyTo().tell(bySince.computeIfAbsent(asked.since(), this::news)));
        waiting.clear();
        Duration work = Duration.ofNanos(nanoTime.getAsLong() - fetched.startNanos());
        timers.startSingleTimer(Due.INSTANCE, Due.INSTANCE, overview == null ? SHORTEST_PAUSE : pauseAfter(work));
        return this;
    }

    private static Duration pauseAfter(Duration work) {
        Duration pause = work.multipliedBy(PAUSE_PER_WORK);
        if (pause.compareTo(LONGEST_PAUSE) > 0) {
            return LONGEST_PAUSE;
        }
        return pause.compareTo(SHORTEST_PAUSE) < 0 ? SHORTEST_PAUSE : pause;
    }

    private void take(Overview overview) {
        Map<String, Row> newer = new HashMap<>();
        for (RowView row : overview.rows()) {
            @Nullable Row before = rows.get(row.name());
            newer.put(
                    row.name(),
                    before != null && before.view().equals(row) ? before : new Row(row, json(row), version));
        }
        if (!newer.keySet().containsAll(rows.keySet())) {
            wholeVersion = version;
        }
        rows = newer;
        latest = overview;
        header = json(overview.header());
    }

    private News news(long since) {
        boolean isWhole = since < wholeVersion || since == 0 || since > version;
        StringJoiner json =
                new StringJoiner(",", "{\"all\":" + isWhole + ",\"header\":" + header + ",\"rows\":[", "]}");
        for (Row row : rows.values()) {
            if (isWhole || row.version() > since) {
                json.add(row.json());
            }
        }
        return new News(version, ByteString.fromString(json.toString()));
    }

    private static String reason(@Nullable Throwable failure) {
        Throwable cause = failure == null || failure.getCause() == null ? failure : failure.getCause();
        return cause == null ? "" : String.valueOf(cause.getMessage());
    }

    private static String json(Object view) {
        try {
            return Json.MAPPER.writeValueAsString(view);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a view is always JSON", e);
        }
    }
}

package io.swell.controller.saved;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.cluster.ddata.DurableStore;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.SelfUniqueAddress;
import akka.pattern.Patterns;
import io.swell.controller.saved.file.SavedEntry;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.text.ShortText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps a copy of {@link ControllerData} on disk, as the durable store of its replicator. The replicator loads
 * everything at its start and then stores each change.
 *
 * <p>Decisions do not wait for the disk: a change is acknowledged immediately, and another thread writes the file. Changes are written
 * together, at most once a second, and so seldom that writing takes at most a twentieth of the time. Only an operator's command cannot be
 * decided again, so it causes a {@link Flush}. If the file is missing or cannot be read or written, the cluster continues and the log says so.
 */
final class StateStore extends AbstractActorWithTimers {

    private static final Logger LOG = LoggerFactory.getLogger(StateStore.class);
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);
    /** The next write follows after this many times the duration of the last one. */
    private static final int PAUSE_PER_WRITE = 20;

    private static final int LONGEST_ENTRY_LOGGED = 100;
    private static final Duration WHILE_ANOTHER_WRITES = Duration.ofSeconds(5);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);

    private final SavedState saved;
    private final SelfUniqueAddress self;
    private final Map<String, LWWMap<String, String>> kept = new HashMap<>();
    /** Entries of another version. */
    private final List<SavedEntry> unusable = new ArrayList<>();

    private Duration pause = SHORTEST_PAUSE;
    /** Whether there are changes that no write has taken. */
    private boolean isChanged;

    private boolean hasFailed;
    private final List<Flush> flushes = new ArrayList<>();
    private @Nullable CompletableFuture<Written> writing;

    /**
     * Writes all earlier changes without the pause.
     *
     * @param problem completes with why they are not on disk; empty once they are
     */
    record Flush(CompletableFuture<String> problem) {}

    private enum Write {
        NOW
    }

    /**
     * A write has ended.
     *
     * @param problem empty if it succeeded
     * @param isFailure false if the write only gave way to another node
     */
    private record Written(String problem, boolean isFailure, Duration took, List<Flush> flushes) {}

    private StateStore(SavedState saved, SelfUniqueAddress self, Consumer<ActorRef> started) {
        this.saved = saved;
        this.self = self;
        started.accept(getSelf());
    }

    /** @param started receives the store, which only the replicator would know otherwise */
    static Props props(SavedState saved, SelfUniqueAddress self, Consumer<ActorRef> started) {
        return Props.create(StateStore.class, () -> new StateStore(saved, self, started))
                .withDispatcher("akka.actor.default-blocking-io-dispatcher");
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(DurableStore.LoadAll$.class, all -> load())
                .match(DurableStore.Store.class, this::store)
                .match(Write.class, now -> beginWrite())
                .match(Flush.class, this::flush)
                .match(Written.class, this::written)
                .build();
    }

    private void load() {
        for (SavedEntry entry : saved.read()) {
            try {
                long time = timeOf(entry);
                kept.compute(
                        entry.kind().key(entry.name()),
                        (key, map) -> (map == null ? LWWMap.<String, String>create() : map)
                                .put(self, entry.name(), entry.text(), (before, text) -> time));
            } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
                unusable.add(entry);
            }
        }
        if (!unusable.isEmpty()) {
            LOG.warn(
                    "Ignored saved entries that this version of Swell cannot use; the file keeps them. Upgrade this node to use them. file={} entries={} first={}",
                    saved.file(),
                    unusable.size(),
                    ShortText.of(unusable.get(0).toString(), LONGEST_ENTRY_LOGGED));
        }
        Map<String, DurableStore.DurableDataEnvelope> data = new HashMap<>();
        kept.forEach((key, map) -> data.put(key, new DurableStore.DurableDataEnvelope(map.resetDelta())));
        if (!data.isEmpty()) {
            getSender()
                    .tell(
                            new DurableStore.LoadData(
                                    scala.collection.immutable.Map$.MODULE$.from(CollectionConverters.asScala(data))),
                            getSelf());
        }
        getSender().tell(DurableStore.LoadAllCompleted$.MODULE$, getSelf());
    }

    private void store(DurableStore.Store change) {
        if (change.data().data() instanceof LWWMap<?, ?> map) {
            @SuppressWarnings("unchecked") // this replicator has no other data
            LWWMap<String, String> texts = (LWWMap<String, String>) map;
            kept.put(change.key(), texts);
            if (!isChanged && writing == null) {
                writeAfter(pause);
            }
            isChanged = true;
        }
        if (change.reply().isDefined()) {
            DurableStore.StoreReply reply = change.reply().get();
            reply.replyTo().tell(reply.successMsg(), getSelf());
        }
    }

    private void flush(Flush flush) {
        flushes.add(flush);
        beginWrite();
    }

    private void writeAfter(Duration delay) {
        getTimers().startSingleTimer(Write.NOW, Write.NOW, delay);
    }

    /** One write runs at a time. Flushes that arrive meanwhile share the next one. */
    private void beginWrite() {
        if (writing == null) {
            getTimers().cancel(Write.NOW);
            writing = CompletableFuture.supplyAsync(takeWrite(), getContext().getDispatcher());
            Patterns.pipe(writing, getContext().getDispatcher()).to(getSelf());
        }
    }

    /** The write of everything that is stored now, for any thread. */
    private Supplier<Written> takeWrite() {
        Stream<SavedEntry> all = Stream.concat(
                Map.copyOf(kept).entrySet().stream().flatMap(map -> entries(map.getKey(), map.getValue())),
                unusable.stream());
        List<Flush> covered = List.copyOf(flushes);
        flushes.clear();
        isChanged = false;
        return () -> {
            long begun = System.nanoTime();
            try {
                String problem =
                        saved.write(all) ? "" : "another node writes the controller's state file, some seconds later";
                return new Written(problem, false, Duration.ofNanos(System.nanoTime() - begun), covered);
            } catch (IOException | RuntimeException e) {
                return new Written(
                        "the controller's node cannot write to its state-folder (" + e + ")",
                        true,
                        Duration.ZERO,
                        covered);
            }
        };
    }

    private void written(Written result) {
        writing = null;
        report(result);
        Duration proportionate = result.took().multipliedBy(PAUSE_PER_WRITE);
        pause = proportionate.compareTo(SHORTEST_PAUSE) > 0 ? proportionate : SHORTEST_PAUSE;
        if (!flushes.isEmpty()) {
            beginWrite();
        } else if (!result.problem().isEmpty()) {
            isChanged = true;
            writeAfter(result.isFailure() ? AFTER_FAILURE : WHILE_ANOTHER_WRITES);
        } else if (isChanged) {
            writeAfter(pause);
        }
    }

    private void report(Written result) {
        if (result.isFailure() && !hasFailed) {
            LOG.warn(
                    "Cannot save targets and overrides to disk; a restart of all nodes would lose the latest changes. Check the free space and permissions of swell.cluster.state-folder. Trying again every {} s. file={} why={}",
                    AFTER_FAILURE.toSeconds(),
                    saved.file(),
                    result.problem());
        } else if (!result.isFailure() && hasFailed) {
            LOG.info("Saving targets and overrides to disk works again. file={}", saved.file());
        }
        hasFailed = result.isFailure();
        result.flushes().forEach(flush -> flush.problem().complete(result.problem()));
    }

    @Override
    public void postStop() {
        if (writing != null) {
            report(writing.join());
        }
        if (isChanged || hasFailed || !flushes.isEmpty()) {
            report(takeWrite().get());
        }
        saved.close();
    }

    private static Stream<SavedEntry> entries(String key, LWWMap<String, String> map) {
        Kind kind = Kind.of(key);
        return CollectionConverters.asJava(map.underlying().entries()).entrySet().stream()
                .map(entry -> new SavedEntry(
                        kind,
                        entry.getKey(),
                        entry.getValue().timestamp(),
                        entry.getValue().value()));
    }

    /** A term from disk outranks one with the same number that was taken since. */
    private static long timeOf(SavedEntry entry) {
        return entry.kind() == Kind.TERM ? TermAcquisition.parse(entry.text()).number() : entry.time();
    }
}

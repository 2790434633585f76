package io.swell.controller.saved;

import akka.actor.AbstractActorWithTimers;
import akka.actor.Props;
import akka.cluster.ddata.DurableStore;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.SelfUniqueAddress;
import io.swell.controller.saved.file.SavedEntry;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.input.ShortText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps a copy of {@link ControllerData} on disk, as the durable store of its replicator. The replicator loads
 * everything at its start and then stores each change.
 *
 * <p>The controller does not wait for the disk. Changes are written together, at most once a second, and so seldom that
 * writing takes at most a twentieth of the time. If the file is missing or cannot be read or written, the cluster
 * continues and the log says so.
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
    private boolean isWritten = true;
    private boolean hasFailed;

    private enum Write {
        NOW
    }

    private StateStore(SavedState saved, SelfUniqueAddress self) {
        this.saved = saved;
        this.self = self;
    }

    static Props props(SavedState saved, SelfUniqueAddress self) {
        return Props.create(StateStore.class, () -> new StateStore(saved, self))
                .withDispatcher("akka.actor.default-blocking-io-dispatcher");
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(DurableStore.LoadAll$.class, all -> load())
                .match(DurableStore.Store.class, this::store)
                .match(Write.class, now -> write())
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
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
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
            if (isWritten) {
                isWritten = false;
                getTimers().startSingleTimer(Write.NOW, Write.NOW, pause);
            }
        }
        if (change.reply().isDefined()) {
            DurableStore.StoreReply reply = change.reply().get();
            reply.replyTo().tell(reply.successMsg(), getSelf());
        }
    }

    private void write() {
        long begun = System.nanoTime();
        try {
            isWritten = saved.write(Stream.concat(
                    kept.entrySet().stream().flatMap(map -> entries(map.getKey(), map.getValue())), unusable.stream()));
            if (!isWritten) {
                getTimers().startSingleTimer(Write.NOW, Write.NOW, WHILE_ANOTHER_WRITES);
            }
            Duration proportionate = Duration.ofNanos(System.nanoTime() - begun).multipliedBy(PAUSE_PER_WRITE);
            pause = proportionate.compareTo(SHORTEST_PAUSE) > 0 ? proportionate : SHORTEST_PAUSE;
            if (hasFailed) {
                LOG.info("Saving targets and overrides to disk works again. file={}", saved.file());
            }
            hasFailed = false;
        } catch (IOException e) {
            if (!hasFailed) {
                LOG.warn(
                        "Cannot save targets and overrides to disk; a restart of all nodes would lose the latest changes. Check the free space and permissions of swell.cluster.state-folder. Trying again every {} s. file={} why={}",
                        AFTER_FAILURE.toSeconds(),
                        saved.file(),
                        e.toString());
            }
            hasFailed = true;
            getTimers().startSingleTimer(Write.NOW, Write.NOW, AFTER_FAILURE);
        }
    }

    @Override
    public void postStop() {
        if (!isWritten) {
            write();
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

package io.swell.controller.saved;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter;
import io.swell.controller.ControllerLog;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Reads maps of texts from Distributed Data while a controller starts.
 *
 * <p>If not all nodes answer that are asked for a map, a majority is; if none answers, it is read from this process alone. Other messages to the controller are dropped
 * meanwhile: senders repeat what is not answered.
 */
public final class Recall {

    /** All maps are read at once, and may have some megabytes together. */
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    public static final Replicator.ReadConsistency FROM_MAJORITY = new Replicator.ReadMajority(TIMEOUT);

    /** After another node has brought newer entries: it may not be among the majority. */
    public static final Replicator.ReadConsistency FROM_ALL = new Replicator.ReadAll(Duration.ofSeconds(2));

    private record Read(
            Key<LWWMap<String, String>> key,
            Replicator.ReadConsistency nodes,
            Replicator.GetResponse<LWWMap<String, String>> response)
            implements ControllerCommand.Local {}

    /** Continues with the texts that were read. */
    @FunctionalInterface
    interface Next {
        /**
         * The behavior that follows.
         *
         * @param texts of all maps
         * @param notConfirmed number of maps that were read from this process alone
         */
        Behavior<ControllerCommand> apply(Map<String, String> texts, int notConfirmed);
    }

    private final ReplicatorMessageAdapter<ControllerCommand, LWWMap<String, String>> replicator;
    private final Next next;
    private final Map<Key<LWWMap<String, String>>, Replicator.ReadConsistency> reads;
    private final Set<Key<LWWMap<String, String>>> awaited;
    private final Map<String, String> texts = new HashMap<>();
    private int notConfirmed;

    /** @param reads the keys, at least one, and from where each is read */
    Recall(
            ReplicatorMessageAdapter<ControllerCommand, LWWMap<String, String>> replicator,
            Map<Key<LWWMap<String, String>>, Replicator.ReadConsistency> reads,
            Next next) {
        this.replicator = replicator;
        this.reads = Map.copyOf(reads);
        this.awaited = new HashSet<>(reads.keySet());
        this.next = next;
    }

    /**
     * Reads texts of deployments. One that cannot be read, such as that of a later version, is left out with a warning.
     *
     * @param what the texts are, for the log
     */
    static <T> Map<DeploymentId, T> parse(
            Map<String, String> texts, Function<String, T> parse, String what, Logger log) {
        Map<DeploymentId, T> entries = new HashMap<>();
        List<String> unreadable = new ArrayList<>();
        texts.forEach((name, text) -> {
            try {
                entries.put(new DeploymentId(name), parse.apply(text));
            } catch (IllegalArgumentException e) {
                unreadable.add(name);
            }
        });
        if (!unreadable.isEmpty()) {
            ControllerLog.unreadable(log, what, unreadable);
        }
        return entries;
    }

    Behavior<ControllerCommand> begin() {
        reads.forEach(this::read);
        return Behaviors.receive(ControllerCommand.class)
                .onMessage(Read.class, this::onRead)
                .onAnyMessage(dropped -> Behaviors.same())
                .build();
    }

    private void read(Key<LWWMap<String, String>> key, Replicator.ReadConsistency consistency) {
        replicator.askGet(
                ask -> new Replicator.Get<>(key, consistency, ask), response -> new Read(key, consistency, response));
    }

    private Behavior<ControllerCommand> onRead(Read message) {
        if (message.response() instanceof Replicator.GetFailure) {
            if (message.nodes().equals(FROM_ALL)) {
                read(message.key(), FROM_MAJORITY);
            } else {
                notConfirmed++;
                read(message.key(), Replicator.readLocal());
            }
            return Behaviors.same();
        }
        if (message.response() instanceof Replicator.GetSuccess<LWWMap<String, String>> success) {
            texts.putAll(success.get(message.key()).getEntries());
        }
        awaited.remove(message.key());
        return awaited.isEmpty() ? next.apply(texts, notConfirmed) : Behaviors.same();
    }
}

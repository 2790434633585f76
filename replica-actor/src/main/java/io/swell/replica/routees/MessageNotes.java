package io.swell.replica.routees;

import io.swell.replica.context.ReplicaLog;
import io.swell.replica.replies.ReplyFields;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.text.ShortText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps the {@link MessageFindings} of one actor, by the classes of the messages that it was given. Thread-safe. */
final class MessageNotes {

    private static final int LONGEST_TEXT = 200;

    private static final class Note {
        volatile boolean wasCopied;

        /** Why its replies are not seen; null if they are. */
        volatile @Nullable String unwatched;

        long unhandled;
        boolean stays;
    }

    private final Map<Class<?>, Note> notes = new ConcurrentHashMap<>();
    private final Consumer<MessageFindings> host;
    private final ReplicaLog log;
    private boolean hadBroadcast;

    MessageNotes(Consumer<MessageFindings> host, ReplicaLog log) {
        this.host = host;
        this.log = log;
    }

    /** For a message whose replies are all seen. */
    void watched(Class<?> type) {
        Note note = noteOf(type);
        if (!note.wasCopied && type.isRecord()) {
            note.wasCopied = true;
            if (ReplyFields.REFUSED.equals(note.unwatched)) {
                note.unwatched = null;
                report();
            }
        }
    }

    /** A record whose constructor has taken other messages is not named for an odd one. */
    void unwatched(Class<?> type, String why) {
        Note note = noteOf(type);
        if (note.unwatched == null && !(note.wasCopied && why.equals(ReplyFields.REFUSED))) {
            note.unwatched = why;
            if (ReplyFields.of(type).takeAdvice()) {
                log.cannotWatch(type, why);
            }
            report();
        }
    }

    /** A message of this class cannot reach another node. */
    synchronized void stays(Class<?> type) {
        Note note = noteOf(type);
        if (!note.stays) {
            note.stays = true;
            report();
        }
    }

    synchronized void gotBroadcast() {
        if (!hadBroadcast) {
            hadBroadcast = true;
            report();
        }
    }

    private Note noteOf(Class<?> type) {
        Note known = notes.get(type);
        return known != null ? known : notes.computeIfAbsent(type, _ -> new Note());
    }

    /** Counts it if it is of a class that callers send, and returns whether it is. {@link #report} must follow. */
    synchronized boolean countsUnhandled(Object message) {
        Note note = notes.get(message.getClass());
        if (note != null) {
            note.unhandled++;
        }
        return note != null;
    }

    synchronized void report() {
        List<String> unwatched = new ArrayList<>();
        List<String> unhandled = new ArrayList<>();
        List<String> staying = new ArrayList<>();
        notes.forEach((type, note) -> {
            String why = note.unwatched;
            if (why != null) {
                unwatched.add(ShortText.of(type.getName() + " (" + why + ")", LONGEST_TEXT));
            }
            if (note.stays) {
                staying.add(ShortText.of(type.getName(), LONGEST_TEXT));
            }
            if (note.unhandled > 0) {
                unhandled.add(ShortText.of(type.getName(), LONGEST_TEXT));
            }
        });
        host.accept(new MessageFindings(
                unwatched,
                notes.values().stream().mapToLong(it -> it.unhandled).sum(),
                unhandled,
                staying,
                hadBroadcast));
    }
}

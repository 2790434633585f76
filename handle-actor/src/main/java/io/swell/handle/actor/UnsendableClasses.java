package io.swell.handle.actor;

import akka.actor.Address;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a handle has learned about the classes of messages that have not reached another process.
 *
 * <p>A message that proves unreadable only at its replica may be too late for the local actors, which have had later ones. So the next one
 * must be found before it is sent, while one bad value must not tie its whole class to this process.
 */
final class UnsendableClasses {

    private record AtNode(Class<?> type, Address node) {}

    private record AtReplica(Class<?> type, ReplicaId replica) {}

    private final PayloadFormat format;

    /** Classes with a value that no process can read. Each further one is read here first. */
    private final Set<Class<?>> doubtful = new HashSet<>();

    /** Classes that this process can read and another cannot, with that one's error. */
    private final Map<AtNode, String> unknown = new HashMap<>();

    /** The names of classes with a reply that has not arrived whole, and why. */
    private final Map<String, String> withLossyReplies = new HashMap<>();

    private final Set<Class<?>> logged = new HashSet<>();
    private final Set<AtReplica> reported = new HashSet<>();

    UnsendableClasses(PayloadFormat format) {
        this.format = format;
    }

    void wasUnreadable(Object message, Address node, String error) {
        if (whyUnreadableHere(message) == null) {
            unknown.put(new AtNode(message.getClass(), node), error);
        } else {
            doubtful.add(message.getClass());
        }
    }

    /** Null unless the node is known to be unable to read it. */
    @Nullable
    String whyUnreadable(Object message, Address node) {
        String error = unknown.isEmpty() ? null : unknown.get(new AtNode(message.getClass(), node));
        return error == null && doubtful.contains(message.getClass()) ? whyUnreadableHere(message) : error;
    }

    private @Nullable String whyUnreadableHere(Object message) {
        try {
            format.decode(format.encode(message));
            return null;
        } catch (Throwable e) { // also errors of the message's class or serializer
            return ReplicaMessages.message(e);
        }
    }

    void hadLossyReply(String type, String why) {
        withLossyReplies.putIfAbsent(type, why);
    }

    /** Null unless a reply to a message of its class has not arrived whole. */
    @Nullable
    String whyRepliesLose(Object message) {
        return withLossyReplies.get(message.getClass().getName());
    }

    /** To be called when the routes have changed. A node that comes back may have other code. */
    void keepOnly(Set<Address> nodes) {
        unknown.keySet().removeIf(it -> !nodes.contains(it.node()));
        reported.clear();
    }

    boolean isNewToLog(Class<?> type) {
        return logged.add(type);
    }

    boolean isNewTo(ReplicaId replica, Class<?> type) {
        return reported.add(new AtReplica(type, replica));
    }
}

package io.swell.replica.replies;

import akka.actor.ActorRef;
import akka.actor.DeadLetter;
import akka.actor.typed.ActorSystem;
import akka.remote.RemoteActorRef;
import akka.util.ByteString;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.TraceLimit;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.text.Failures;
import io.swell.shared.transport.EncodedReply;
import io.swell.shared.transport.PayloadChannel;
import io.swell.shared.transport.ReplyOutbox;
import io.swell.shared.transport.ReplyRef;
import java.io.NotSerializableException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Some;

/**
 * Sends the replies of one actor. Behind a pool they never left their JVM, so they may lack an Akka serializer. Those travel by their
 * fields, and the class of a local one is judged to find out early whether it could. Thread-safe.
 */
public final class RouteeReplies {

    /** What is known of one class of replies. A race only repeats or skips a check. */
    private static final class ReplyClass {
        final Class<?> type;
        final boolean isLeftToAkka;
        boolean isJudged;
        boolean hasFinding;
        int unsampled;
        int sampledBytes;

        ReplyClass(Class<?> type, boolean isLeftToAkka) {
            this.type = type;
            this.isLeftToAkka = isLeftToAkka;
        }
    }

    /** In UTF-8. */
    private static final int MOST_BYTES_OF_CHAR = 3;

    /** Akka serializes a reply only when it leaves, so one in so many is serialized here too, to estimate the memory of waiting ones.
     * After a large one, so is the next. */
    private static final int REPLIES_PER_SAMPLE = 32;

    private static final Logger LOG = LoggerFactory.getLogger(RouteeReplies.class);

    private final DeploymentId deployment;
    private final boolean isOfLocalPool;
    private final ActorSystem<?> system;
    private final PayloadFormat format;
    private final PayloadChannel channel;
    private final BiConsumer<String, String> found;
    private final Map<Class<?>, ReplyClass> classes = new ConcurrentHashMap<>();
    private final ReplyOutbox outbox;
    private final StayRequests stayRequests;
    private final TraceLimit warnings = new TraceLimit();

    /**
     * @param isOfLocalPool whether the actor stays on its pool's node, so that a local reply need not be able to travel
     * @param found gets the name of a class and why it cannot be sent, once
     */
    public RouteeReplies(
            DeploymentId deployment, boolean isOfLocalPool, ActorSystem<?> system, BiConsumer<String, String> found) {
        this.deployment = deployment;
        this.isOfLocalPool = isOfLocalPool;
        this.system = system;
        this.format = PayloadFormat.get(system);
        this.channel = PayloadChannel.get(system);
        this.outbox = channel.newOutbox(deployment);
        this.stayRequests = new StayRequests(channel);
        this.found = found;
    }

    public ReplyOutbox outbox() {
        return outbox;
    }

    /** Returns why the reply cannot be sent to another node, or null. A local recipient gets it in any case. */
    @Nullable
    Throwable send(Object reply, ActorRef recipient, ActorRef sender, ReplyWay.@Nullable Origin origin) {
        Object content = withoutOptions(EncodedReply.Wrapper.of(reply).open(reply));
        ReplyClass type = classOf(content);
        if (!(recipient instanceof RemoteActorRef)) {
            Throwable finding = !type.isLeftToAkka && !type.isJudged && couldBeRemote(recipient) ? judge(type) : null;
            recipient.tell(reply, sender);
            return finding;
        }
        ReplyWay.Origin home = origin != null && origin.isNodeOf(recipient) ? origin : null;
        EncodedReply encoded;
        try {
            encoded = !type.isLeftToAkka || needsLargeFrame(content, recipient)
                    ? encode(reply, home)
                    : withCause(reply, recipient);
        } catch (NotSerializableException | RuntimeException | LinkageError e) {
            if (home != null) {
                stayRequests.ask(home, "its reply " + Failures.message(e));
            }
            giveUp(reply, recipient, sender);
            return report(type, Failures.message(e));
        }
        int bytes = encoded == null ? sizeOf(content, type) : encoded.size();
        Optional<String> refusal = outbox.send(encoded == null ? reply : encoded, bytes, recipient, sender);
        if (home != null && refusal.isPresent()) {
            stayRequests.ask(home, "its reply is a dead letter: " + refusal.get());
        } else if (home != null && encoded == null && !channel.fitsOwnFrame(bytes)) {
            stayRequests.ask(home, "its reply takes " + bytes + " bytes, more than Akka's maximum-frame-size");
        }
        if (refusal.isEmpty()) {
            return null;
        }
        giveUp(reply, recipient, sender);
        synchronized (warnings) {
            warnings.next(System.nanoTime())
                    .ifPresent(leftOut -> LOG.warn(
                            "A reply is a dead letter: {}. deployment={} recipient={} leftOut={}",
                            refusal.get(),
                            deployment,
                            recipient.path(),
                            leftOut));
        }
        return new IllegalStateException("a reply is a dead letter: " + refusal.get());
    }

    boolean hasAkkaSerializer(Class<?> type) {
        return format.hasAkkaSerializer(type);
    }

    /** The reply to a call in JSON is converted on this node. */
    private boolean couldBeRemote(ActorRef recipient) {
        return !isOfLocalPool
                && !(recipient instanceof ReplyRef)
                && !recipient.path().equals(system.ignoreRef().path());
    }

    /** Akka's serializer for an option needs one for its content. */
    private static Object withoutOptions(Object content) {
        if (content instanceof Some<?> some && some.value() != null) {
            return withoutOptions(some.value());
        }
        return content instanceof Optional<?> optional && optional.isPresent()
                ? withoutOptions(optional.get())
                : content;
    }

    /** Akka might drop it. */
    private boolean needsLargeFrame(Object content, ActorRef recipient) {
        long mostBytes = (long) lengthOf(content) * (content instanceof String ? MOST_BYTES_OF_CHAR : 1);
        return !PayloadChannel.fitsAnyFrame(mostBytes) && channel.isAtCaller(recipient);
    }

    /** Only that of a text or of bytes is known before it is serialized; -1 for other replies. */
    private static int lengthOf(Object content) {
        if (content instanceof String text) {
            return text.length();
        } else if (content instanceof byte[] bytes) {
            return bytes.length;
        }
        return content instanceof ByteString bytes ? bytes.length() : -1;
    }

    /** About the bytes of a reply that Akka serializes. */
    private int sizeOf(Object content, ReplyClass type) {
        int length = lengthOf(content);
        if (length >= 0) {
            return length;
        }
        if (type.unsampled-- <= 0) {
            type.unsampled = REPLIES_PER_SAMPLE - 1;
            try {
                type.sampledBytes = format.encode(content).bytes().length;
            } catch (NotSerializableException | RuntimeException | LinkageError reportedByAkka) {
                type.sampledBytes = 0;
            }
            type.unsampled = PayloadChannel.fitsAnyFrame(type.sampledBytes) ? type.unsampled : 0;
        }
        return type.sampledBytes;
    }

    private ReplyClass classOf(Object content) {
        ReplyClass known = classes.get(content.getClass());
        return known != null
                ? known
                : classes.computeIfAbsent(content.getClass(), it -> new ReplyClass(it, format.hasAkkaSerializer(it)));
    }

    private void giveUp(Object reply, ActorRef recipient, ActorRef sender) {
        ActorRef deadLetters = system.classicSystem().deadLetters();
        deadLetters.tell(new DeadLetter(reply, sender == null ? deadLetters : sender, recipient), sender);
    }

    /**
     * Encodes a failure whose exception has no serializer, since Akka sends only the text of that; null for other replies. The text must do
     * for a node without Swell.
     */
    private @Nullable EncodedReply withCause(Object reply, ActorRef recipient) {
        Throwable cause = EncodedReply.causeOf(reply);
        if (cause == null || hasAkkaSerializer(cause.getClass()) || !channel.isAtCaller(recipient)) {
            return null;
        }
        try {
            return encode(reply, null);
        } catch (NotSerializableException | RuntimeException | LinkageError leftToAkka) {
            return null;
        }
    }

    /** @param home null unless later messages could stay on the recipient's node */
    private EncodedReply encode(Object reply, ReplyWay.@Nullable Origin home) throws NotSerializableException {
        EncodedReply encoded = home == null || stayRequests.hasAsked(home)
                ? EncodedReply.of(reply, deployment, format)
                : encodeChecked(reply, home);
        requireFitting(encoded.size());
        return encoded;
    }

    /** A copy that loses something is still better than no reply. */
    private EncodedReply encodeChecked(Object reply, ReplyWay.Origin home) throws NotSerializableException {
        try {
            return EncodedReply.whole(reply, deployment, format);
        } catch (NotSerializableException e) {
            stayRequests.ask(home, "its reply " + Failures.message(e));
            return EncodedReply.of(reply, deployment, format);
        }
    }

    private @Nullable Throwable judge(ReplyClass type) {
        type.isJudged = true;
        try {
            return format.problemOfMessages(type.type, "reply")
                    .map(why -> report(type, why))
                    .orElse(null);
        } catch (RuntimeException | LinkageError e) {
            return report(type, Failures.message(e));
        }
    }

    private void requireFitting(int bytes) throws NotSerializableException {
        Optional<String> whyNot = channel.whyReplyIsTooLarge(bytes);
        if (whyNot.isPresent()) {
            throw new NotSerializableException(whyNot.get());
        }
    }

    private Throwable report(ReplyClass type, String why) {
        String finding = "the reply " + type.type.getName() + " cannot go to another node: " + why;
        if (!type.hasFinding) {
            type.hasFinding = true;
            found.accept(type.type.getName(), finding);
        }
        return new NotSerializableException(finding);
    }
}

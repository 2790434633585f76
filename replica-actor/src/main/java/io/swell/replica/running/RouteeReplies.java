package io.swell.replica.running;

import akka.actor.ActorRef;
import akka.actor.DeadLetter;
import akka.actor.typed.ActorSystem;
import akka.remote.RemoteActorRef;
import akka.util.ByteString;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.text.Failures;
import io.swell.shared.transport.EncodedReply;
import io.swell.shared.transport.PayloadChannel;
import io.swell.shared.transport.ReplyRef;
import java.io.NotSerializableException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import scala.Some;

/**
 * Sends the replies of one actor. Behind a pool they never left their JVM, so they may lack an Akka serializer. Those travel by their
 * fields, and the class of a local one is judged to find out early whether it could. Thread-safe.
 */
final class RouteeReplies {

    /** What is known of one class of replies. A race only repeats or skips a check. */
    private static final class ReplyClass {
        final Class<?> type;
        final boolean isLeftToAkka;
        boolean isJudged;
        boolean hasFinding;

        ReplyClass(Class<?> type, boolean isLeftToAkka) {
            this.type = type;
            this.isLeftToAkka = isLeftToAkka;
        }
    }

    /** In UTF-8. */
    private static final int MOST_BYTES_OF_CHAR = 3;

    private final DeploymentId deployment;
    private final ActorSystem<?> system;
    private final PayloadFormat format;
    private final PayloadChannel channel;
    private final BiConsumer<String, String> found;
    private final Map<Class<?>, ReplyClass> classes = new ConcurrentHashMap<>();

    /** An encoded reply may wait for its connection, and the others must not overtake it. */
    private volatile boolean hasEncoded;

    /** @param found gets the name of a class and why it cannot be sent, once */
    RouteeReplies(DeploymentId deployment, ActorSystem<?> system, BiConsumer<String, String> found) {
        this.deployment = deployment;
        this.system = system;
        this.format = PayloadFormat.get(system);
        this.channel = PayloadChannel.get(system);
        this.found = found;
    }

    /** Returns why the reply cannot be sent to another node, or null. A local recipient gets it in any case. */
    @Nullable
    Throwable send(Object reply, ActorRef recipient, ActorRef sender) {
        Object content = withoutOptions(EncodedReply.Wrapper.of(reply).open(reply));
        ReplyClass type = classOf(content);
        if (!(recipient instanceof RemoteActorRef)) {
            Throwable finding = !type.isLeftToAkka && !type.isJudged && couldBeRemote(recipient) ? judge(type) : null;
            recipient.tell(reply, sender);
            return finding;
        }
        if (!type.isLeftToAkka || needsLargeFrame(content, recipient)) {
            return sendEncoded(reply, type, recipient, sender);
        }
        if (sendsWithCause(reply, recipient, sender)) {
            return null;
        }
        if (hasEncoded) {
            channel.replyBehind(reply, recipient, sender);
        } else {
            recipient.tell(reply, sender);
        }
        return null;
    }

    boolean hasAkkaSerializer(Class<?> type) {
        return format.hasAkkaSerializer(type);
    }

    /** The reply to a call in JSON is converted on this node. */
    private boolean couldBeRemote(ActorRef recipient) {
        return !(recipient instanceof ReplyRef)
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

    /** Akka would drop it. Only the size of a text or of bytes is known before it is serialized. */
    private boolean needsLargeFrame(Object content, ActorRef recipient) {
        long mostBytes = 0;
        if (content instanceof String text) {
            mostBytes = (long) MOST_BYTES_OF_CHAR * text.length();
        } else if (content instanceof byte[] bytes) {
            mostBytes = bytes.length;
        } else if (content instanceof ByteString bytes) {
            mostBytes = bytes.length();
        }
        return !PayloadChannel.fitsAnyFrame(mostBytes) && channel.isAtCaller(recipient);
    }

    private ReplyClass classOf(Object content) {
        ReplyClass known = classes.get(content.getClass());
        return known != null
                ? known
                : classes.computeIfAbsent(content.getClass(), it -> new ReplyClass(it, format.hasAkkaSerializer(it)));
    }

    private @Nullable Throwable sendEncoded(Object reply, ReplyClass type, ActorRef recipient, ActorRef sender) {
        try {
            encodeAndSend(reply, recipient, sender);
            return null;
        } catch (NotSerializableException | RuntimeException | LinkageError e) {
            ActorRef deadLetters = system.classicSystem().deadLetters();
            deadLetters.tell(new DeadLetter(reply, sender == null ? deadLetters : sender, recipient), sender);
            return report(type, Failures.message(e));
        }
    }

    /** Of an exception without a serializer, Akka sends only the text. That must do for a node without Swell. */
    private boolean sendsWithCause(Object reply, ActorRef recipient, ActorRef sender) {
        Throwable cause = EncodedReply.causeOf(reply);
        if (cause == null || hasAkkaSerializer(cause.getClass()) || !channel.isAtCaller(recipient)) {
            return false;
        }
        try {
            encodeAndSend(reply, recipient, sender);
            return true;
        } catch (NotSerializableException | RuntimeException | LinkageError leftToAkka) {
            return false;
        }
    }

    private void encodeAndSend(Object reply, ActorRef recipient, ActorRef sender) throws NotSerializableException {
        EncodedReply encoded = EncodedReply.of(reply, deployment, format);
        requireFitting(encoded.size());
        hasEncoded = true;
        channel.reply(encoded, recipient, sender);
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

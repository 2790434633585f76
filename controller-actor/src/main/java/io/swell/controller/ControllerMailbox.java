package io.swell.controller;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.typed.Signal;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.ProducesMessageQueue;
import akka.dispatch.UnboundedMessageQueueSemantics;
import com.typesafe.config.Config;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.HostMetrics;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Readings;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * A mailbox in which a process's newer report takes the place of the one that still waits. Senders repeat what is not answered, so in
 * a plain mailbox a controller that is behind would get ever more work.
 *
 * <p>To its sender, a replaced report is a lost one. A message with {@link Readings} is never replaced, since some of them are sent only
 * once. These cannot pile up: each follows an acknowledgement. Hold-ups alone are replaced, since they come without one and are repeated.
 *
 * <p>The singleton's order to stop, which is the only {@link Signal} here, goes first. The successor waits for that stop, and gets all reports anew.
 */
public final class ControllerMailbox implements MailboxType, ProducesMessageQueue<ControllerMailbox.NewestReports> {

    /** In {@code reference.conf}. */
    static final String CONFIG_PATH = "akka.actor.mailbox.swell-controller";

    /** Called by Akka. */
    public ControllerMailbox(ActorSystem.Settings settings, Config mailbox) {}

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new NewestReports();
    }

    /** Reports that share one numbering. */
    private record Source(ProcessId process, Class<?> kind) {}

    /** One message of a report, which has all changes after its base. */
    private record ReportPart(Source source, long base, long sequence, int number) {

        /** Null for other messages. */
        static @Nullable ReportPart of(Object message) {
            if (message instanceof PushMetrics push) {
                MetricsReport load = push.report();
                Source source = new Source(load.process(), PushMetrics.class);
                return new ReportPart(source, load.baseSequence(), load.sequence(), load.part());
            } else if (message instanceof HostReport host) {
                Source source = new Source(host.process(), HostReport.class);
                return new ReportPart(source, host.base(), host.sequence(), host.part());
            } else if (message instanceof HostMetrics metrics) {
                Source source = new Source(metrics.process(), HostMetrics.class);
                return new ReportPart(source, 0, metrics.sequence(), metrics.part());
            }
            return null;
        }

        boolean replaces(Object message) {
            ReportPart other = of(message);
            if (other == null
                    || (message instanceof PushMetrics push
                            && !push.readings()
                                    .equals(Readings.of(push.readings().holdUps())))) {
                return false;
            }
            return other.sequence == sequence
                    ? other.number == number
                    : base < other.sequence && other.sequence < sequence;
        }
    }

    /** A place in the line: for the reports of one source, or for a single other message. Never empty. */
    private record Place(@Nullable Source source, Queue<Envelope> messages) {}

    /** The queue of one controller. */
    public static final class NewestReports implements MessageQueue, UnboundedMessageQueueSemantics {

        private final Deque<Place> line = new ArrayDeque<>();

        /** Places of which nothing was read yet. A report of many parts might never be complete if its rest could be replaced. */
        private final Map<Source, Place> unread = new HashMap<>();

        @Override
        public synchronized void enqueue(ActorRef receiver, Envelope envelope) {
            ReportPart part = ReportPart.of(envelope.message());
            if (envelope.message() instanceof Signal) {
                line.addFirst(new Place(null, new ArrayDeque<>(List.of(envelope))));
            } else if (part == null) {
                addPlace(null).messages().add(envelope);
            } else {
                Place place = unread.computeIfAbsent(part.source(), this::addPlace);
                place.messages().removeIf(waiting -> part.replaces(waiting.message()));
                place.messages().add(envelope);
            }
        }

        private Place addPlace(@Nullable Source source) {
            Place last = new Place(source, new ArrayDeque<>(1));
            line.add(last);
            return last;
        }

        @Override
        public synchronized @Nullable Envelope dequeue() {
            Place first = line.peek();
            if (first == null) {
                return null;
            }
            unread.remove(first.source(), first);
            if (first.messages().size() == 1) {
                line.remove();
            }
            return first.messages().remove();
        }

        @Override
        public synchronized int numberOfMessages() {
            return line.stream().mapToInt(place -> place.messages().size()).sum();
        }

        @Override
        public synchronized boolean hasMessages() {
            return !line.isEmpty();
        }

        @Override
        public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
            for (Envelope next = dequeue(); next != null; next = dequeue()) {
                deadLetters.enqueue(owner, next);
            }
        }
    }
}

package io.swell.equivalence;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.DeadLetter;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.UnhandledMessage;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Adds to a trace the log lines, dead letters and unhandled messages that have its {@linkplain Trace#mark mark}. */
final class Bystander extends AppenderBase<ILoggingEvent> implements AutoCloseable {

    /** Of the keys in the MDC that are traced. */
    static final String KEY_PREFIX = "shop.";

    private static final Pattern MARK = Pattern.compile("@([a-z0-9-]+)@");

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Map<String, Trace> traces;

    private final class Subscriber extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(DeadLetter.class, letter -> note("dead letter", letter.message()))
                    .match(UnhandledMessage.class, unhandled -> note("unhandled", unhandled.message()))
                    .build();
        }
    }

    Bystander(Stream<Trace> traces) {
        this.traces = traces.collect(Collectors.toMap(Trace::id, trace -> trace));
        setContext(root.getLoggerContext());
        start();
        root.addAppender(this);
    }

    void listenTo(ActorSystem system) {
        ActorRef subscriber = ((ExtendedActorSystem) system)
                .systemActorOf(Props.create(Subscriber.class, () -> new Subscriber()), "bystander");
        system.getEventStream().subscribe(subscriber, DeadLetter.class);
        system.getEventStream().subscribe(subscriber, UnhandledMessage.class);
    }

    /** What Swell logs under its own name comes on top of the program's log. */
    @Override
    protected void append(ILoggingEvent event) {
        String logger = event.getLoggerName();
        IThrowableProxy thrown = event.getThrowableProxy();
        if (logger.startsWith(getClass().getPackageName())) {
            Map<String, String> mdc = new TreeMap<>(event.getMDCPropertyMap());
            mdc.keySet().removeIf(key -> !key.startsWith(KEY_PREFIX));
            String name = logger.substring(logger.lastIndexOf('.') + 1);
            String text = event.getFormattedMessage().replaceAll("\\[\\w+://.*?]", "[]"); // without the path
            note("log", name + " " + text + (mdc.isEmpty() ? "" : " " + mdc));
        } else if (thrown != null && !logger.startsWith("io.swell")) {
            note("log", event.getLevel() + " with " + thrown.getMessage());
        }
    }

    private void note(String who, Object what) {
        Matcher mark = MARK.matcher(what.toString());
        if (mark.find()) {
            Optional.ofNullable(traces.get(mark.group(1))).ifPresent(trace -> trace.note(who, what));
        }
    }

    @Override
    public void close() {
        root.detachAppender(this);
        stop();
    }
}

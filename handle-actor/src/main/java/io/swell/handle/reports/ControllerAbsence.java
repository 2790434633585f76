package io.swell.handle.reports;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows since when this node has had no controller, for its status, page, metrics and log. Every node sends load reports, and a controller
 * acknowledges each, so this needs no message of its own.
 */
public final class ControllerAbsence implements Extension {

    public static final String WHAT_WORKS =
            "calls and jobs go on with the replicas that run, but nothing is scaled, started or replaced";

    private static final Logger LOG = LoggerFactory.getLogger(ControllerAbsence.class);

    /** Reports are counted too, so that a pause of this JVM is no absence of the controller. */
    private static final int LOST_REPORTS = 3;

    /** Longer than a fail-over, which is not worth a warning. */
    private static final Duration WARN_AFTER = Duration.ofSeconds(20);

    private static final ExtensionId<ControllerAbsence> ID = new ExtensionId<>() {
        @Override
        public ControllerAbsence createExtension(ActorSystem<?> system) {
            return new ControllerAbsence(InstantSource.system());
        }
    };

    private final InstantSource clock;
    private final CompletableFuture<Void> firstAnswer = new CompletableFuture<>();
    private @Nullable Instant firstUnanswered;
    private int unanswered;
    private boolean hasWarned;

    ControllerAbsence(InstantSource clock) {
        this.clock = clock;
    }

    public static ControllerAbsence get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    synchronized void reportSent() {
        if (unanswered++ == 0) {
            firstUnanswered = clock.instant();
        }
        // A node that has never had a controller says why in other warnings.
        if (firstAnswer.isDone() && !hasWarned && length().compareTo(WARN_AFTER) >= 0) {
            hasWarned = true;
            LOG.warn(
                    "No controller answers; {}. Start a node with the role controller. since={}",
                    WHAT_WORKS,
                    since().orElseThrow());
        }
    }

    synchronized void reportAnswered() {
        if (hasWarned) {
            LOG.info("A controller answers again. secondsWithout={}", length().toSeconds());
        }
        unanswered = 0;
        firstAnswer.complete(null);
        hasWarned = false;
    }

    /** Completes when a controller has a report of this node, on a thread that must not block. */
    public CompletionStage<Void> firstAnswer() {
        return firstAnswer.copy();
    }

    /** Empty while a controller answers. */
    public synchronized Optional<Instant> since() {
        return Optional.ofNullable(firstUnanswered)
                .filter(_ -> unanswered > LOST_REPORTS)
                .map(first -> first.truncatedTo(ChronoUnit.SECONDS));
    }

    /** Zero while a controller answers. */
    public Duration length() {
        return since().map(since -> Duration.between(since, clock.instant())).orElse(Duration.ZERO);
    }

    /** For operators; empty while a controller answers. */
    public Optional<String> inWords() {
        return since().map(since -> "this node has had no controller since " + since + "; " + WHAT_WORKS);
    }
}

package io.swell.replica.serving;

import io.swell.shared.text.Failures;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a running replica should be replaced: because requests hang, its handler's own check fails, or all
 * requests end in JVM errors, such as out of memory. Thread-safe.
 */
public final class Fitness {

    /** Interval of the checks, and their timeout. */
    public static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    /** Failed checks in a row that lead to a replacement. */
    static final int MOST_CHECKS_FAILED = 3;

    /** Requests in a row that end in errors and lead to a replacement. */
    static final int MOST_ERRORS = 20;

    private final Consumer<String> needsReplacing;
    private String hang = "";
    private String hangOfActor = "";
    private boolean isChecking;
    private int checksFailed;
    private String check = "";
    private int errors;
    private String error = "";
    private boolean told;

    /** @param needsReplacing receives why the replica should be replaced; empty once it should not any more */
    public Fitness(Consumer<String> needsReplacing) {
        this.needsReplacing = needsReplacing;
    }

    /** The reason is empty if no request hangs any more. */
    public synchronized void requestsHang(String why) {
        hang = why;
        tell();
    }

    /** @param why empty if its actor does not hang */
    synchronized void actorHangs(String why) {
        hangOfActor = why;
        tell();
    }

    /** Counts errors: exceptions may be caused by the request. */
    synchronized void requestEnded(@Nullable Throwable failure) {
        if (failure != null && Failures.unwrap(failure) instanceof Error) {
            errors++;
            error = Failures.rootCause(failure);
        } else if (errors > 0) {
            errors = 0;
        }
        tell();
    }

    /**
     * Runs the handler's check on this thread, unless the last one has not ended.
     *
     * @param timer notices a check that blocks for as long as it takes to fail {@link #MOST_CHECKS_FAILED} times
     */
    public void check(GuardedHandler handler, AbandonedRequests.Timer timer) {
        if (beginsCheck()) {
            Runnable returned = timer.schedule(CHECK_INTERVAL.multipliedBy(MOST_CHECKS_FAILED), this::checkBlocks);
            handler.check().thenAccept(outcome -> checkEnded(outcome.failure()));
            returned.run();
        }
    }

    /** Whether to start a check. If the previous one has not ended, it has failed. */
    synchronized boolean beginsCheck() {
        if (isChecking) {
            checkFailed("it has not ended");
            return false;
        }
        isChecking = true;
        return true;
    }

    synchronized void checkEnded(@Nullable Throwable failure) {
        isChecking = false;
        if (failure == null) {
            checksFailed = 0;
            tell();
        } else {
            checkFailed(Failures.rootCause(failure));
        }
    }

    /** The check blocks the replica, which notices nothing more until it returns. */
    synchronized void checkBlocks() {
        checksFailed = MOST_CHECKS_FAILED - 1;
        checkFailed("it blocks the replica's thread");
    }

    private void checkFailed(String why) {
        checksFailed++;
        check = why;
        tell();
    }

    private void tell() {
        String why = why();
        if (told == why.isEmpty()) {
            told = !why.isEmpty();
            needsReplacing.accept(why);
        }
    }

    private String why() {
        if (checksFailed >= MOST_CHECKS_FAILED) {
            return "its check failed " + checksFailed + " times in a row, most recently with " + check;
        }
        if (errors >= MOST_ERRORS) {
            return "its last " + errors + " requests ended in errors, most recently in " + error;
        }
        return hang.isEmpty() ? hangOfActor : hang;
    }
}

package io.swell.replica.running;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes slots back from requests whose {@linkplain LostReplies replies are lost}, in two ways:
 *
 * <ul>
 *   <li>When measured slots run short, such a request is <i>set aside</i>: it runs on without a slot, and can still be answered. A fixed
 *       {@code max-ongoing-requests} is a limit that user code may rely on, so it is kept.
 *   <li>A request to an actor ends at its timeout, like an ask. Other handlers may hold a thread or connection for it, which only
 *       {@linkplain AbandonedRequests a replacement} frees.
 * </ul>
 *
 * A request that an actor still has in its mailbox or its {@code receive} is not lost. One that has left the {@code receive} of an actor
 * which usually answers there is set aside without any further evidence.
 */
final class SlotRecovery {

    static final Duration INTERVAL = Duration.ofMillis(100);

    /** Callers also count the requests that are on their way, so they find the slots full before the replica does. */
    private static final double SHORT_FROM_SHARE = 0.75;

    /** An actor that is measured to need a single slot must not be stopped by fewer lost requests than a handler with its first slots. */
    private static final int LOSSES_IN_A_ROW = 5;

    private final RunningRequests requests;
    private final RequestGauge gauge;
    private final @Nullable AskingHandler actor;
    private final Consumer<ActiveRequest> wasSetAside;
    private final LostReplies replies = new LostReplies();

    /** @param actor null if the handler is no actor */
    SlotRecovery(
            RunningRequests requests,
            RequestGauge gauge,
            @Nullable AskingHandler actor,
            Consumer<ActiveRequest> wasSetAside) {
        this.requests = requests;
        this.gauge = gauge;
        this.actor = actor;
        this.wasSetAside = wasSetAside;
    }

    /** An actor may lose its very first request, and with it its only slot. The calls of other replicas then show that it is overdue. */
    void begin(long nowNanos) {
        if (isMeasuredActor() && gauge.expectedNanos() > 0) {
            succeeded(nowNanos - gauge.expectedNanos(), nowNanos);
        }
    }

    void succeeded(ActiveRequest request, long nowNanos) {
        succeeded(request.begunNanos(), nowNanos);
    }

    private void succeeded(long begunNanos, long nowNanos) {
        int slots = requests.slots();
        replies.succeeded(begunNanos, nowNanos, slots, isMeasuredActor() ? Math.max(1, LOSSES_IN_A_ROW / slots) : 1);
    }

    private boolean isMeasuredActor() {
        return actor != null && gauge.measuredSlots() > 0;
    }

    /** Whether {@link #check} is due after {@link #INTERVAL}. */
    boolean needsCheck() {
        return actor == null ? areMeasuredSlotsShort() : !requests.isEmpty();
    }

    private boolean areMeasuredSlotsShort() {
        return gauge.measuredSlots() > 0 && requests.withSlots() >= SHORT_FROM_SHARE * requests.slots();
    }

    void check(boolean isDraining, long nowNanos) {
        if (!isDraining && areMeasuredSlotsShort() && gauge.pace().answersInItsTurn()) {
            requests.unanswered().filter(request -> !request.awaitsActor()).forEach(this::setAside);
        }
        List<ActiveRequest> overdue = requests.unanswered()
                .takeWhile(request -> replies.isOverdue(request.begunNanos(), nowNanos))
                .filter(request -> !request.awaitsActor())
                .toList();
        boolean isStuck = overdue.stream().filter(WorkContext::hasSlot).count() >= requests.slots();
        boolean maySetAside = !isDraining && areMeasuredSlotsShort() && (actor != null || !gauge.areCallsComputing());
        for (ActiveRequest request : overdue) {
            boolean isOvertaken = replies.isOvertaken(request.begunNanos());
            boolean hasTimedOut = nowNanos - request.deadlineNanos() >= 0;
            if (actor != null && (hasTimedOut || (request.isAbandoned() && !request.hasSlot()))) {
                if (isOvertaken || isDraining || !request.hasSlot() || (isStuck && replies.takeProbe())) {
                    setAside(request);
                    actor.endAsk(request);
                }
            } else if (maySetAside && request.hasSlot()) {
                boolean isLost = isOvertaken && (hasTimedOut || replies.takeCredit());
                if (isLost || (isStuck && replies.takeProbe())) {
                    setAside(request);
                }
            }
        }
    }

    private void setAside(ActiveRequest request) {
        if (request.hasSlot()) {
            requests.setHasSlot(request, false);
            wasSetAside.accept(request);
        }
    }
}

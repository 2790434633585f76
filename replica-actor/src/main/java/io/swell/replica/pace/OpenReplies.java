package io.swell.replica.pace;

import static java.util.Objects.requireNonNull;

import io.swell.replica.pace.ReplicaState.Terms;
import io.swell.replica.pace.Visit.Until;
import io.swell.replica.pace.Visit.Verdict;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of a {@link ReplicaState} that follows the messages which are unanswered after their turns. Nothing announces that a reply will
 * not come, so an overdue one gives up its slot, and fails at the timeout only if its class is usually answered.
 */
final class OpenReplies {

    /** Of the overdue ones, which hold memory here and at their routers. */
    private static final int MOST_OVERDUE = 10_000;

    /** A downscale waits so long for a reply that takes longer than any before it. */
    private static final long LONGEST_SURPRISE_NANOS = 120_000_000_000L;

    /** The same if its class often gets no reply, but its whole queue may be stalled. */
    private static final long LONGEST_PAUSE_NANOS = 15_000_000_000L;

    /** Replies that were piped to the actor survive a restart, and those in its state do not. */
    private static final long AFTER_RESTART_NANOS = 1_000_000_000;

    /** A child that is done within this time may only have waited for its thread. */
    private static final long WAKING_NANOS = 5_000_000;

    final Streak silence = new Streak(3);

    private final ActorPace pace;
    private final Terms terms;
    private final InnerQueue.Line line = new InnerQueue.Line();

    private final Set<Visit> open = new LinkedHashSet<>();

    private final Set<Visit> overdue = new LinkedHashSet<>();
    private long repliedNanos;
    private long widenedNanos;
    private long longestNanos;

    /** When the turn of the latest message ended that has its reply. */
    private long overtakerNanos;

    /** Messages whose classes are too new to tell whether they are answered, and until when one may still be. */
    private long doubtful;

    private long doubtfulUntilNanos;

    /** How many times as long as an answered message an unanswered one stays open. */
    private double unansweredStay = 1;

    private boolean hasNamed;
    private boolean hasCalls;
    private boolean isDraining;

    OpenReplies(ActorPace pace, Terms terms, long nowNanos) {
        this.pace = pace;
        this.terms = terms;
        this.repliedNanos = nowNanos;
        this.widenedNanos = nowNanos;
        this.overtakerNanos = nowNanos;
    }

    /** Takes a visit at the end of its turn. Returns false if no reply is expected. */
    boolean add(Visit visit, long nowNanos) {
        Habits habits = requireNonNull(visit.habits);
        if (visit.until.isFound() && !visit.isAtChild && !pace.mayReplyLater(habits, visit.until, nowNanos)) {
            doubt(habits, nowNanos);
            return false;
        }
        hasNamed |= visit.until.isNamed();
        hasCalls |= visit.until == Until.RESPONSE;
        if (!open.isEmpty()) {
            pace.testBegins();
        }
        widenedNanos = open.isEmpty() ? nowNanos : widenedNanos;
        visit.afterTurn = line.begin(visit.until != Until.RESPONSE, nowNanos);
        open.add(visit);
        return true;
    }

    /** A message of that class is not followed, but may yet be answered. */
    void doubt(Habits habits, long nowNanos) {
        if (nowNanos - habits.firstNanos < LONGEST_SURPRISE_NANOS) {
            doubtful++;
            doubtfulUntilNanos = nowNanos + LONGEST_SURPRISE_NANOS;
        }
    }

    /** Returns how long the message has waited after its turn. */
    long replied(Visit visit, long nestedNanos, long nowNanos) {
        Habits habits = requireNonNull(visit.habits);
        long tookNanos = nowNanos - visit.turnEndedNanos;
        if (visit.endsAtChild && tookNanos < WAKING_NANOS) {
            forget(visit);
            return 0;
        }
        if (visit.isGivenUp) {
            pace.unseen.retract();
        }
        silence.end();
        habits.missing.add(visit.isLeftUnanswered);
        habits.laterReply.add((double) tookNanos);
        if (!visit.isLeftUnanswered) {
            habits.quickestReplyNanos = Math.min(habits.quickestReplyNanos, tookNanos);
        }
        double usual = Math.max(1, pace.replyNanos(habits));
        unansweredStay = (double) Overdue.after(usual) / usual;

        repliedNanos = nowNanos;
        widenedNanos = nowNanos;
        longestNanos = Math.max(longestNanos, tookNanos);
        overtakerNanos += Math.max(0, visit.turnEndedNanos - overtakerNanos);
        int together = open.size();
        if (overdue.remove(visit)) {
            reopenQueued();
        } else if (!open.remove(visit)) {
            doubtful = Math.max(0, doubtful - 1);
        }
        return pace.replied(visit.afterTurn, together, tookNanos, nestedNanos, nowNanos);
    }

    /** An overdue reply has come from a queue, so the messages behind it have only waited. */
    private void reopenQueued() {
        if (pace.mayHaveQueue()) {
            List<Visit> queued = overdue.stream()
                    .filter(it -> !isOvertaken(it) && it.endangeredBy == null)
                    .toList();
            queued.forEach(overdue::remove);
            open.addAll(queued);
        }
    }

    void forget(Visit visit) {
        if (open.remove(visit) || overdue.remove(visit)) {
            InnerQueue.lost(requireNonNull(visit.afterTurn));
        } else {
            doubtful = Math.max(0, doubtful - 1);
        }
    }

    /** @param withCalls false if a supervisor may have kept the actor's state. A call that is failed in error would lose its response */
    void endanger(Throwable cause, boolean withCalls, long nowNanos) {
        Stream.concat(open.stream(), withCalls ? overdue.stream() : Stream.empty())
                .filter(visit -> visit.endangeredBy == null && (withCalls || visit.until != Until.RESPONSE))
                .forEach(visit -> {
                    visit.endangeredBy = cause;
                    visit.endangeredNanos = nowNanos;
                });
    }

    /** Adds the visits that have a new verdict. */
    void review(List<Visit> judged, long nowNanos) {
        for (Iterator<Visit> all = open.iterator(); all.hasNext(); ) {
            Visit visit = all.next();
            if (isOverdue(visit, nowNanos)) {
                all.remove();
                overdue.add(visit);
                if (visit.becomes(missed(visit, nowNanos))) {
                    judged.add(visit);
                }
                if (visit.verdict == Verdict.DONE) {
                    visit.isGivenUp = true;
                    pace.unseen.add();
                }
            }
        }
        for (Iterator<Visit> all = overdue.iterator(); all.hasNext(); ) {
            Visit visit = all.next();
            boolean isSurplus = overdue.size() > MOST_OVERDUE && visit.until != Until.RESPONSE;
            if ((isSurplus || isLost(visit, nowNanos)) && visit.becomes(Verdict.LOST)) {
                judged.add(visit);
            }
            if (isSurplus || (visit.verdict.compareTo(Verdict.DONE) >= 0 && !mayStillCome(visit, nowNanos))) {
                all.remove();
                InnerQueue.lost(requireNonNull(visit.afterTurn));
            }
        }
        if (open.size() >= most(nowNanos) && nowNanos - widenedNanos > patienceNanos()) {
            widenedNanos = nowNanos;
            pace.hasHeldBack();
        }
    }

    /** For which a full actor gets no further message. Calls grow with their answers, so that a ceiling is found before it is far behind. */
    private long patienceNanos() {
        return hasCalls || pace.mayHaveQueue() ? Habits.FIRST_REPLY_NANOS : 0;
    }

    /** While replies come in order, a message may only wait for those before it. */
    private long waitOf(Visit visit, long nowNanos) {
        long age = nowNanos - visit.turnEndedNanos;
        return isOvertaken(visit) ? age : Math.min(age, nowNanos - repliedNanos);
    }

    private boolean isOverdue(Visit visit, long nowNanos) {
        Habits habits = requireNonNull(visit.habits);
        boolean occupies =
                !isDraining && visit.endangeredBy == null && !isOvertaken(visit) && pace.awaitsFirstReply(visit.until);
        long firstNanos = visit.isAtChild || occupies ? ReplicaState.FIRST_TURN_NANOS : Habits.FIRST_REPLY_NANOS;
        return waitOf(visit, nowNanos)
                > (habits.hasRepliedLater() ? Overdue.after(pace.replyNanos(habits)) : firstNanos);
    }

    private boolean isOvertaken(Visit visit) {
        return overtakerNanos - visit.turnEndedNanos > 0;
    }

    private Verdict missed(Visit visit, long nowNanos) {
        if (visit.isAtChild) {
            return Verdict.SET_ASIDE;
        }
        Habits habits = requireNonNull(visit.habits);
        if (habits.hasRepliedLater() && isOvertaken(visit)) {
            habits.missing.add(true);
        } else if (habits.hasRepliedLater()) {
            silence.add(true, habits.missing, nowNanos);
        }
        return switch (visit.until) {
            case RESPONSE, NAMED_REPLY -> terms.isCapped() ? Verdict.HOLDS_ITS_SLOT : Verdict.SET_ASIDE;
            case POSSIBLE_REPLY, FOUND_REPLY, END_OF_TURN ->
                habits.usuallyRepliesLater() ? Verdict.SET_ASIDE : Verdict.DONE;
        };
    }

    private boolean isLost(Visit visit, long nowNanos) {
        if (visit.endangeredBy != null
                && nowNanos - visit.endangeredNanos
                        > Math.max(AFTER_RESTART_NANOS, Overdue.after((double) longestNanos))) {
            return true;
        }
        return visit.until != Until.RESPONSE
                && !(visit.isAtChild && mayStillCome(visit, nowNanos))
                && nowNanos - visit.turnEndedNanos > terms.replyTimeoutNanos();
    }

    private boolean mayStillCome(Visit visit, long nowNanos) {
        Habits habits = requireNonNull(visit.habits);
        boolean isExpected = visit.isAtChild || !habits.isKnownToLackReplies();
        long patience = isExpected ? LONGEST_SURPRISE_NANOS : isOvertaken(visit) ? 0 : LONGEST_PAUSE_NANOS;
        return waitOf(visit, nowNanos)
                < Math.max(Overdue.after((double) longestNanos), visit.endangeredBy == null ? patience : 0);
    }

    int size() {
        return open.size();
    }

    /** A message must not fail only because its end is not seen. */
    void drain() {
        isDraining = true;
    }

    /** Whether a further message may have to wait for the open ones. One alone that may be no ask says too little. */
    boolean occupy() {
        return !open.isEmpty()
                && pace.isUntested()
                && !pace.needsTest()
                && (open.size() > 1 || pace.hasLaterReplies() || open.iterator().next().until != Until.POSSIBLE_REPLY);
    }

    /** Whether the oldest open message is of a class that hardly ever lacks its reply. */
    boolean isOneDue() {
        return !open.isEmpty() && requireNonNull(open.iterator().next().habits).usuallyRepliesLater();
    }

    /** Without the overdue ones. */
    int atChildren() {
        int count = 0;
        for (Visit visit : open) {
            count += visit.isAtChild ? 1 : 0;
        }
        return count;
    }

    /** How many may be open. Those that stay unanswered must not leave the actor idle. */
    int most(long nowNanos) {
        double most = 1 + Math.rint((pace.mostOpen() - 1) * (silence.isSuspect(nowNanos) ? unansweredStay : 1));
        return (int) Math.min(most, hasNamed ? terms.mostNamed() : ActorPace.MOST_OPEN);
    }

    /** Whether the actor may still answer a message, also one whose request is over. */
    boolean mayCome(long nowNanos) {
        return !open.isEmpty() || !overdue.isEmpty() || (doubtful > 0 && nowNanos - doubtfulUntilNanos < 0);
    }
}

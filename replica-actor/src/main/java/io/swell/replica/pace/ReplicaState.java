package io.swell.replica.pace;

import static java.util.Objects.requireNonNull;

import io.swell.replica.pace.Visit.Until;
import io.swell.replica.pace.Visit.Verdict;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.hosts.Sickness;
import io.swell.shared.protocol.runs.ReplicaPace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Follows the messages of one replica through its actor, and says how many more the actor may get, and in which {@link ServingState} it
 * is. Further messages wait at their routers or handles, where any replica can take them.
 *
 * <pre>
 * delivered ─► turnBegins ─► turnEnds ─► ends, with a reply or a failure; that may also come within the turn
 *     └─► withdrawn              └─► {@link StashedVisits} ─► {@link OpenReplies}
 * </pre>
 *
 * <p>Callers hold the lock of its {@link ActorPace}, which it shares with its siblings. Times are in nanoseconds. The waits of nested calls
 * are left out of the pace, or the queue of another deployment would look like one in this actor.
 */
public final class ReplicaState {

    /**
     * The settings of a replica.
     *
     * @param cap a written {@code max-ongoing-requests}; 0 for none. It counts a message beyond its turn only if its reply is named
     * @param mostNamed messages that may await a named reply
     * @param expectedNanos the time of a call at other replicas; 0 if that is not known
     */
    public record Terms(int cap, int mostNamed, long replyTimeoutNanos, long expectedNanos) {

        public boolean isCapped() {
            return cap > 0;
        }
    }

    /** What is over within this time is not worth another replica. */
    static final long LASTING_NANOS = 1_000_000_000;

    /** Counts as usual until a turn was timed, so that a first long job is load. */
    static final long FIRST_TURN_NANOS = 60_000_000_000L;

    /** Turns that follow each other within this time need no word from the replica in between. */
    private static final long BURST_NANOS = 2_000_000;

    /** Makes up for the time between two reviews. */
    private static final long SAVED_REST_NANOS = 200_000_000;

    /** A substitute starts within this time, and takes the messages that a failing actor would lose. */
    private static final long FIRST_REST_NANOS = 450_000_000;

    private static final int FEW_TURNS = 8;

    private final ActorPace pace;
    private final Terms terms;
    private final OpenReplies replies;
    private final StashedVisits stashed;
    private final AwaitedWork work;

    private final Mean ownTurn = new Mean(64);
    private final Mean childTurn = new Mean(16);
    private final Streak exceptions = new Streak(2);

    /** Exceptions, and errors as replies. */
    private final Streak failures = new Streak(5);

    private final Streak collapses = new Streak(5);

    /** Messages whose turn has not ended. */
    private int pending;

    private final Visit.Count holdSlots = new Visit.Count();

    /** Whether the actor owes a turn, even if its messages were withdrawn. */
    private boolean isAwaited;

    private boolean isRestarting;
    private boolean isHeld;
    private long progressNanos;

    /** For how long the present turn had run when its thread was last seen to compute. */
    private long computedNanos;

    private long childOvertimeNanos;
    private long unsuspectedNanos;

    /** Until when a failing actor gets no message, and how long one took before. */
    private long restNanos;

    private long soundNanos;
    private int turnsWithoutReply = FEW_TURNS;
    private long afterRepliesNanos;

    public ReplicaState(ActorPace pace, Terms terms, long nowNanos) {
        this.pace = pace;
        this.terms = terms;
        this.replies = new OpenReplies(pace, terms, nowNanos);
        this.stashed = new StashedVisits(pace.stash, nowNanos);
        this.work = new AwaitedWork(pace.stash);
        this.unsuspectedNanos = nowNanos;

        this.restNanos = nowNanos;
        this.soundNanos = (long) Math.min(LASTING_NANOS, pace.busyNanos());
        pace.limitBy(terms);
    }

    public void delivered(int messages, long nowNanos) {
        progressNanos = isAwaited || isRestarting || isHeld ? progressNanos : nowNanos;
        isAwaited = true;
        pending += messages;
    }

    /** The replica is about to end, so its messages no longer occupy the actor. */
    public void drain() {
        replies.drain();
    }

    /** So many will have no turn. */
    public void withdrawn(int messages) {
        pending -= messages;
    }

    /** The actor has looked for a message, and found none. */
    public void caughtUp() {
        isAwaited = false;
    }

    /** Whether a supervisor keeps messages from the actor. */
    public void setRestarting(boolean is, long nowNanos) {
        isRestarting = is;
        computedNanos = 0;
        progressNanos = nowNanos;
    }

    /** The actor gets no turn until its replies have left. That makes it full, but never stuck. Returns false if it is held already. */
    public boolean hold(long nowNanos) {
        if (isHeld) {
            return false;
        }
        isHeld = true;
        progressNanos = nowNanos;
        return true;
    }

    public void release(long nowNanos) {
        isHeld = false;
        progressNanos = nowNanos;
    }

    public boolean isHeld() {
        return isHeld;
    }

    /** The actor has thrown, and may have forgotten its open replies; it has if {@code isSetUpAgain}. */
    public void hasThrown(Throwable cause, boolean isSetUpAgain, long nowNanos) {
        replies.endanger(cause, isSetUpAgain, nowNanos);
    }

    /** Returns whether the visit would outlast its turn without a reply. */
    public boolean turnBegins(Visit visit, Class<?> ofMessage, Until until, long nowNanos) {
        Habits habits = pace.habitsOf(ofMessage, until.isNamed(), nowNanos);
        visit.habits = habits;
        visit.until = until;
        visit.begunNanos = nowNanos;
        if (nowNanos - progressNanos > 0) { // it may learn of a turn only at its end
            progressNanos = nowNanos;
            computedNanos = 0;
        }
        return until.isFound() ? pace.mayReplyLater(habits, until, nowNanos) : until != Until.END_OF_TURN;
    }

    /** The thread of the present turn computes. However long that takes, it is load. */
    public void computes(long nowNanos) {
        computedNanos = Math.max(0, nowNanos - progressNanos);
    }

    /** Within its turn. Unless it is an ask, the end of the child's work counts as its reply, and all such messages as one class. */
    public void passedToChild(Visit visit, boolean isAsk, long nowNanos) {
        visit.isAtChild = true;
        if (!isAsk) {
            if (visit.until.isFound()) { // the child may pass it on, and answer much later
                replies.doubt(requireNonNull(visit.habits), nowNanos);
            }
            visit.habits = pace.habitsOf(Visit.class, false, nowNanos);
            visit.until = Until.FOUND_REPLY;
            visit.endsAtChild = true;
        }
    }

    /** It has waited for the child until now. */
    public void childBegins(Visit visit, long nowNanos) {
        visit.forChildNanos = visit.hasHadTurn ? nowNanos - visit.turnEndedNanos : 0;
    }

    /** Sets how many children the actor has for its messages; 0 if it spawns them as it needs them. */
    public void setChildren(int count) {
        pace.children.setChildren(count);
    }

    /** Returns whether that is its end: it is no ask, or of a class that often gets no reply, and one could have come by now. */
    public boolean childIsDone(Visit visit, long tookNanos, long nowNanos) {
        Habits habits = requireNonNull(visit.habits);
        childTurn.add(
                (double) (childTurn.samples() < 2 ? tookNanos : Math.min(tookNanos, Overdue.after(childTurn.value()))));
        if (visit.endsAtChild) {
            judgeTurn(pace.children.work(nowNanos), tookNanos, true, nowNanos);
        }
        if (!hasCollapsed(nowNanos)) {
            pace.children.took(tookNanos, nowNanos);
        }
        visit.isAtChild = false;
        visit.isLeftUnanswered = visit.until.isFound()
                && visit.hasHadTurn
                && !visit.endsAtChild
                && habits.oftenLacksReplies()
                && nowNanos - visit.turnEndedNanos > habits.quickestReplyNanos / 2;
        if ((visit.endsAtChild || visit.isLeftUnanswered) && !visit.hasEnded) {
            pace.unseen.add();
        }
        return !visit.hasEnded && (visit.endsAtChild || visit.isLeftUnanswered);
    }

    /** Sets for how long a child has been at one message while another waits for it. */
    public void childHoldsUpFor(long nanos) {
        childOvertimeNanos = childTurn.samples() == 0 ? 0 : nanos - Overdue.after(childTurn.value());
    }

    /** Within its turn. Its work begins, and its reply is awaited, only once it {@link #leaveStash leaves} the stash. */
    public void passedToStash(Visit visit) {
        visit.isStashed = true;
    }

    /** Returns the visits of so many messages that have left the stash. If the actor {@code hasThrown}, the unanswered ones fail. */
    public List<Visit> leaveStash(int messages, boolean hasThrown, long nowNanos) {
        List<Visit> left = stashed.leave(messages, hasThrown, nowNanos);
        if (hasThrown) {
            left.stream().filter(it -> !it.hasEnded).forEach(it -> throwsAt(it, 0, nowNanos));
        }
        return both(work.supersede(), unstash(left, nowNanos));
    }

    private static List<Visit> both(List<Visit> some, List<Visit> others) {
        return some.isEmpty()
                ? others
                : Stream.concat(some.stream(), others.stream()).toList();
    }

    /** Whether it wants to know of {@link #hadOwnMessage}. */
    public boolean awaitsOwnMessage() {
        return work.isAwaited();
    }

    /** The actor has had a message that is no request. Returns the visits that end by it. */
    public List<Visit> hadOwnMessage(long nowNanos) {
        return work.end(stashed.size() == 0, nowNanos);
    }

    /** Within its turn, which has gone on for messages that the actor has sent itself. */
    public void hadOwnMessagesIn(Visit visit) {
        visit.hasHadOwnMessages = true;
    }

    private List<Visit> unstash(List<Visit> visits, long nowNanos) {
        for (Visit visit : visits) {
            visit.inStashNanos = nowNanos - visit.turnEndedNanos;
            visit.begunNanos += visit.inStashNanos;
            hasBegunWork(visit, nowNanos);
        }
        return visits;
    }

    /** Returns other visits that may have a new verdict. */
    public List<Visit> turnEnds(Visit visit, long nestedNanos, long nowNanos) {
        pending--;
        isAwaited = pending > 0;
        progressNanos = nowNanos;
        visit.turnEndedNanos = nowNanos;
        visit.nestedInTurnNanos = nestedNanos;
        List<Visit> others = List.of();
        if (visit.isStashed) {
            stashed.add(visit, nowNanos);
        } else {
            others = pace.stash.awaitsWorkFor(visit.habits) ? work.supersede() : List.of();
            hasBegunWork(visit, nowNanos);
            others = both(others, unstash(stashed.bypass(visit, nowNanos), nowNanos));
        }
        computedNanos = 0;
        if (terms.isCapped() && !visit.until.isNamed()) {
            visit.becomes(Verdict.SET_ASIDE);
        }
        visit.countIn(holdSlots);
        return others;
    }

    private void hasBegunWork(Visit visit, long nowNanos) {
        visit.turnEndedNanos = nowNanos;
        visit.hasHadTurn = true;
        boolean isOpen = !visit.hasEnded && visit.until != Until.END_OF_TURN && replies.add(visit, nowNanos);
        if (isOpen) {
            pace.children.outlastedTurn(visit.isAtChild);
            exceptions.end(); // its reply may take long, but the actor has not thrown
        } else {
            if (!work.begin(visit, nowNanos)) {
                visit.becomes(Verdict.DONE);
            }
            countEnd(visit, nowNanos);
        }
        learn(visit, isOpen, Math.max(0, nowNanos - visit.begunNanos - visit.nestedInTurnNanos), nowNanos);
    }

    /** An actor that only throws gets messages no faster than a sound one, or a short outage would use up a long backlog. */
    private void countEnd(Visit visit, long nowNanos) {
        Habits habits = requireNonNull(visit.habits);
        boolean wasSuspect = exceptions.isSuspect(nowNanos);
        failures.add(visit.hasFailed, habits.failures, nowNanos);
        exceptions.addAlone(visit.hasThrown, habits.exceptions, nowNanos);
        if (!exceptions.isSuspect(nowNanos)) {
            restNanos = nowNanos;
        } else if (wasSuspect) {
            restNanos += Math.max(0, visit.begunNanos - SAVED_REST_NANOS - restNanos) + soundNanos;
        } else {
            restNanos = nowNanos + Math.max(soundNanos, FIRST_REST_NANOS);
        }
        soundNanos = visit.hasFailed ? soundNanos : (long) Math.min(LASTING_NANOS, pace.busyNanos());
    }

    /** A quick turn without a reply is no evidence of health, and the time in which an actor was stuck is no load. */
    private void learn(Visit visit, boolean isOpen, long tookNanos, long nowNanos) {
        Habits habits = requireNonNull(visit.habits);
        boolean isMute = !visit.hasEnded && !isOpen;
        boolean isQuick = habits.isQuick(tookNanos);
        if (isMute
                ? tookNanos < UnseenWork.QUICK_NANOS
                : isOpen && visit.until != Until.RESPONSE && pace.isCrowded(replies.size())) {
            pace.unseen.add();
        }
        turnsWithoutReply = isMute ? Math.min(FEW_TURNS, turnsWithoutReply + 1) : 0;
        if (visit.hasThrown && isQuick && pace.busyNanos() >= ActorPace.SLOW_NANOS) {
            return;
        }
        if (!visit.endsAtChild) { // a child that ends its work at once is often not seen with it
            boolean isForChild = isMute && pace.children.lanes() > 0;
            judgeTurn(isForChild ? pace.children.work(nowNanos) : habits, tookNanos, isMute, nowNanos);
        }
        long nanos = ownTurn.samples() >= FEW_TURNS
                ? Math.min(tookNanos, computedNanos + overdueNanos() + LASTING_NANOS)
                : tookNanos;
        afterRepliesNanos +=
                visit.hasEnded && visit.until == Until.RESPONSE ? Math.max(0, nowNanos - visit.endedNanos) : 0;
        if (!hasCollapsed(nowNanos)) {
            ownTurn.add((double) nanos);
            habits.turnTook(nanos, nowNanos);
            pace.turnTook(nanos, !isOpen);
        }
    }

    private void judgeTurn(Habits habits, long tookNanos, boolean isMute, long nowNanos) {
        if (isMute && habits.hasSlowTurns(nowNanos)) {
            collapses.add(habits.isQuick(tookNanos), habits.quickTurns, nowNanos);
        } else {
            collapses.end();
            habits.quickTurns.add(habits.isQuick(tookNanos));
        }
    }

    /** The message was answered, if only with an error, or passed on to another node. Its first end returns how long it has waited after its turn. */
    public long ends(Visit visit, boolean isError, long nestedNanos, long nowNanos) {
        if (!visit.hasEnded && !visit.hasHadTurn) {
            replies.silence.end(); // as for an actor that answers from its cache, while its loads hang
        }
        return end(visit, isError, nestedNanos, nowNanos);
    }

    /** The actor has thrown at the message. */
    public void throwsAt(Visit visit, long nestedNanos, long nowNanos) {
        visit.hasThrown = true;
        end(visit, true, nestedNanos, nowNanos);
    }

    private long end(Visit visit, boolean hasFailed, long nestedNanos, long nowNanos) {
        if (visit.hasEnded) {
            visit.hasFailed |= hasFailed;
            return 0;
        }
        visit.hasEnded = true;
        visit.hasFailed = hasFailed;
        visit.endedNanos = nowNanos;
        if (visit.hasHadTurn) {
            visit.becomes(Verdict.DONE);
            countEnd(visit, nowNanos);
            return Math.max(
                    visit.forChildNanos, replies.replied(visit, nestedNanos - visit.nestedInTurnNanos, nowNanos));
        }
        if (visit.until == Until.RESPONSE) {
            visit.becomes(Verdict.DONE);
        }
        return 0;
    }

    /** Ends a visit whose request has failed or timed out. */
    public void forget(Visit visit) {
        visit.hasEnded = true;
        visit.becomes(Verdict.LOST);
        replies.forget(visit);
    }

    /** Returns the visits that time has given a new verdict. To be called several times a second, unless it {@link #isAtRest}. */
    public List<Visit> review(long nowNanos) {
        List<Visit> judged = new ArrayList<>(unstash(stashed.releaseOverdue(nowNanos), nowNanos));
        if (state(nowNanos) == ServingState.STUCK) {
            stashed.followed().stream()
                    .filter(it -> it.becomes(Verdict.SET_ASIDE))
                    .forEach(judged::add);
        }
        unsuspectedNanos = suspicion(nowNanos).isEmpty() ? nowNanos : unsuspectedNanos;
        replies.review(judged, nowNanos);
        judged.addAll(work.releaseOverdue(nowNanos));

        return judged;
    }

    public boolean isAtRest(long nowNanos) {
        return !isAwaited
                && !isHeld
                && state(nowNanos) == ServingState.SERVING
                && stashed.size() == 0
                && !mayReply(nowNanos);
    }

    public boolean mayReply(long nowNanos) {
        return replies.mayCome(nowNanos) || work.isOpen() || stashed.mayHaveWork(nowNanos);
    }

    public ServingState state(long nowNanos) {
        long overtime = overtimeNanos(nowNanos);
        if (overtime >= 0) {
            return isHeld || overtime - computedNanos < LASTING_NANOS ? ServingState.FULL : ServingState.STUCK;
        }
        return suspicion(nowNanos).isEmpty() ? ServingState.SERVING : ServingState.SUSPECT;
    }

    /** Negative unless the actor is overdue or restarts. */
    private long overtimeNanos(long nowNanos) {
        if (isRestarting) {
            return Math.max(0, nowNanos - progressNanos);
        }
        return Math.max(turnOvertimeNanos(nowNanos), stashed.overtimeNanos(nowNanos));
    }

    private long turnOvertimeNanos(long nowNanos) {
        return isAwaited || isHeld ? nowNanos - progressNanos - overdueNanos() : -1;
    }

    private long overdueNanos() {
        double first = terms.expectedNanos() > 0 ? (double) terms.expectedNanos() : (double) FIRST_TURN_NANOS;
        return Overdue.after(turnNanos() > 0 ? turnNanos() : first);
    }

    private double turnNanos() {
        return ownTurn.samples() >= FEW_TURNS ? ownTurn.value() : pace.turnNanos();
    }

    /** Empty for none. */
    private String suspicion(long nowNanos) {
        if (exceptions.isSuspect(nowNanos)) {
            return "its actor fails at each message";
        } else if (childOvertimeNanos > 0) {
            return "a child of its actor has not finished a message";
        } else if (replies.silence.isSuspect(nowNanos)) {
            return "its actor has stopped replying";
        }
        return hasCollapsed(nowNanos) ? "its actor ends messages far quicker than usual, without a reply" : "";
    }

    /** While a cache or the code is cold, all turns are slow, so the first run of quick ones looks unlikely. */
    private boolean hasCollapsed(long nowNanos) {
        return collapses.isSuspect(nowNanos) && !collapses.hasBecomeUsual();
    }

    /** What the controller should know. */
    public Optional<Sickness> sickness(long nowNanos) {
        if (state(nowNanos) == ServingState.STUCK) {
            String why = isRestarting ? "its actor waits for its restart" : "its actor has not finished a message";
            return Optional.of(new Sickness(ServingState.STUCK, why));
        }
        // Each message is lost until a failing actor has a substitute, so that is not put off.
        long lasting = exceptions.isSuspect(nowNanos) ? 0 : LASTING_NANOS;
        return Optional.of(suspicion(nowNanos))
                .filter(why -> !why.isEmpty() && nowNanos - unsuspectedNanos >= lasting)
                .map(why -> new Sickness(ServingState.SUSPECT, why));
    }

    /** For how long a turn has been overdue, or all replies have been missing. A back-off ends by itself. */
    public long hangingNanos(long nowNanos) {
        return isRestarting || isHeld
                ? 0
                : Math.max(
                        overtimeNanos(nowNanos) - computedNanos,
                        Math.max(childOvertimeNanos, replies.silence.suspectNanos()));
    }

    /** The messages that the actor may get now; of later replies at most {@code allowed} may be open. */
    public int room(int allowed, long nowNanos) {
        if (overtimeNanos(nowNanos) >= 0 || isResting(nowNanos)) {
            return 0;
        }
        long open = (long) mostOpen(allowed, nowNanos) + ahead(messageNanos()) - open();
        long room = Math.min(Math.min(open, belowCap()), 1 + ahead(turnNanos())) - pending;
        return allowed == 0 ? 0 : (int) Math.max(0, room);
    }

    private int belowCap() {
        return terms.isCapped() ? terms.cap() - holdSlots.value : Integer.MAX_VALUE;
    }

    /** Whether it does its work within its turns, and has no message beyond them. */
    public boolean endsInTurn() {
        return pace.answersInItsTurn()
                && open() == 0
                && holdSlots.value == 0
                && stashed.size() == 0
                && !pace.stash.isQueue()
                && !pace.stash.isPresumedQueue();
    }

    /** Whether nothing speaks against it. */
    public boolean isSound(long nowNanos) {
        return !isRestarting
                && !isHeld
                && !failures.isSuspect(nowNanos)
                && suspicion(nowNanos).isEmpty();
    }

    /** Whether only ceilings limit its open replies, since the actor has shown no limit of its own. */
    public boolean takesAnyNumber() {
        return pace.takesAnyNumber();
    }

    private boolean isResting(long nowNanos) {
        return exceptions.isSuspect(nowNanos) && nowNanos - restNanos < 0;
    }

    /** Whether the messages that await their turns should go back. They were let in while the actor seemed to finish each at once. */
    public boolean hasTakenTooMany(long nowNanos) {
        return pending > 0
                && (belowCap() <= 0
                        || stashed.isFull(nowNanos)
                        || isResting(nowNanos)
                        || (open() == 1 && isOccupied(nowNanos)));
    }

    /** Whether routers should prefer a further actor, as a pool of {@code max-replicas} would have one. */
    private boolean isOccupied(long nowNanos) {
        if (pace.stash.isQueue()) {
            return (replies.isOneDue() || work.isDue()) && stashed.wouldWait(nowNanos);
        }
        return !terms.isCapped()
                && (pace.stash.isPresumedQueue() ? open() > 0 : stashed.size() == 0 && replies.occupy());
    }

    private int open() {
        return replies.size() + stashed.followedCount() + (work.isOpen() ? 1 : 0);
    }

    private int mostOpen(int allowed, long nowNanos) {
        boolean stashes = stashed.size() > 0 || pace.stash.isQueue();
        int most = stashes ? open() + stashed.room(nowNanos) : replies.most(nowNanos);
        int lanes = pace.children.lanes();
        return Math.min(allowed, lanes == 0 ? most : Math.min(most, open() + lanes - replies.atChildren()));
    }

    private static int ahead(double nanosOfEach) {
        return nanosOfEach == 0 ? 0 : (int) Math.min(ActorPace.MOST_OPEN, ReplicaPace.MOST_AHEAD_NANOS / nanosOfEach);
    }

    /** For which a message fills the window; 0 while that is not known. */
    private double messageNanos() {
        if (pace.stash.isQueue()) {
            return Math.max(turnNanos(), pace.stash.messageNanos());
        }
        boolean isUnknown = stashed.size() > 0
                || pace.stash.isPresumedQueue()
                || pace.mayWorkOnOne()
                || (!pace.hasLaterReplies() && (replies.size() > 0 || pace.children.lanes() > 0));
        return isUnknown ? 0 : Math.max(turnNanos(), pace.openNanos());
    }

    /**
     * What handles should know. An actor that replies only with errors is not sick, since the work may be invalid. It is quick, though, and
     * would take the messages of its siblings, so they give it a suspect's share.
     *
     * @param streams of responses, which keep their slots like overdue replies under a cap, but take no lane
     */
    public ReplicaPace pace(int allowed, int streams, long nowNanos) {
        boolean endsInTurn = pace.answersInItsTurn() && stashed.size() == 0 && !pace.stash.isQueue();
        double turns = endsInTurn || turnNanos() == 0 || (pace.mayWorkOnOne() && !isOccupied(nowNanos))
                ? 1
                : 1 + BURST_NANOS / turnNanos();
        int lanes = (int) Math.max(1, Math.min(mostOpen(allowed, nowNanos), open() + turns));
        ServingState state = state(nowNanos);
        return new ReplicaPace(
                state == ServingState.SERVING && failures.isSuspect(nowNanos) ? ServingState.SUSPECT : state,
                (long) Math.ceil(messageNanos()),
                lanes + streams + Math.max(0, holdSlots.value - open()),
                turnsWithoutReply < FEW_TURNS,
                state == ServingState.STUCK && !isRestarting && turnOvertimeNanos(nowNanos) < 0,
                terms.cap(),
                isOccupied(nowNanos),
                pace.work(),
                exceptions.isSuspect(nowNanos));
    }

    /** The time for which turns have gone on after their responses, since the last call. */
    public double takeSecondsAfterReplies() {
        double seconds = afterRepliesNanos / 1e9;
        afterRepliesNanos = 0;
        return seconds;
    }
}

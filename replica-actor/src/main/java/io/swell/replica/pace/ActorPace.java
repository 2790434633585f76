package io.swell.replica.pace;

import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.ActorUse.Kind;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.ReplicaPace.Work;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a host knows about the actor of one version of a deployment. Its replicas share it, so that a new one need not learn it again. A
 * <i>turn</i> is the time in which the actor is inside its {@code receive} for a request.
 *
 * <p>Turns for other messages are no cost of requests: more replicas would only multiply the work of a timer. Its lock guards it and the {@link ReplicaState}
 * of each of those replicas. Times are in nanoseconds.
 */
public final class ActorPace {

    /** So much work may wait in a replica. It keeps the actor busy while the next request is on its way, and makes no call late. */
    static final long AHEAD_NANOS = 20_000_000;

    /** A shorter turn is over before a refused request could reach another replica. */
    static final long SLOW_NANOS = 1_000_000;

    static final int MOST_OPEN = 1_000_000;

    private static final int TURNS = 64;

    /** Enough open replies to show a queue, or to fill a small batch. Once replies overlap, half as many times their number may be open. */
    private static final int CREDIT = 16;

    /** An actor whose test has waited gets the next one after so many replies. That keeps the late ones below a twentieth. */
    private static final int TEST_EVERY = 25;

    final StashPace stash = new StashPace();
    final ChildPace children = new ChildPace();
    final UnseenWork unseen = new UnseenWork();

    private final Map<Class<?>, Habits> habits = new HashMap<>();
    private final Mean laterReply = new Mean(TURNS);
    private int credit = CREDIT;
    /** False until an actor has started, and under a cap. */
    private boolean isUncapped;

    private boolean leavesOpen;
    private boolean hasOverlapped;
    private int repliesSinceTest;
    private boolean hasNamedReplies;
    private int mostNamed;

    private final Mean turn = new Mean(TURNS);
    private final Mean answeredShare = new Mean(TURNS);
    private @Nullable InnerQueue queue;
    private long turnsSinceReading;
    private long nanosSinceReading;

    void limitBy(ReplicaState.Terms terms) {
        isUncapped = !terms.isCapped();
        mostNamed = terms.mostNamed();
    }

    Habits habitsOf(Class<?> message, boolean hasNamedReply, long nowNanos) {
        hasNamedReplies |= hasNamedReply;
        return habits.computeIfAbsent(message, first -> new Habits(nowNanos));
    }

    /** @param isAnswered whether the request was over by the end of its turn */
    void turnTook(long nanos, boolean isAnswered) {
        turn.add((double) nanos);
        turnsSinceReading++;
        unseen.turnHasEnded();
        nanosSinceReading += nanos;
        answeredShare.add(isAnswered ? 1 : 0);
        leavesOpen = !isAnswered;
    }

    /**
     * Takes in a reply after its turn, and returns how long its message has waited behind the actor's {@code receive}.
     *
     * @param request null if no reply was expected
     * @param open replies of its actor, with this one
     */
    long replied(InnerQueue.@Nullable Request request, int open, long tookNanos, long nestedNanos, long nowNanos) {
        laterReply.add((double) tookNanos);
        long waitedNanos = request == null ? 0 : queue().replied(request, nestedNanos, nowNanos);
        hasOverlapped |= queue().hasSeenOverlaps();
        repliesSinceTest = Math.min(TEST_EVERY, repliesSinceTest + 1);
        if (lanes() > 0) {
            credit = Math.max(CREDIT, 4 * lanes());
        } else if (request == null || (queue().hasSeenOverlaps() && credit < CREDIT / 2 * open)) {
            credit = Math.min(MOST_OPEN, credit + 2); // as TCP's slow start
        }
        return waitedNanos;
    }

    /** An actor has had as many open replies as it may, and none has come. Unless it seems to queue them, it gets more, as from any router. */
    void hasHeldBack() {
        if (lanes() == 0 && !queue().seemsSerial()) {
            credit = Math.min(MOST_OPEN, 2 * credit);
        }
    }

    /** As from a cache. To hold messages back from it would mostly delay those that need not wait. */
    private boolean answersMostAtOnce() {
        return turn.samples() >= CREDIT / 2 && answeredShare.value() > 0.5;
    }

    private int lanes() {
        return queue == null || stash.isQueue() ? 0 : queue.lanes();
    }

    Work work() {
        if (!unseen.isLikely() || turn.value() >= AHEAD_NANOS) {
            return Work.SEEN;
        }
        boolean isGuessed = stash.isQueue()
                || stash.isPresumedQueue()
                || children.lanes() * children.messageNanos() >= UnseenWork.QUICK_NANOS;
        return isGuessed ? Work.GUESSED : Work.UNSEEN;
    }

    /** Whether one actor with so many open replies has more than a pool would be likely to give it. All of them end if it does. */
    boolean isCrowded(int open) {
        return open >= CREDIT && lanes() + children.lanes() == 0 && !queue().seemsSerial();
    }

    /** The replies that one actor may have open. One more than its lanes goes on testing their number. */
    int mostOpen() {
        return work() == Work.UNSEEN ? MOST_OPEN : lanes() > 0 ? lanes() + 1 : answersMostAtOnce() ? MOST_OPEN : credit;
    }

    /** From one reply to the next in a lane, or else from a turn to its reply. */
    double replyNanos(Habits ofClass) {
        return lanes() > 0 ? queue().laneNanos() : ofClass.laterReply.value();
    }

    boolean mayHaveQueue() {
        return !stash.isQueue() && (lanes() > 0 || !queue().hasSeenOverlaps());
    }

    boolean mayWorkOnOne() {
        return leavesOpen && isUntested();
    }

    /** Whether its work may go on after its turns, and nothing has shown on how many messages it works at a time. */
    boolean isUntested() {
        boolean worksLater = hasLaterReplies()
                ? laterReply.value() > Math.max(AHEAD_NANOS, turn.value())
                : turn.value() < ReplicaPace.MOST_AHEAD_NANOS;
        return !hasOverlapped
                && work() != Work.UNSEEN
                && !answersMostAtOnce()
                && worksLater
                && !stash.isQueue()
                && children.lanes() + lanes() == 0;
    }

    /** A test is a message beside an open one. It shows something only once the time of a reply is known. */
    boolean needsTest() {
        return repliesSinceTest >= (queue().seemsSerial() ? TEST_EVERY : 1);
    }

    void testBegins() {
        repliesSinceTest = 0;
    }

    /** Whether the first reply to such a message is awaited like the end of a first turn. That ends once an actor is full of them. */
    boolean awaitsFirstReply(Visit.Until until) {
        return isUncapped && until != Visit.Until.POSSIBLE_REPLY && credit == CREDIT && isUntested();
    }

    /** Otherwise a message that is unanswered after its turn is not answered here. */
    boolean mayReplyLater(Habits ofClass, Visit.Until until, long nowNanos) {
        long patience = awaitsFirstReply(until) ? ReplicaState.FIRST_TURN_NANOS : Habits.FIRST_REPLY_NANOS;
        return ofClass.hasRepliedLater() || nowNanos - ofClass.firstNanos < patience;
    }

    boolean hasLaterReplies() {
        return laterReply.samples() > 0;
    }

    /** The mean time for which a message takes up all of those, or of the lanes. */
    double openNanos() {
        double ofReplies = lanes() > 0 ? queue().laneNanos() / lanes() : laterReply.value() / credit;
        return (1 - answeredShare.value()) * Math.max(ofReplies, children.messageNanos());
    }

    /** For which a message keeps the whole actor busy. */
    double busyNanos() {
        return Math.max(turn.value(), queueNanos());
    }

    /** For which a message takes up the queue behind the actor's {@code receive}; 0 if none is known. */
    private double queueNanos() {
        return lanes() > 0 || children.messageNanos() > 0 ? openNanos() : stash.messageNanos();
    }

    boolean takesAnyNumber() {
        return !answersInItsTurn() && !stash.isQueue() && children.lanes() == 0 && lanes() == 0;
    }

    /** Made at its first use, since many actors never need one. */
    private InnerQueue queue() {
        queue = queue == null ? new InnerQueue() : queue;
        return queue;
    }

    private static int depthFor(double nanosOfEach) {
        return 1 + (int) (AHEAD_NANOS / Math.max(SLOW_NANOS, nanosOfEach));
    }

    double turnNanos() {
        return turn.value();
    }

    /** Whether it does its work inside its {@code receive}. It then has forgotten a request that is still open after its turn, or passed it on. */
    boolean answersInItsTurn() {
        return answeredShare.value() > 0.9;
    }

    /** To be called about once a second. An actor that replies later gets no limit for its turns, since it may wait for a batch to fill. */
    public synchronized ActorUse read() {
        // The last second is quicker to show a change, and one pause in it weighs no more than it has taken.
        double nanos = turnsSinceReading >= TURNS / 2 ? (double) nanosSinceReading / turnsSinceReading : turn.value();
        turnsSinceReading = 0;
        nanosSinceReading = 0;
        if (children.messageNanos() > 0 && !stash.isQueue() && openNanos() > nanos) {
            int lanes = children.lanes();
            return new ActorUse(
                    Kind.INNER_QUEUE, lanes * depthFor(lanes * openNanos()), openNanos() / 1e9, isUncapped, lanes);
        }
        ActorUse use = useWith(nanos)
                .withLanes(stash.isQueue() || stash.isPresumedQueue() || answersInItsTurn() ? 1 : lanes());
        boolean isBounded = hasNamedReplies && isUncapped && use.kind() == Kind.MANY && !answersInItsTurn();
        return new ActorUse(
                use.kind(),
                isBounded ? mostNamed : use.slots(),
                Math.max(nanos, queueNanos()) / 1e9,
                isUncapped,
                use.lanes());
    }

    private ActorUse useWith(double nanos) {
        if (turn.samples() == 0) {
            return ActorUse.NONE;
        }
        if (stash.isQueue()) {
            return ActorUse.of(Kind.INNER_QUEUE, stash.limit(), Math.max(nanos, queueNanos()));
        }
        if (answersInItsTurn() && !stash.isPresumedQueue()) {
            return nanos < SLOW_NANOS
                    ? ActorUse.of(Kind.MANY, 0, nanos)
                    : ActorUse.of(Kind.LONG_TURNS, depthFor(nanos), nanos);
        }
        InnerQueue behind = queue();
        if (behind.lanes() > 0) {
            int slots = behind.lanes() * depthFor(nanos + behind.requestNanos());
            return ActorUse.of(Kind.INNER_QUEUE, slots, Math.max(nanos, behind.laneNanos() / behind.lanes()));
        }
        Kind kind =
                (behind.hasSeenOverlaps() || (answersMostAtOnce() && nanos < SLOW_NANOS)) && !stash.isPresumedQueue()
                        ? Kind.MANY
                        : Kind.UNKNOWN;
        return ActorUse.of(kind, 0, nanos);
    }
}

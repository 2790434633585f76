package io.swell.stories;

import io.swell.stories.Outcome.Fault;
import io.swell.stories.Story.Api;
import io.swell.stories.Story.Caller;
import io.swell.stories.Story.Kind;
import io.swell.stories.Story.Replies;
import io.swell.stories.Story.Sizes;
import io.swell.stories.Story.Supervisor;
import io.swell.stories.Story.Trouble;
import io.swell.stories.Story.Work;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The kinds of story in which Swell may be worse than its control. Each names its cause, excuses only the faults that can follow
 * from it, and has a sentence in the manual.
 */
@SuppressWarnings("ImmutableEnumChecker") // the predicates have no state
enum KnownLimit {
    /** Swell sees a wait in a database, in an actor's own queue or for a batch only by the replies, so it counts and warns too little. */
    HIDDEN_WAIT(it -> kind(it).hasDatabase() || hasHiddenQueue(it), Fault.MISCOUNTED_LATE, Fault.NO_ALARM),

    /** A message that gets no reply leaves no trace in such a queue, so too few actors start. */
    WORK_WITHOUT_A_TRACE(
            it -> hasHiddenQueue(it) && kind(it).replies() != Replies.ALL,
            Fault.LATE,
            Fault.LOST,
            Fault.MISCOUNTED_LOST),

    /** A stash shows only once a message waits in it on each node, and an actor's own queue once several tests have waited. */
    FIRST_LONG_JOBS(
            it -> it.story().load().meanWork() > 1 && (kind(it).work() == Work.STASH || hasHiddenQueue(it)),
            Fault.LATE,
            Fault.LOST,
            Fault.MISCOUNTED_LATE,
            Fault.MISCOUNTED_LOST),

    /** A broken actor is free at once, so it gets a few messages more than its share before it is suspect. */
    BROKEN_AMONG_LONG_JOBS(
            it -> it.story().trouble() == Trouble.BROKEN_ACTOR
                    && it.story().load().meanWork() > 1
                    && it.swell().ledger.lost() <= it.control().ledger.lost() + 3,
            Fault.LATE,
            Fault.LOST),

    /** The child that is free is not always the one that gets the next message. */
    UNEVEN_CHILDREN(
            it -> kind(it).work() == Work.CHILDREN
                    && it.story().load().sizes() != Sizes.EVEN
                    && kind(it).replies() != Replies.ALL,
            Fault.LATE),

    /** While their queues are unseen, some actors get more than their share of a surge. So does one that is seen to overlap its batches. */
    UNEVEN_SURGE(
            it -> isSurge(it)
                    && (hasHiddenQueue(it) || (kind(it).work() == Work.CHILDREN && kind(it).replies() == Replies.NONE)),
            Fault.LATE),

    /** One such actor seems to take any number of calls, and a handle's surplus actors are stopped. */
    BATCHES_BEHIND_A_HANDLE(it -> kind(it).work().writesBatches() && it.story().caller() == Caller.HANDLE, Fault.LATE),

    /** Actors whose replies stop are suspect, and get few messages. The control's messages wait at the partner, which counts as their work. */
    FUTURES_IN_A_STALL(
            it -> kind(it).work() == Work.FUTURE && it.story().trouble() == Trouble.PARTNER_STALLS, Fault.LATE),

    /** An actor that answers most messages at once gets any number, which then wait behind its few long ones. */
    MOSTLY_CACHED(
            it -> it.story().load().sizes() == Sizes.CACHED && kind(it).work() != Work.FUTURE,
            Fault.LATE,
            Fault.LOST,
            Fault.MISCOUNTED_LATE,
            Fault.MISCOUNTED_LOST),

    /** The trial that tells invalid messages from a partner's refusals lets fewer actors work. */
    TRIAL_AMONG_INVALID_MESSAGES(it -> it.story().load().sizes() == Sizes.INVALID, Fault.LATE, Fault.MISCOUNTED_LATE),

    /** If a partner recovers during that trial, its cut seems to have helped, and is lifted only step by step. */
    END_OF_AN_OUTAGE(it -> it.story().trouble() == Trouble.PARTNER_FAILS, Fault.LATE),

    /**
     * The control's actors have passed a whole backlog to their children before they begin to throw, while Swell's router still holds it.
     * No more may fail than the children would have done in that time.
     */
    BACKLOG_IN_AN_OUTAGE(
            it -> kind(it).work() == Work.CHILDREN
                    && it.story().trouble() == Trouble.PARTNER_FAILS
                    && isSurge(it)
                    && it.swell().ledger.lost() <= it.control().ledger.lost() + childrensWorkInAnOutage(it),
            Fault.LOST),

    /** A future without a reply leaves no trace, so one actor may get many of a surge. They end with it, and count as completed. */
    FUTURES_OF_A_STOPPED_ACTOR(
            it -> kind(it).work() == Work.FUTURE
                    && kind(it).replies() != Replies.ALL
                    && it.story().trouble() == Trouble.STOPS_ITSELF
                    && isSurge(it),
            Fault.LATE,
            Fault.LOST,
            Fault.MISCOUNTED_LOST),

    /** A surge waits for its actors to start, and for the first replies from futures. */
    START_OF_A_SURGE(it -> isSurge(it) && !it.isLateBeyond(1), Fault.LATE),

    /** Swell does not see the exceptions of a classic supervisor's child, and takes the end of its turn for a success. */
    FAILURE_BELOW_A_SUPERVISOR(it -> isBelowAParent(it) && it.story().trouble() != Trouble.NONE, Fault.MISCOUNTED_LOST),

    /** The wait for a child is an estimate. */
    WAIT_FOR_A_CHILD(it -> kind(it).work() == Work.CHILDREN, Fault.MISCOUNTED_LATE),

    /** A missing reply counts as a failure if the earlier messages of its class got one. */
    OPTIONAL_REPLIES(
            it -> kind(it).replies() == Replies.SOME
                    && it.counted().failed() > it.swell().ledger.lost(),
            Fault.MISCOUNTED_LOST),

    /** A message counts until its optional reply is overdue. That looks slow while only answered messages have set the usual time. */
    FIRST_SURGE_OF_OPTIONAL_REPLIES(
            it -> kind(it).replies() == Replies.SOME
                    && kind(it).work() != Work.RECEIVE
                    && isSurge(it)
                    && it.counted().unexplained() > 0,
            Fault.FALSE_ALARM),

    /** Late messages in bursts count only once the bursts have gone on for most of a minute. */
    FIRST_MINUTE_OF_BURSTS(
            it -> it.story().load().shape() instanceof Shape.Bursts
                    && it.story().load().seconds() < 60,
            Fault.NO_ALARM),

    /** A chance run of messages that take far longer than most looks like an unexplained wait. */
    RUN_OF_LONG_MESSAGES(
            it -> (it.story().load().sizes() == Sizes.UNEVEN
                            || it.story().load().sizes() == Sizes.CACHED)
                    && it.counted().unexplained() > 0,
            Fault.FALSE_ALARM);

    private final Predicate<Outcome> kind;
    private final Set<Fault> excused;

    KnownLimit(Predicate<Outcome> kind, Fault... excused) {
        this.kind = kind;
        this.excused = Set.of(excused);
    }

    static List<KnownLimit> excusing(Outcome outcome, Fault fault) {
        return Stream.of(values())
                .filter(limit -> limit.excused.contains(fault) && limit.kind.test(outcome))
                .toList();
    }

    private static Kind kind(Outcome outcome) {
        return outcome.story().kind();
    }

    private static boolean hasHiddenQueue(Outcome outcome) {
        Work work = kind(outcome).work();
        return work == Work.OWN_QUEUE || work.writesBatches() || (work == Work.STASH && isBelowAParent(outcome));
    }

    private static boolean isBelowAParent(Outcome outcome) {
        return kind(outcome).api() == Api.CLASSIC && kind(outcome).supervisor() != Supervisor.NONE;
    }

    /** In messages. */
    private static double childrensWorkInAnOutage(Outcome outcome) {
        return Story.TROUBLE_SECONDS
                * Story.MAX_REPLICAS
                * Story.CHILDREN
                / outcome.story().load().meanWork();
    }

    private static boolean isSurge(Outcome outcome) {
        Shape shape = outcome.story().load().shape();
        return !(shape instanceof Shape.Steady || shape instanceof Shape.Callers);
    }
}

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
 * from it, and has a sentence in the manual. None excuses a lost message.
 */
@SuppressWarnings("ImmutableEnumChecker") // the predicates have no state
enum KnownLimit {
    /** A surge waits for its actors to start, and for the first replies from futures. */
    START_OF_A_SURGE(it -> isSurge(it) && !it.isLateBeyond(1), Fault.LATE),

    /** While all actors fail, or none replies, messages wait in the router. The control's fail at once, or wait where they count as work. */
    BACKLOG_IN_AN_OUTAGE(
            it -> it.story().trouble() == Trouble.PARTNER_FAILS
                    || (kind(it).work() == Work.FUTURE && it.story().trouble() == Trouble.PARTNER_STALLS),
            Fault.LATE),

    /** An actor that answers each message shows its queue only by its replies, which are few at first, come in batches, or mostly come at once. */
    QUEUE_BEHIND_REPLIES(
            it -> kind(it).replies() == Replies.ALL
                    && (it.story().load().sizes() == Sizes.CACHED
                            ? kind(it).work() != Work.FUTURE
                            : hasHiddenQueue(it) && (isSurge(it) || it.story().caller() == Caller.HANDLE)),
            Fault.LATE,
            Fault.MISCOUNTED_LATE),

    /** A stash shows only once a message waits in it on each node, and an actor's own queue once several tests have waited. */
    FIRST_LONG_JOBS(
            it -> it.story().load().meanWork() > 1 && (kind(it).work() == Work.STASH || hasHiddenQueue(it)),
            Fault.LATE,
            Fault.MISCOUNTED_LATE),

    /** The child that is free is not always the one that gets the next message. */
    UNEVEN_CHILDREN(it -> kind(it).work() == Work.CHILDREN && it.story().load().sizes() != Sizes.EVEN, Fault.LATE),

    /** The trial that tells invalid messages from a partner's refusals lets fewer actors work. */
    TRIAL_AMONG_INVALID_MESSAGES(it -> it.story().load().sizes() == Sizes.INVALID, Fault.LATE, Fault.MISCOUNTED_LATE),

    /** A wait after the turn is estimated from replies or children, or not seen at all, so Swell counts and warns too little. */
    HIDDEN_WAIT(
            it -> kind(it).hasDatabase() || hasHiddenQueue(it) || kind(it).work() == Work.CHILDREN,
            Fault.MISCOUNTED_LATE,
            Fault.NO_ALARM),

    /** Without a reply, or below a classic supervisor, Swell does not see whether work has failed after its turn. */
    HIDDEN_FAILURE(
            it -> it.story().trouble() != Trouble.NONE
                    && (isBelowAParent(it) || (kind(it).replies() != Replies.ALL && kind(it).work() != Work.RECEIVE)),
            Fault.MISCOUNTED_LOST),

    /** A message counts until its optional reply is overdue. That looks slow or failed while the earlier ones of its class got one. */
    OPTIONAL_REPLIES(
            it -> kind(it).replies() == Replies.SOME
                    && (it.counted().failed() > it.swell().ledger.lost()
                            || it.counted().unexplained() > 0),
            Fault.MISCOUNTED_LOST,
            Fault.FALSE_ALARM),

    /** Health is judged by the last minute. Bursts take that long to count, and a chance run of long messages looks like a wait. */
    HEALTH_OF_UNEVEN_LOAD(
            it -> it.has(Fault.FALSE_ALARM) ? hasRunOfLongMessages(it) : isFirstMinuteOfBursts(it),
            Fault.NO_ALARM,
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

    private static boolean isFirstMinuteOfBursts(Outcome outcome) {
        return outcome.story().load().shape() instanceof Shape.Bursts
                && outcome.story().load().seconds() < 60;
    }

    private static boolean hasRunOfLongMessages(Outcome outcome) {
        Sizes sizes = outcome.story().load().sizes();
        return (sizes == Sizes.UNEVEN || sizes == Sizes.CACHED)
                && outcome.counted().unexplained() > 0;
    }

    private static boolean isSurge(Outcome outcome) {
        Shape shape = outcome.story().load().shape();
        return !(shape instanceof Shape.Steady || shape instanceof Shape.Callers);
    }
}

package io.swell.outages;

import io.swell.outages.Outage.Blow;
import io.swell.outages.Outage.Fault;
import io.swell.outages.Outage.Load;
import java.util.List;
import java.util.stream.Stream;

/**
 * One story, beside its control.
 *
 * @param hadActorAtSender whether one of Swell's messages has run on the sender's node before the first fault
 * @param wasBacklogKilled whether a node was killed that held the sender's backlog, or may have taken it over
 * @param ranOutOfMemory whether any JVM of the outage did
 */
record Result(
        Outage outage,
        Load load,
        Side swell,
        Side control,
        boolean hadActorAtSender,
        boolean wasBacklogKilled,
        boolean ranOutOfMemory) {

    record Side(Tally messages, ReplyTally replies) {

        @Override
        public String toString() {
            return messages + (replies.equals(ReplyTally.NONE) ? "" : ", replies: " + replies);
        }
    }

    enum Flaw {
        GAP,
        LOST,
        VANISHED,
        DOUBLED,
        OVERTAKEN,
        REPLY_GAP,
        REPLY_VANISHED,
        REPLY_DOUBLED,
        OUT_OF_MEMORY
    }

    private static final double LONGER_GAP_SECONDS = 3;

    /** Where Swell's side is worse than it may be. */
    List<Flaw> flaws() {
        return Stream.of(Flaw.values()).filter(this::has).toList();
    }

    private boolean has(Flaw flaw) {
        return switch (flaw) {
            case GAP ->
                swell.messages().gapSeconds() > allowedGap(control.messages().gapSeconds());
            case LOST -> swell.messages().lost() > control.messages().lost() && !wasBacklogKilled;
            case VANISHED -> swell.messages().vanished() > 0;
            case DOUBLED -> swell.messages().doubled() > 0;
            case OVERTAKEN -> swell.messages().overtaken() > 0;
            case REPLY_GAP ->
                swell.replies().gapSeconds() > allowedGap(control.replies().gapSeconds());
            case REPLY_VANISHED -> swell.replies().vanished() > 0;
            case REPLY_DOUBLED -> swell.replies().doubled() > 0;
            case OUT_OF_MEMORY -> ranOutOfMemory;
        };
    }

    /** A single message that a fault holds up lengthens a gap by the time to the next one, which at a low rate is seconds. */
    private double allowedGap(double seconds) {
        return seconds + LONGER_GAP_SECONDS + 1 / load.perSecond();
    }

    /** Whether the manual names this flaw of the story as a limit. */
    boolean isKnown(Flaw flaw) {
        return (flaw == Flaw.GAP && waitsForAnswers(swell.messages().gapSeconds()))
                || (flaw == Flaw.REPLY_GAP
                        && (hasRepliesThatAkkaDrops()
                                || waitsForAnswers(swell.replies().gapSeconds())));
    }

    boolean hasNewFlaw() {
        return !flaws().stream().allMatch(this::isKnown);
    }

    /** A reply with a serializer of Akka must fit one of its frames. */
    private boolean hasRepliesThatAkkaDrops() {
        return load.replies().hasSerializer()
                && outage.remoting().stream().anyMatch(it -> load.replies().bytes() > it.frameKib() * 1_024);
    }

    /**
     * A router sends more only after an answer, so it waits for as long as no answer reaches it. Behind a group router, a backlog is in the
     * mailboxes by then, and the routees on the sender's own node go on working.
     */
    private boolean waitsForAnswers(double gapSeconds) {
        return outage.blows().stream()
                .anyMatch(blow -> keepsAnswersFromSender(blow) && gapSeconds < allowedGap(blow.seconds()));
    }

    /** An earlier fault leaves a backlog too. */
    private boolean keepsAnswersFromSender(Blow blow) {
        boolean hasBacklog = load.backlog() > 0 || outage.blows().indexOf(blow) > 0;
        return (blow.victim() == Outage.Victim.SENDER && (blow.fault() == Fault.HANG || (blow.lasts() && hasBacklog)))
                || (blow.lasts() && outage.senderHosts() && !hadActorAtSender && cutsOffSender(blow));
    }

    /** Whether it hits the sender, or is one of two faults that hit both other nodes. */
    private boolean cutsOffSender(Blow blow) {
        return blow.victim() == Outage.Victim.SENDER
                || outage.blows().stream()
                                .filter(it -> it.victim() != Outage.Victim.SENDER)
                                .count()
                        == 2;
    }

    @Override
    public String toString() {
        return "story %d: %s; %s: %s Swell %s; control %s"
                .formatted(load.story(), outage, load, flaws(), swell, control);
    }
}

package io.swell.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.outages.Event.Kind;
import io.swell.outages.ReplyTally.Ends;
import io.swell.outages.Result.Flaw;
import io.swell.outages.Result.Side;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The judge of the outages finds each flaw. */
class TallyTest {

    private static final int ACTORS_NODE = 1;
    private static final Ends ALL_LIVE = new Ends(Set.of(), Map.of());
    private static final Side SOUND = new Side(new Tally(4, 0, 0, 0, 0, 1), new ReplyTally(4, 0, 0, 0, 1));

    private static Event event(Kind kind, int number, long millis) {
        return event(kind, number, 0, millis);
    }

    private static Event event(Kind kind, int number, int replies, long millis) {
        return Event.of(new Event(kind, 0, false, 2, number, ACTORS_NODE, 1, replies, millis).line())
                .orElseThrow();
    }

    private static final List<Event> TROUBLED = List.of(
            event(Kind.SENT, 0, 0),
            event(Kind.SENT, 1, 0),
            event(Kind.SENT, 2, 0),
            event(Kind.SENT, 3, 0),
            event(Kind.RAN, 1, 100),
            event(Kind.RAN, 0, 5_100),
            event(Kind.RAN, 1, 5_200),
            event(Kind.DEAD, 2, 6_000));

    private static final List<Event> REPLIES = List.of(
            event(Kind.REPLIED, 0, 10, 100),
            event(Kind.REPLIED, 1, 10, 200),
            event(Kind.HEARD, 0, 3, 300),
            event(Kind.DEAD_REPLY, 0, 2, 400),
            event(Kind.HEARD, 1, 11, 6_300));

    private static List<Flaw> flaws(Side swell, boolean wasBacklogKilled, boolean ranOutOfMemory) {
        return new Result(Outage.draw(1, 0), load(20), swell, SOUND, true, wasBacklogKilled, ranOutOfMemory).flaws();
    }

    private static Outage.Load load(double perSecond) {
        return new Outage.Load(0, 100, 100, perSecond, 10, 0, new Outage.Replies(1, 100, false));
    }

    /** Of a sender that is cut off for six seconds, and runs a group router's routees. */
    private static Result cutOff(double perSecond, double gapSeconds, boolean hadActorAtSender) {
        Outage any = Outage.draw(1, 0);
        Outage.Blow silence = new Outage.Blow(Outage.Fault.SILENCE, Outage.Victim.SENDER, 6, 0);
        Outage outage = new Outage(0, silence, Optional.empty(), 3, true, any.include(), any.remoting(), List.of());
        Side swell = new Side(new Tally(4, 0, 0, 0, 0, gapSeconds), new ReplyTally(4, 0, 0, 0, gapSeconds));
        return new Result(outage, load(perSecond), swell, SOUND, hadActorAtSender, false, false);
    }

    @Test
    void oneMessageThatIsHeldUpMakesNoGap() {
        assertThat(cutOff(0.25, 7.5, true).flaws()).isEmpty();
        assertThat(cutOff(0.25, 8.5, true).flaws()).containsExactly(Flaw.GAP, Flaw.REPLY_GAP);
    }

    @Test
    void aSenderWithoutAnActorMayWaitOnlyWhileItIsCutOff() {
        assertThat(cutOff(20, 6.5, false).hasNewFlaw()).isFalse();
        assertThat(cutOff(20, 9.5, false).hasNewFlaw()).isTrue();
        assertThat(cutOff(20, 6.5, true).hasNewFlaw()).isTrue();
    }

    @Test
    void itCountsWhatIsLostDoubledOrOvertaken() {
        Side swell = new Side(Tally.of(TROUBLED, Set.of(), 0), ReplyTally.of(REPLIES, ALL_LIVE, 1, 0));

        assertThat(swell).isEqualTo(new Side(new Tally(4, 2, 1, 1, 1, 5), new ReplyTally(20, 7, 4, 1, 6)));
        assertThat(flaws(swell, false, true)).containsExactly(Flaw.values());
        assertThat(flaws(SOUND, false, false)).isEmpty();
    }

    @Test
    void aKilledSenderExcusesOnlyLosses() {
        assertThat(flaws(new Side(Tally.of(TROUBLED, Set.of(2), 0), ReplyTally.NONE), true, false))
                .containsExactly(Flaw.GAP, Flaw.DOUBLED, Flaw.OVERTAKEN);
    }

    @Test
    void aReplyMayVanishOnlyWithAKilledNodeOrAfterItsRecipientsEnd() {
        assertThat(List.of(
                        new Ends(Set.of(ACTORS_NODE), Map.of()),
                        new Ends(Set.of(2), Map.of()),
                        new Ends(Set.of(), Map.of(2, 50L)),
                        new Ends(Set.of(), Map.of(2, 150L)),
                        new Ends(Set.of(0), Map.of(ACTORS_NODE, 150L))))
                .map(ends -> ReplyTally.of(REPLIES, ends, 0, 0).vanished())
                .containsExactly(0, 0, 0, 5, 5);
    }

    @Test
    void aRouterThatNeverRecoversHasAGapUpToItsLastMessage() {
        List<Event> events = List.of(event(Kind.SENT, 0, 0), event(Kind.RAN, 0, 1_000), event(Kind.SENT, 1, 9_000));

        assertThat(Tally.of(events, Set.of(), 0).gapSeconds()).isEqualTo(8);
    }

    @Test
    void sixtyOutagesHaveEachKindOfReplyAndSetting() {
        List<Outage> outages = IntStream.range(0, 60)
                .mapToObj(number -> Outage.draw(1, number))
                .toList();

        assertThat(outages).map(Outage::include).contains(Outage.Include.values());
        assertThat(outages)
                .anyMatch(
                        it -> it.blows().stream().filter(Outage.Blow::endsNode).count() == 2)
                .anyMatch(it -> Set.copyOf(it.remoting()).size() == 3);
        assertThat(outages.stream().flatMap(it -> it.loads().stream()).map(Outage.Load::replies))
                .anyMatch(it -> it.count() == 0)
                .anyMatch(it -> it.count() > 3_072 && it.hasSerializer())
                .contains(new Outage.Replies(1, 5_000_000, true), new Outage.Replies(1, 5_000_000, false));
    }
}

package io.swell.bench.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.bench.soak.Journal.Event;
import io.swell.bench.soak.Journal.Note;
import io.swell.bench.soak.MessageAudit.Fate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessageAuditTest {

    private static final long CALLER = 1;
    private static final long KILLED = 7;
    private static final long LIVING = 8;

    private final Map<Event, List<Note>> notes = new EnumMap<>(Event.class);
    private final Incidents incidents = new Incidents();

    private void note(Event event, long pid, Object subject) {
        notes.computeIfAbsent(event, first -> new ArrayList<>()).add(new Note(pid, subject.toString()));
    }

    private void sent(int message, int second) {
        note(Event.MESSAGE_SENT, CALLER, message + " " + Instant.ofEpochSecond(second));
    }

    private void deadLetter(int message, int sentSecond, int givenUpSecond) {
        sent(message, sentSecond);
        note(Event.MESSAGE_GIVEN_UP, CALLER, message + " " + Instant.ofEpochSecond(givenUpSecond));
    }

    private void killReceiverAt(int second) {
        note(Event.RECEIVER_BEGAN, KILLED, Instant.EPOCH);
        incidents.killed(KILLED, Instant.ofEpochSecond(second));
    }

    private MessageAudit audit() {
        return new MessageAudit(event -> notes.getOrDefault(event, List.of()), incidents);
    }

    @Test
    void aKillExcusesOnlyDeadLettersThatCouldHaveBeenOnThatNode() {
        killReceiverAt(100);
        deadLetter(1, 50, 60);
        deadLetter(2, 99, 110);
        note(Event.MESSAGE_BEGAN, KILLED, 2);
        deadLetter(3, 99, 110);
        note(Event.MESSAGE_BEGAN, LIVING, 3);
        deadLetter(4, 101, 110);
        deadLetter(5, 103, 110);

        assertThat(audit().messages(Fate.KILLED)).containsExactly("2", "4");
        assertThat(audit().messages(Fate.GIVEN_UP)).containsExactly("1", "3", "5");
    }

    @Test
    void theKillOfANodeWithoutAReceiverExcusesNothing() {
        note(Event.RECEIVER_BEGAN, LIVING, Instant.EPOCH);
        incidents.killed(KILLED, Instant.ofEpochSecond(100));
        deadLetter(1, 99, 110);

        assertThat(audit().messages(Fate.GIVEN_UP)).containsExactly("1");
    }

    @Test
    void aLossWithoutADeadLetterIsNeverExcused() {
        killReceiverAt(100);
        sent(1, 99);
        note(Event.MESSAGE_BEGAN, KILLED, 1);

        assertThat(audit().messages(Fate.MISSING)).containsExactly("1");
    }

    @Test
    void aStopExcusesOnlyDeadLettersOfThatTimeThatHaveNotBegun() {
        note(Event.RECEIVER_ENDED, LIVING, Instant.ofEpochSecond(100));
        deadLetter(1, 90, 91);
        deadLetter(2, 99, 101);
        note(Event.MESSAGE_BEGAN, LIVING, 2);
        deadLetter(3, 99, 101);
        deadLetter(4, 103, 104);

        assertThat(audit().messages(Fate.STRANDED)).containsExactly("3");
        assertThat(audit().messages(Fate.GIVEN_UP)).containsExactly("1", "2", "4");
    }

    @Test
    void aDeadLetterThatWasHandledIsNoLoss() {
        killReceiverAt(100);
        deadLetter(1, 99, 110);
        note(Event.MESSAGE_BEGAN, KILLED, 1);
        note(Event.MESSAGE_ENDED, KILLED, 1);

        assertThat(audit().messages(Fate.HANDLED)).containsExactly("1");
        assertThat(audit().repeats()).isZero();
    }

    @Test
    void aKillExcusesNoRepetition() {
        killReceiverAt(100);
        sent(1, 99);
        note(Event.MESSAGE_BEGAN, KILLED, 1);
        note(Event.MESSAGE_BEGAN, LIVING, 1);

        assertThat(audit().repeats()).isEqualTo(1);
    }
}

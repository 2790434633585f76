package io.swell.handle.queue;

import io.swell.shared.protocol.RequestOutcome;
import java.util.List;
import java.util.function.Consumer;

/** The messages that one {@link Call} carries: at least one, in order. Their list is replaced and never changed, since a replica may read it. */
public final class Run {

    private final Consumer<List<RoutedMessage>> atEnd;
    private List<RoutedMessage> messages;

    /** @param atEnd gets the messages that are about to end */
    public Run(List<RoutedMessage> messages, Consumer<List<RoutedMessage>> atEnd) {
        this.messages = messages;
        this.atEnd = atEnd;
    }

    public List<RoutedMessage> messages() {
        return messages;
    }

    public RoutedMessage first() {
        return messages.getFirst();
    }

    public void carry(List<RoutedMessage> others) {
        messages = others;
    }

    Run part(List<RoutedMessage> some) {
        return new Run(some, atEnd);
    }

    void sent() {
        for (RoutedMessage message : messages) {
            message.sent();
        }
    }

    /** See {@link RoutedMessage#isOvertaken}. */
    boolean isOvertaken() {
        long last = messages.getLast().number;
        return messages.stream().anyMatch(message -> message.latestFollower() > last);
    }

    void end(RequestOutcome outcome) {
        atEnd.accept(messages);
        for (RoutedMessage message : messages) {
            message.end(outcome);
        }
    }
}

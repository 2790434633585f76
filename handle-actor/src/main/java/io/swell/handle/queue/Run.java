package io.swell.handle.queue;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.RequestOutcome;
import java.util.List;

/** The messages that one {@link Call} carries: at least one, in order. Their list is replaced and never changed, since a replica may read it. */
public final class Run {

    private final WaitingMemory memory;
    private final DeploymentId deployment;
    private List<RoutedMessage> messages;

    public Run(List<RoutedMessage> messages, WaitingMemory memory, DeploymentId deployment) {
        this.messages = messages;
        this.memory = memory;
        this.deployment = deployment;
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
        return new Run(some, memory, deployment);
    }

    void sent() {
        for (RoutedMessage message : messages) {
            message.source.latestSent = Math.max(message.source.latestSent, message.number);
        }
    }

    /** Whether a later message of one of its routers has gone to any replica. */
    boolean isOvertaken() {
        long last = messages.getLast().number;
        return messages.stream().anyMatch(message -> message.source.latestSent > last);
    }

    void end(RequestOutcome outcome) {
        memory.release(deployment, messages);
        for (RoutedMessage message : messages) {
            message.end(outcome);
        }
    }
}

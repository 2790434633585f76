package io.swell.handle.actor;

import akka.actor.typed.ActorRef;
import io.swell.handle.queue.RoutedMessage;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.trace.NestedCall;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Messages on their way from routers to their handle. It is open until the handle takes it, so a busy handle is not woken for each. Thread-safe. */
public final class MessageBatch implements RouterHandle.Command {

    /** The answers of replicas wait behind a batch. */
    private static final int MOST_MESSAGES = 1_024;

    public final ActorRef<HandleCommand> handle;
    public final DeploymentId deployment;

    /** Null unless a replica sends them. */
    public final @Nullable NestedCall nested;

    /** In the handle of a node that has stopped. */
    public final long waitedNanos;

    /** Null once it is taken. */
    private @Nullable List<RoutedMessage> messages;

    public MessageBatch(
            ActorRef<HandleCommand> handle,
            DeploymentId deployment,
            @Nullable NestedCall nested,
            List<RoutedMessage> first,
            long waitedNanos) {
        this.messages = new ArrayList<>(first);
        this.waitedNanos = waitedNanos;
        this.handle = handle;
        this.deployment = deployment;
        this.nested = nested;
    }

    /** False if it is full or taken. */
    public synchronized boolean add(RoutedMessage message) {
        return messages != null && messages.size() < MOST_MESSAGES && messages.add(message);
    }

    public synchronized List<RoutedMessage> take() {
        List<RoutedMessage> taken = messages == null ? List.of() : messages;
        messages = null;
        return taken;
    }
}

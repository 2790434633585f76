package io.swell.node.workers;

import io.swell.shared.protocol.ControllerCommand.ListenerState;
import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer.Fetched;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Where a deployment's backlog is read. Methods are called one at a time, and may block. */
@FunctionalInterface
interface BacklogSource {

    /** Reads the backlog, given the deployment's present {@code handler-config}. */
    CompletionStage<Backlog> read(String handlerConfig) throws Exception;

    /** Frees connections until the next reading. */
    default void close() {}

    /** Empty unless a library takes the jobs. Unlike the other methods, it is called at any time and does not block. */
    default Optional<ListenerState> listener() {
        return Optional.empty();
    }

    /** Is called at any time too. */
    default Fetched fetched() {
        return Fetched.NONE;
    }
}

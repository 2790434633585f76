package io.swell.replica.serving;

import akka.actor.typed.ActorSystem;
import io.swell.replica.context.RequestGauge;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ReplicaCommand;
import java.util.concurrent.Executor;

/** What a replica does between its start and its stop: it serves calls or runs jobs. Called on the replica's thread. */
public interface Work {

    /** A handler that brings its own work and cannot be called. */
    interface Source {
        Work work(Site site);
    }

    /**
     * What a replica offers its work.
     *
     * @param slots requests or jobs at a time
     * @param abandoned has the replica replaced if work hangs
     * @param executor runs user code on the deployment's dispatcher
     * @param whenIdle to be run, on any thread, if {@link #isIdle} becomes true outside of a method of {@link Work}
     */
    record Site(
            ReplicaId replica,
            int slots,
            RequestGauge gauge,
            AbandonedRequests abandoned,
            ActorSystem<?> system,
            Executor executor,
            Runnable whenIdle) {}

    /** The handler has started. */
    void begin();

    /** Handles a message that is not about the replica's life cycle. False if it is not meant for this kind of work. */
    boolean receive(ReplicaCommand message);

    /** Begins nothing more. May be called without {@link #begin}. */
    void drain();

    /** Its drain has a deadline from now on. */
    default void hurry() {}

    /** Whether a drain is complete. */
    boolean isIdle();

    /** Whether a stream is open, or a call that runs is neither cancelled nor past its timeout. */
    default boolean isAwaited() {
        return false;
    }

    /** Why the drain may take any time, in words; empty if nothing says so. */
    default String openEnded() {
        return "";
    }

    /** The drain has taken {@code graceful-shutdown-timeout}. */
    void drainTimedOut();

    /**
     * Gives up all that runs. May be called again.
     *
     * @param why what happened to the replica, such as {@code was stopped}
     */
    void abort(String why);

    /** The replica has failed, perhaps because of its work. {@link #abort} follows. */
    default void crashed() {}
}

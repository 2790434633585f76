package io.swell.worker.running;

import akka.actor.typed.ActorSystem;
import io.swell.replica.host.OwnWork;
import io.swell.shared.lasting.LastingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The jobs of listeners that go on after their replica has ended with a removed actor system. No host counts them, but a node that
 * stops, or that its pool removes, must wait for them. Thread-safe.
 */
public final class FormerJobs {

    private final OwnWork ownWork;
    private final List<CompletableFuture<Void>> consumers = new ArrayList<>();

    private FormerJobs(OwnWork ownWork) {
        this.ownWork = ownWork;
    }

    public static FormerJobs get(ActorSystem<?> system) {
        return LastingNode.get(system).keep(FormerJobs.class, () -> new FormerJobs(OwnWork.get(system)));
    }

    /** @param finished completes when a consumer has acknowledged its last job */
    synchronized void add(CompletableFuture<Void> finished) {
        if (consumers.isEmpty()) {
            ownWork.add(new OwnWork.Part(
                    () -> "jobs from before it rejoined", () -> finished().join(), () -> {}));
        }
        consumers.removeIf(CompletableFuture::isDone);
        consumers.add(finished);
    }

    /** A new future, which completes when all of them have finished. */
    public synchronized CompletableFuture<Void> finished() {
        return CompletableFuture.allOf(consumers.toArray(CompletableFuture[]::new));
    }
}

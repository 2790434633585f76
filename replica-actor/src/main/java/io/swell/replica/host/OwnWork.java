package io.swell.replica.host;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.shared.input.Failures;
import io.swell.shared.lasting.LastingNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The work that a program does outside of replicas, and that must finish before a pool removes the node. Thread-safe. */
public final class OwnWork implements Extension {

    private static final Logger LOG = LoggerFactory.getLogger(OwnWork.class);

    private static final ExtensionId<OwnWork> ID = new ExtensionId<>() {
        @Override
        public OwnWork createExtension(ActorSystem<?> system) {
            return LastingNode.get(system).keep(OwnWork.class, OwnWork::new);
        }
    };

    /** One piece of work, whose {@code finish} blocks until it has ended. */
    public record Part(Supplier<String> name, AutoCloseable finish) {}

    private final List<Part> unfinished = new CopyOnWriteArrayList<>();
    private @Nullable CompletionStage<Void> finished;

    private OwnWork() {}

    public static OwnWork get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** A part that comes too late for {@link #finish} is finished immediately, or it would keep a sealed node for ever. */
    public synchronized void add(Part part) {
        unfinished.add(part);
        if (finished != null) {
            onNewThread(() -> close(part));
        }
    }

    /** Finishes all parts concurrently. Further calls return the same stage, which never fails. */
    public synchronized CompletionStage<Void> finish() {
        if (finished == null) {
            finished = CompletableFuture.allOf(unfinished.stream()
                    .map(part -> CompletableFuture.runAsync(() -> close(part), OwnWork::onNewThread))
                    .toArray(CompletableFuture[]::new));
        }
        return finished;
    }

    /** Whether the program has been told to finish, which cannot be undone. */
    synchronized boolean isFinishing() {
        return finished != null;
    }

    private static void onNewThread(Runnable task) {
        Thread thread = new Thread(task, "swell-own-work");
        thread.setDaemon(true);
        thread.start();
    }

    private void close(Part part) {
        try {
            part.finish().close();
        } catch (Throwable e) {
            LOG.warn(
                    "The program's own work failed to finish; this node no longer waits for it. work={}",
                    nameOf(part),
                    e);
        } finally {
            unfinished.remove(part);
        }
    }

    /** Names the parts that have not finished. */
    Optional<String> unfinished() {
        return unfinished.stream().map(OwnWork::nameOf).reduce((some, next) -> some + ", " + next);
    }

    /** A name that throws must not stop the replica host. */
    private static String nameOf(Part part) {
        try {
            return String.valueOf(part.name().get());
        } catch (RuntimeException e) {
            return "(" + Failures.rootCause(e) + ")";
        }
    }
}

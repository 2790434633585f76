package io.swell.replica.host;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.text.Failures;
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

    /**
     * One piece of work.
     *
     * @param finish blocks until it has ended
     * @param resume begins it again afterwards; null if that is impossible
     */
    public record Part(
            Supplier<String> name,
            AutoCloseable finish,
            @Nullable Runnable resume) {

        public Part(Supplier<String> name, AutoCloseable finish) {
            this(name, finish, null);
        }
    }

    /** Brings a part into the state that the node wants, one step after another. */
    private final class Progress {

        final Part part;
        volatile CompletableFuture<Void> steps = CompletableFuture.completedFuture(null);
        volatile boolean isFinished;

        Progress(Part part) {
            this.part = part;
        }

        void follow() {
            steps = steps.thenRunAsync(this::step, OwnWork::onNewThread);
        }

        private void step() {
            Runnable resume = part.resume();
            if (isFinishing() == isFinished) {
                return;
            }
            if (!isFinished) {
                close(part);
                isFinished = true;
            } else if (resume == null) {
                lacksPart = true;
            } else {
                isFinished = false;
                resume(part, resume);
            }
        }
    }

    private final List<Progress> parts = new CopyOnWriteArrayList<>();
    private volatile boolean isPaused;
    private volatile boolean isEnding;
    private volatile boolean lacksPart;

    private OwnWork() {}

    public static OwnWork get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** A part that comes too late for {@link #finish} is finished immediately, or it would keep a sealed node for ever. */
    public synchronized void add(Part part) {
        Progress added = new Progress(part);
        parts.add(added);
        if (isFinishing()) {
            added.follow();
        }
    }

    /** Finishes all parts concurrently and for good. The stage never fails. */
    public synchronized CompletionStage<Void> finish() {
        if (!isEnding) {
            isEnding = true;
            parts.forEach(Progress::follow);
        }
        return CompletableFuture.allOf(parts.stream().map(each -> each.steps).toArray(CompletableFuture[]::new));
    }

    /** Finishes all parts for a removal that may be called off, or resumes each as soon as it has finished. */
    public synchronized void setPaused(boolean paused) {
        boolean wasFinishing = isFinishing();
        isPaused = paused;
        if (isFinishing() != wasFinishing) { // even a step with nothing to do counts as unfinished work
            parts.forEach(Progress::follow);
        }
    }

    /** Whether the parts are to finish. One that only waits may return when this becomes false. */
    public boolean isFinishing() {
        return isPaused || isEnding;
    }

    /** Whether a part could not be resumed. */
    boolean lacksPart() {
        return lacksPart;
    }

    private static void onNewThread(Runnable task) {
        Thread thread = new Thread(task, "swell-own-work");
        thread.setDaemon(true);
        thread.start();
    }

    private static void close(Part part) {
        try {
            part.finish().close();
        } catch (Throwable e) {
            LOG.warn(
                    "The program's own work failed to finish; this node no longer waits for it. work={}",
                    nameOf(part),
                    e);
        }
    }

    private void resume(Part part, Runnable resume) {
        try {
            resume.run();
        } catch (Throwable e) {
            lacksPart = true;
            LOG.warn(
                    "The program's own work failed to begin again; its pool replaces this node. work={}",
                    nameOf(part),
                    e);
        }
    }

    /** Names the parts that have not finished. */
    Optional<String> unfinished() {
        return parts.stream()
                .filter(each -> !each.isFinished || !each.steps.isDone())
                .map(each -> nameOf(each.part))
                .reduce((some, next) -> some + ", " + next);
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

package io.swell.replica.processors;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.typed.internal.adapter.ActorAdapter;
import akka.actor.typed.internal.adapter.ActorContextAdapter;
import akka.actor.typed.javadsl.Adapter;
import io.swell.shared.trace.NestedCalls;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import scala.collection.Iterator;

/**
 * Measures the CPU time of the actors below one replica's actor, on whichever dispatcher they run. Those threads also run other actors, and
 * Akka has no hook around a child's messages. So one thread of the JVM samples, like a profiler: when it finds a thread running, it
 * charges what that thread has used since it last found it running, to the actor that the thread is in now.
 *
 * <p>Only a typed actor knows its thread. Classic children are left to {@link BorrowedThreads}. Thread-safe.
 */
public final class ChildActors {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** Not a multiple of Akka's tick, at which timers wake actors. */
    private static final long INTERVAL_NANOS = 17_000_000;

    /** A pause is this many times as long as the sample before it, so that thousands of children cost no more than a few. */
    private static final int PAUSE_PER_SAMPLE = 100;

    /** Children may go on working after the last reply. */
    private static final long WATCHED_NANOS = 3_000_000_000L;

    /** Akka notes the thread to detect wrong uses of a context. Null in a version that does not. */
    private static final @Nullable Method THREAD_OF_CONTEXT = Arrays.stream(ActorContextAdapter.class.getMethods())
            .filter(method -> method.getName().endsWith("_currentActorThread") && method.getParameterCount() == 0)
            .findFirst()
            .orElse(null);

    private static final Set<ChildActors> WATCHED = ConcurrentHashMap.newKeySet();
    private static final AtomicBoolean IS_SAMPLING = new AtomicBoolean();

    private final ActorRef parent;
    private final BorrowedThreads borrowed;
    private final AtomicLong cpuNanos = new AtomicLong();
    private volatile long watchedUntilNanos;
    private volatile boolean hasHadChildren;

    public ChildActors(akka.actor.typed.ActorRef<?> parent, BorrowedThreads borrowed) {
        this.parent = Adapter.toClassic(parent);
        this.borrowed = borrowed;
    }

    /**
     * Returns the CPU time since the last call. To be called about once a second.
     *
     * @param hadRequests in that time; only then are the children sampled in the next seconds
     */
    public double takeSeconds(boolean hadRequests, long nowNanos) {
        if (hadRequests && THREADS.isThreadCpuTimeSupported() && (hasHadChildren || hasChildren())) {
            hasHadChildren = true;
            watchedUntilNanos = nowNanos + WATCHED_NANOS;
            WATCHED.add(this);
            if (IS_SAMPLING.compareAndSet(false, true)) {
                Thread thread = new Thread(null, ChildActors::run, "swell-child-actors", 0, false);
                thread.setDaemon(true);
                thread.setContextClassLoader(null); // or Tomcat reports a leak if it stops meanwhile
                thread.start();
            }
        }
        return cpuNanos.getAndSet(0) / 1e9;
    }

    /** To be called on the actor's thread after a turn. A child for a single request may be gone before the next reading. */
    public void turnHasEnded() {
        if (!hasHadChildren && hasChildren()) {
            hasHadChildren = true;
        }
    }

    private boolean hasChildren() {
        return parent instanceof ActorRefWithCell ref && ref.children().nonEmpty();
    }

    private static void run() {
        try {
            Map<Thread, Long> usedNanos = new HashMap<>();
            long previous = 0;
            for (long now = System.nanoTime(); !WATCHED.isEmpty(); now = System.nanoTime()) {
                sample(usedNanos, now);
                long took = System.nanoTime() - now;
                // A single sample may be slow because this thread had no CPU.
                LockSupport.parkNanos(Math.max(INTERVAL_NANOS, PAUSE_PER_SAMPLE * Math.min(previous, took)));
                previous = took;
            }
        } finally {
            IS_SAMPLING.set(false);
        }
    }

    /** @param usedNanos the CPU time of each thread that has run a child, when it was last found running */
    private static void sample(Map<Thread, Long> usedNanos, long nowNanos) {
        WATCHED.removeIf(each -> nowNanos - each.watchedUntilNanos > 0);
        Map<Thread, ChildActors> inside = new HashMap<>();
        WATCHED.forEach(each -> each.findThreads(each.parent, inside));
        inside.keySet()
                .forEach(thread -> usedNanos.computeIfAbsent(thread, it -> THREADS.getThreadCpuTime(it.threadId())));
        usedNanos.keySet().removeIf(thread -> !thread.isAlive());
        usedNanos.replaceAll((thread, before) -> {
            if (thread.getState() != Thread.State.RUNNABLE) {
                return before;
            }
            long used = Math.max(before, THREADS.getThreadCpuTime(thread.threadId()));
            ChildActors owner = inside.get(thread);
            if (owner != null) {
                owner.cpuNanos.addAndGet(used - before);
            }
            return used;
        });
    }

    /** Leaves out children on the deployment's own threads, which have a {@link ThreadGauge}. */
    private void findThreads(ActorRef actor, Map<Thread, ChildActors> inside) {
        if (!(actor instanceof ActorRefWithCell ref && ref.underlying() instanceof ActorCell cell)) {
            return;
        }
        if (!actor.equals(parent)
                && cell.currentMessage() != null
                && !NestedCalls.of(Adapter.toTyped(cell.system())).isHandle(actor.path())) {
            Thread thread = isOnOwnThreads(cell) ? null : threadOf(cell);
            if (thread != null) {
                inside.put(thread, this);
            }
        }
        for (Iterator<ActorRef> children = ref.children().iterator(); children.hasNext(); ) {
            findThreads(children.next(), inside);
        }
    }

    private boolean isOnOwnThreads(ActorCell cell) {
        return ((ActorRefWithCell) parent).underlying() instanceof ActorCell own
                && cell.dispatcher().id().equals(own.dispatcher().id());
    }

    private @Nullable Thread threadOf(ActorCell cell) {
        Object actor = cell.actor();
        if (actor instanceof ActorAdapter<?> typed && THREAD_OF_CONTEXT != null) {
            try {
                return THREAD_OF_CONTEXT.invoke(typed.ctx()) instanceof Thread thread ? thread : null;
            } catch (ReflectiveOperationException _) {
                return null;
            }
        }
        if (actor != null) {
            borrowed.chargeDispatchers();
        }
        return null;
    }
}

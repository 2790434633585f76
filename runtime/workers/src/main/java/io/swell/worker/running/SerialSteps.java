package io.swell.worker.running;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs steps one at a time and in order, as an actor would. Unlike an actor, it can do so without changing threads. */
final class SerialSteps {

    private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
    private final AtomicInteger pending = new AtomicInteger();

    /** @param ifIdle runs this step and all that are added meanwhile, unless another thread is running steps already */
    void run(Runnable step, Executor ifIdle) {
        steps.add(step);
        if (pending.getAndIncrement() == 0) {
            try {
                ifIdle.execute(this::runAll);
            } catch (RejectedExecutionException _) {
                runAll(); // the process ends, and jobs must still be released
            }
        }
    }

    private void runAll() {
        do {
            try {
                steps.remove().run();
            } catch (Throwable e) {
                UserCalls.LOG.warn("A step of a worker failed.", e);
            }
        } while (pending.decrementAndGet() > 0);
    }
}

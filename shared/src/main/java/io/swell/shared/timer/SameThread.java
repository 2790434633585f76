package io.swell.shared.timer;

import java.util.concurrent.Executor;

/**
 * Runs the next step of a stage on the thread that completes it, for steps that are short and do not block. The stage of an Akka
 * ask runs even {@code thenApply} and {@code handle} on Java's common pool, which starts a thread for each step if the JVM has one
 * or two processors.
 */
public enum SameThread implements Executor {
    INSTANCE;

    @Override
    public void execute(Runnable step) {
        step.run();
    }
}

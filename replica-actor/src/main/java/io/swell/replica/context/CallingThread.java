package io.swell.replica.context;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which thread is running a replica's user code, so that it can be interrupted. While it blocks, the replica receives no
 * orders, and its host can only interrupt it.
 */
public final class CallingThread {

    private @Nullable Thread inside;

    /** Runs user code, which can be interrupted. */
    public <T extends @Nullable Object> T call(Callable<T> userCode) throws Exception {
        enters();
        try {
            return userCode.call();
        } finally {
            leaves();
        }
    }

    public synchronized void enters() {
        inside = Thread.currentThread();
    }

    /** A late interrupt must not affect what the thread does next. */
    synchronized void leaves() {
        inside = null;
        Thread.interrupted();
    }

    public synchronized boolean isInside() {
        return inside != null;
    }

    public synchronized void interrupt() {
        if (inside != null) {
            inside.interrupt();
        }
    }
}

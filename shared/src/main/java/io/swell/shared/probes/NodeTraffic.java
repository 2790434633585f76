package io.swell.shared.probes;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Counts the calls of this JVM at one other node, and notes its answers. All handles share it, on several threads. */
public final class NodeTraffic {

    private final Consumer<NodeTraffic> watch;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicBoolean isWatched = new AtomicBoolean();
    private final AtomicBoolean wasUsed = new AtomicBoolean();
    private final AtomicBoolean hasAnswered = new AtomicBoolean();

    /** @param watch called when a call goes to the node while it is not watched */
    NodeTraffic(Consumer<NodeTraffic> watch) {
        this.watch = watch;
    }

    public void callBegins() {
        open.incrementAndGet();
        raise(wasUsed);
        if (!isWatched.get() && isWatched.compareAndSet(false, true)) {
            watch.accept(this);
        }
    }

    public void callEnds() {
        open.decrementAndGet();
    }

    public void answered() {
        raise(hasAnswered);
    }

    /** Most calls only read the flag, which is cheaper than a write that other threads must see. */
    private static void raise(AtomicBoolean flag) {
        if (!flag.get()) {
            flag.set(true);
        }
    }

    /** Whether it has answered a call since this was last asked. */
    boolean takeAnswered() {
        return hasAnswered.getAndSet(false);
    }

    /** Whether it has had a call since this was last asked. */
    boolean takeUsed() {
        return wasUsed.getAndSet(false) || open.get() > 0;
    }

    /** Lets the next call start the watch again. Returns false if one has begun meanwhile, so that the watch must go on. */
    boolean unwatch() {
        isWatched.set(false);
        return open.get() == 0;
    }
}

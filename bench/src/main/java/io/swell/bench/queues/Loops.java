package io.swell.bench.queues;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

/** The threads of a hand-written consumer. */
final class Loops {

    interface Step {
        void run(int thread) throws Exception;
    }

    private Loops() {}

    /** Repeats the step on each thread until the result is closed, which throws if a step did. */
    static QueueKind.Closeable start(int threads, Step step) {
        AtomicBoolean isClosed = new AtomicBoolean();
        List<FutureTask<Boolean>> loops = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            int thread = i;
            FutureTask<Boolean> loop = new FutureTask<>(() -> {
                while (!isClosed.get()) {
                    step.run(thread);
                }
                return true;
            });
            loops.add(loop);
            new Thread(loop, "hand-written").start();
        }
        return () -> {
            isClosed.set(true);
            for (FutureTask<Boolean> loop : loops) {
                loop.get();
            }
        };
    }
}

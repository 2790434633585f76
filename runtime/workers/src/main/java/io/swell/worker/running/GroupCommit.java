package io.swell.worker.running;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Combines the acknowledgements of several threads into one round trip: a thread that finds nobody sending sends its item, and then
 * all that others have added meanwhile.
 */
final class GroupCommit<T> {

    private final int size;
    private final Consumer<List<T>> send;
    private final Queue<T> waiting = new ArrayDeque<>();
    private boolean isSending;

    /** @param send may block, and must not throw */
    GroupCommit(int size, Consumer<List<T>> send) {
        this.size = size;
        this.send = send;
    }

    void add(T item) {
        synchronized (this) {
            waiting.add(item);
            if (isSending) {
                return;
            }
            isSending = true;
        }
        for (List<T> batch = next(); !batch.isEmpty(); batch = next()) {
            send.accept(batch);
        }
    }

    private synchronized List<T> next() {
        List<T> batch = new ArrayList<>();
        while (batch.size() < size && !waiting.isEmpty()) {
            batch.add(waiting.remove());
        }
        isSending = !batch.isEmpty();
        return batch;
    }
}

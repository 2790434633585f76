package io.swell.replica.context;

import io.swell.shared.id.MetricName;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The latest value of each metric that one replica recorded. Any thread may write; one thread reads. */
public final class ReplicaMetrics {

    static final int MOST_NAMES = 16;

    private final Map<String, Double> values = new ConcurrentHashMap<>();
    private final Consumer<ReplicaMetrics> onFirst;

    /** @param onFirst receives this object when the first value is recorded, on the recording thread */
    public ReplicaMetrics(Consumer<ReplicaMetrics> onFirst) {
        this.onFirst = onFirst;
    }

    /**
     * Replaces the previous value.
     *
     * @throws IllegalArgumentException if it is not finite, the name is not legal, or there are too many names
     */
    public void record(String name, double value) {
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException("metric " + name + " must be finite, was: " + value);
        }
        if (values.replace(name, value) == null) {
            admit(name, value);
        }
    }

    private synchronized void admit(String name, double value) {
        MetricName.require(name);
        if (values.size() >= MOST_NAMES && !values.containsKey(name)) {
            throw new IllegalArgumentException("metric name must be one of at most " + MOST_NAMES
                    + " that a replica records, was: '" + name + "' beside " + values.keySet());
        }
        boolean isFirst = values.isEmpty();
        values.put(name, value);
        if (isFirst) {
            onFirst.accept(this);
        }
    }

    public void forEach(BiConsumer<String, Double> each) {
        values.forEach(each);
    }
}

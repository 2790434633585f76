package io.swell.kafka;

import static io.swell.kafka.Topic.eventually;

import io.swell.worker.QueueListener;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Uses a queue as a replica does, on the test's thread. */
final class Replica implements QueueListener<ConsumerRecord<String, String>>, AutoCloseable {

    final KafkaQueue<String, String> queue;
    final List<String> done = new ArrayList<>();
    final List<ConsumerRecord<String, String>> lost = new CopyOnWriteArrayList<>();
    private final AtomicBoolean wasWoken = new AtomicBoolean();

    Replica(KafkaQueue<String, String> queue) {
        this.queue = queue;
        queue.start(this);
    }

    /** Polls only when it is woken, so it never returns if the queue does not wake it. */
    ConsumerRecord<String, String> next() {
        return eventually().until(this::takeIfWoken, taken -> !taken.isEmpty()).get(0);
    }

    private List<ConsumerRecord<String, String>> takeIfWoken() {
        List<ConsumerRecord<String, String>> taken = wasWoken.getAndSet(false) ? queue.take(1) : List.of();
        if (!taken.isEmpty()) {
            wasWoken.set(true);
        }
        return taken;
    }

    void finish(ConsumerRecord<String, String> record) {
        done.add(record.value());
        queue.done(record);
    }

    /** Runs the records that are there. Those with the value "poison" fail. */
    List<String> work() {
        for (var taken = queue.take(1).stream().findFirst(); taken.isPresent(); ) {
            ConsumerRecord<String, String> record = taken.get();
            if (record.value().equals("poison")) {
                queue.failed(record, new IllegalStateException("no such customer"));
                break;
            }
            finish(record);
            taken = queue.next(record);
        }
        return done;
    }

    List<String> workUntil(int records) {
        return eventually().until(this::work, all -> all.size() >= records);
    }

    @Override
    public void jobsAvailable() {
        wasWoken.set(true);
    }

    @Override
    public void leaseLost(ConsumerRecord<String, String> job) {
        lost.add(job);
    }

    @Override
    public void problem(String why) {}

    @Override
    public void recovered() {}

    @Override
    public void close() {
        queue.close();
    }
}

package io.swell.kafka;

import io.swell.Swell;
import io.swell.worker.QueueWorker;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The program of docs/workers/queues.md#a-worker-on-kafka. */
public class ShippingWorker {

    public static void main(String[] args) {
        Map<String, Object> consumer = Map.ofEntries(
                Map.entry("bootstrap.servers", args[0]),
                Map.entry("group.id", "shipping"),
                Map.entry("key.deserializer", StringDeserializer.class),
                Map.entry("value.deserializer", StringDeserializer.class));

        Swell.node()
                .worker("shipping", replica -> {
                    KafkaQueue<String, String> queue = new KafkaQueue<>(consumer, "parcels");
                    return QueueWorker.of(queue, ShippingWorker::ship);
                })
                .start();
    }

    static void ship(ConsumerRecord<String, String> job) {
        System.out.println("shipped " + job.value() + " from partition " + job.partition());
    }
}

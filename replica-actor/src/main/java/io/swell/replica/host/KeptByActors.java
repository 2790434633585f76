package io.swell.replica.host;

import io.swell.replica.gate.JobGate;
import io.swell.replica.gate.KeptHeap;
import io.swell.replica.heap.HeapBook;
import io.swell.replica.heap.HeapBook.Collected;
import io.swell.shared.id.DeploymentId;
import java.util.HashMap;
import java.util.Map;

/** Measures what actors keep after their first messages, and exchanges that between their gates and the {@link HeapBook}. One thread only. */
final class KeptByActors {

    private final JobGate.Node node;
    private final HeapBook book;

    /** The gates that are in use, or whose actors keep something. */
    private final Map<DeploymentId, JobGate> gates = new HashMap<>();

    KeptByActors(JobGate.Node node, HeapBook book) {
        this.node = node;
        this.book = book;
        node.setMostKept(book.mostKept());
    }

    /** To be called once a second; returns whether a collection is needed. */
    boolean check(Map<DeploymentId, JobGate> inUse) {
        gates.entrySet()
                .removeIf(it -> !book.hasKept(it.getKey()) && !it.getValue().needsCollection());
        gates.putAll(inUse);
        exchange();
        return gates.values().stream().anyMatch(JobGate::needsCollection);
    }

    /** @param begunNanos when the collection was asked for */
    void collected(Collected heap, long begunNanos) {
        gates.forEach((deployment, gate) -> {
            if (gate.needsCollection()) {
                gate.collected(book.unexplained(heap, deployment), begunNanos);
            }
        });
        exchange();
    }

    private void exchange() {
        gates.forEach((deployment, gate) -> {
            KeptHeap.Measured kept = gate.kept();
            book.keeps(deployment, kept.each(), kept.all());
        });
        node.setMostKept(book.mostKept());
        gates.values().forEach(JobGate::reviewKept);
    }
}

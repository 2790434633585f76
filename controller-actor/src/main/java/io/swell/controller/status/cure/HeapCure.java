package io.swell.controller.status.cure;

import static io.swell.controller.load.throughput.MeasuredText.nodes;

import io.swell.shared.protocol.hosts.HostUse;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Sizes a heap whose live data leaves the garbage collector too little room. */
final class HeapCure {

    static final String KEY = "-Xmx";

    /** An emptier heap has its pauses for another reason. */
    private static final double FULL = 0.6;

    /** Of the time. Any heap has a long pause now and then. */
    private static final double NOTABLE_PAUSES = 0.1;

    /** Of the heap, for each byte of live data. The old generation may get only two thirds of it. */
    private static final int ROOM = 3;

    private static final int STEP_MIB = 64;

    /** No key is known for it, since it belongs to the platform. */
    private static final String MEMORY = "the memory limit of its container";

    /** Beside the heap, for classes, threads and buffers. A container that has less than this today is taken to need no more. */
    private static final int AMPLE_ROOM_MIB = 512;

    private HeapCure() {}

    static Optional<Peak> find(Situation now, Optional<Peak.Demand> demand, long nowMillis) {
        return now.mostPaused()
                .filter(host -> now.isLate() && host.collectedHeap() >= FULL && host.paused() >= NOTABLE_PAUSES)
                .map(host -> peak(host, now.nodes(), demand, nowMillis));
    }

    private static Peak peak(HostUse host, int nodes, Optional<Peak.Demand> demand, long nowMillis) {
        double liveMib = host.collectedHeap() * host.maxHeapMib();
        int heapMib = STEP_MIB * (int) Math.ceil(ROOM * liveMib / STEP_MIB);
        Map<String, String> settings = new LinkedHashMap<>(Map.of(KEY, heapMib + "m"));
        int room = Math.min(Math.max(0, host.memoryMib() - host.maxHeapMib()), Math.max(AMPLE_ROOM_MIB, heapMib / 2));
        if (host.memoryMib() > 0 && heapMib + room > host.memoryMib()) {
            settings.put(MEMORY, (heapMib + room) + "Mi");
        }
        return new Peak(
                KEY,
                host.maxHeapMib(),
                liveMib,
                nowMillis,
                demand,
                new Remedy.LargerHeap(
                        settings, nodes, host.maxHeapMib(), host.collectedHeap(), host.paused(), host.memoryMib()));
    }
}

package io.swell.controller.cure;

import static io.swell.controller.throughput.MeasuredText.nodes;
import static io.swell.controller.throughput.MeasuredText.percent;

import io.swell.controller.cure.Diagnosis.Relief;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.hosts.HostUse;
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

    private HeapCure() {}

    static Optional<Peak> find(HostUse host, int nodes) {
        if (host.collectedHeap() < FULL || host.paused() < NOTABLE_PAUSES) {
            return Optional.empty();
        }
        double liveMib = host.collectedHeap() * host.maxHeapMib();
        String size = STEP_MIB * (int) Math.ceil(ROOM * liveMib / STEP_MIB) + "m";
        String sentence =
                ("live data filled %s of a heap of %d MiB, and the garbage collector stopped the JVM for %s of the time."
                                + " With %s%s and a memory limit to match, %s would do. If that heap fills too, look for a leak in a heap dump")
                        .formatted(
                                percent(host.collectedHeap()),
                                host.maxHeapMib(),
                                percent(host.paused()),
                                KEY,
                                size,
                                nodes(nodes));
        return Optional.of(new Peak(
                KEY,
                host.maxHeapMib(),
                liveMib,
                new Diagnosis(Part.HEAP, Relief.UNLIKELY, Map.of(KEY, size), nodes, sentence)));
    }
}

package io.swell.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.worker.CallNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Starts the two nodes for the benchmark of calls, each in its own JVM; one node calls itself and the other. */
final class CallNodes implements AutoCloseable {

    /** What calls cost. */
    record Cost(double microsPerCall, double callsPerSecond) {}

    private static final int HEAP_MEBIBYTES = 512;

    private final ChildJvm caller;
    private final ChildJvm peer;
    private CpuUse idle = CpuUse.NONE;

    CallNodes() {
        String callerPort = Integer.toString(BenchNode.freePort());
        String peerPort = Integer.toString(BenchNode.freePort());
        caller = ChildJvm.start("caller", CallNode.class, HEAP_MEBIBYTES, callerPort, callerPort, peerPort);
        peer = ChildJvm.start("peer", CallNode.class, HEAP_MEBIBYTES, peerPort, callerPort, peerPort);
    }

    /** Measures what the nodes use without calls, which is subtracted from now on. */
    void measureIdle(Duration length) {
        idle = CpuUse.during(List.of(caller, peer), () -> Rig.sleep(length));
    }

    /** Returns whether a call is answered. */
    boolean isReady(String kind, String to) {
        return call(kind, to, 1, Duration.ofMillis(1)).get("failed").asLong() == 0;
    }

    /**
     * Calls for some time.
     *
     * @param kind such as {@code swell}, {@code service} or {@code ask}
     * @param to {@code caller} for calls within its JVM, or {@code peer}
     */
    Cost cost(String kind, String to, int inFlight, Duration length) {
        JsonNode[] answer = new JsonNode[1];
        CpuUse used = CpuUse.during(List.of(caller, peer), () -> answer[0] = call(kind, to, inFlight, length));
        BenchFailure.unless(answer[0].get("failed").asLong() == 0, "calls failed: " + answer[0]);
        double calls = answer[0].get("calls").asDouble();
        return new Cost(used.microsAbove(idle) / calls, calls / used.seconds());
    }

    private JsonNode call(String kind, String to, int inFlight, Duration length) {
        return caller.ask("call", Map.of("called", kind + " " + to, "inFlight", inFlight, "millis", length.toMillis()));
    }

    @Override
    public void close() {
        peer.close();
        caller.close();
    }
}

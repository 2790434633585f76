package io.swell.bench.sender;

import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.WireMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports the load of one process's handles in the simpler ways with which Swell is compared. The receiver acknowledges
 * nothing.
 */
final class NaiveReporter {

    private final EmulatedHandles handles;
    private final ActorRef<WireMessage> sink;
    private final Traffic traffic;

    NaiveReporter(EmulatedHandles handles, ActorRef<WireMessage> sink, Traffic traffic) {
        this.handles = handles;
        this.sink = sink;
        this.traffic = traffic;
    }

    /**
     * Sends reports and returns them. With {@link Way#PER_HANDLE} they are of the handles from {@code from} to before
     * {@code to}, otherwise of all handles.
     */
    List<WireMessage> report(Way way, int from, int to, long nowNanos) {
        List<WireMessage> messages = new ArrayList<>();
        switch (way) {
            case GROUPED_COLUMNAR -> messages.add(handles.columns(nowNanos));
            case PER_HANDLE -> {
                for (int handle = from; handle < to; handle++) {
                    messages.add(handles.report(handle, nowNanos));
                }
            }
            case SWELL -> throw new IllegalArgumentException("the sink does not take Swell's own reports");
        }
        messages.forEach(sink::tell);
        traffic.messages.add(messages.size());
        traffic.toSink.add(messages.size());
        traffic.entries.add(way == Way.PER_HANDLE ? messages.size() : handles.count());
        return messages;
    }
}

package io.swell.cli.demo;

import io.swell.node.demo.WorkRequest;
import io.swell.simulator.Trace;
import java.util.List;
import java.util.function.Consumer;

/**
 * One process's share of the requests. Open-loop: requests are sent at their scheduled times, whether or not earlier
 * ones have been answered, as independent callers do.
 */
final class OpenLoopLoad {

    private final Trace schedule;
    private final List<Consumer<WorkRequest>> callers;
    private int next;

    /**
     * @param part which share of the load this is, from 0
     * @param callers take the requests in turn
     */
    OpenLoopLoad(Trace schedule, int part, List<Consumer<WorkRequest>> callers) {
        this.schedule = schedule;
        this.callers = callers;
        this.next = part;
    }

    int callers() {
        return callers.size();
    }

    boolean isSent() {
        return next >= schedule.size();
    }

    /** Sends the requests that are due so many seconds after the beginning, and returns their number. */
    int sendUntil(double seconds) {
        int sent = 0;
        for (; !isSent() && schedule.arrival(next) <= seconds; next += DemoNode.PROCESSES) {
            callers.get(next / DemoNode.PROCESSES % callers.size())
                    .accept(new WorkRequest(Math.round(schedule.service(next) * 1e6)));
            sent++;
        }
        return sent;
    }
}

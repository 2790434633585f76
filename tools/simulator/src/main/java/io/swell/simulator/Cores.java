package io.swell.simulator;

import io.swell.shared.balancing.CallWeight;
import io.swell.shared.balancing.NodeLoads;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import java.util.PriorityQueue;
import java.util.function.DoubleConsumer;

/** The processors of one node. All requests that compute there advance equally fast, each on one at most, whatever their deployment. */
public final class Cores extends Agenda.Event {

    /**
     * Means over some time.
     *
     * @param cpu processors in use
     * @param waiting requests that waited for one
     * @param calls requests in a slot
     */
    public record Use(double cpu, double waiting, double calls) {}

    /** @param endsAt the {@link #progress} at which it has had its CPU time */
    private record Computing(double endsAt, Tenant tenant, DoubleConsumer then) implements Comparable<Computing> {
        @Override
        public int compareTo(Computing other) {
            return Double.compare(endsAt, other.endsAt);
        }
    }

    /** The requests of one deployment on the node, and what they use. */
    public final class Tenant {

        private final CallWeight weight = new CallWeight();
        private double cpusOfCall;
        private int calls;
        private int runnable;
        private double countedAt = agenda.now();
        private double countedProgress;
        private double takenAt = agenda.now();
        private double cpuSeconds;
        private double runnableSeconds;
        private double callSeconds;

        private Tenant() {}

        Cores node() {
            return Cores.this;
        }

        /** So many more requests have a slot. */
        void count(int more, double at) {
            update(at);
            calls += more;
            neededCpus += more * cpusOfCall;
        }

        /** @param then is told the time at which the request has had its CPU time */
        void compute(double seconds, double at, DoubleConsumer then) {
            update(at);
            runnable++;
            computing.add(new Computing(progress + seconds, this, then));
            plan();
        }

        /** What an answer says about the node's load, if requests usually take so long. */
        int report(double seconds) {
            return NodeLoads.isWorthAReport(cpusOfCall * seconds)
                    ? NodeLoads.report(neededCpus, count)
                    : NodeLoads.NO_REPORT;
        }

        /** The use since the last call. */
        public Use take(double at) {
            update(at);
            double seconds = Math.max(1e-9, at - takenAt);
            Use use = new Use(
                    cpuSeconds / seconds, Math.max(0, runnableSeconds - cpuSeconds) / seconds, callSeconds / seconds);
            weight.observe(use.cpu(), use.calls(), use.waiting());
            neededCpus += calls * (weight.cpus() - cpusOfCall);
            cpusOfCall = weight.cpus();
            takenAt = at;
            cpuSeconds = 0;
            runnableSeconds = 0;
            callSeconds = 0;
            return use;
        }

        private void update(double at) {
            advance(at);
            cpuSeconds += runnable * (progress - countedProgress);
            runnableSeconds += runnable * (at - countedAt);
            callSeconds += calls * (at - countedAt);
            countedAt = at;
            countedProgress = progress;
        }
    }

    private final Agenda agenda;
    private final PriorityQueue<Computing> computing = new PriorityQueue<>();
    private double count;
    private double speed = 1;
    private double neededCpus;
    private double now;

    /** The CPU time of a request that had always computed. */
    private double progress;

    public Cores(double count, Agenda agenda) {
        super(Integer.MAX_VALUE - 1);
        this.count = count;
        this.agenda = agenda;
    }

    /** The processors of a node. If its pool declares none, no request waits for one. */
    public static double of(NodePoolConfig pool) {
        return of(pool.resources());
    }

    public static double of(ResourceAmounts node) {
        return node.amounts().getOrDefault("cpu", (double) Integer.MAX_VALUE);
    }

    double count() {
        return count;
    }

    public Tenant newTenant() {
        return new Tenant();
    }

    void resize(double processors, double at) {
        advance(at);
        count = processors;
        plan();
    }

    @Override
    void happen(double at) {
        Computing done = computing.remove();
        done.tenant().update(at);
        done.tenant().runnable--;
        plan();
        done.then().accept(at);
    }

    private void advance(double to) {
        progress += (to - now) * speed;
        now = to;
    }

    private void plan() {
        speed = computing.size() <= count ? 1 : count / computing.size();
        agenda.set(
                this,
                computing.isEmpty()
                        ? Agenda.NEVER
                        : now + Math.max(0, computing.element().endsAt() - progress) / speed);
    }
}

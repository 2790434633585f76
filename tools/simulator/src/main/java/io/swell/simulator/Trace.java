package io.swell.simulator;

import io.swell.shared.protocol.hosts.ActorUse;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Requests in order of arrival: when each arrives, and how long it uses a slot. Times are seconds from the start of the
 * trace.
 */
public final class Trace {

    private final NumberColumn arrivals;
    private final NumberColumn services;
    private final long startMillis;
    private final double horizon;
    private final int callers;
    private final ActorUse actor;

    /** Null if CPU times are not known. */
    private final @Nullable Cpu cpu;

    private record Cpu(IntToDoubleFunction seconds, double seenProcessors) {}

    private Trace(
            NumberColumn arrivals,
            NumberColumn services,
            long startMillis,
            double horizon,
            int callers,
            @Nullable Cpu cpu,
            ActorUse actor) {
        this.actor = actor;
        this.cpu = cpu;
        this.callers = callers;
        this.horizon = horizon;
        this.arrivals = arrivals;
        this.services = services;
        this.startMillis = startMillis;
    }

    /** No requests, for a deployment that is idle beside others. */
    public static Trace idle() {
        return of(new NumberColumn(), new NumberColumn());
    }

    /** From two columns of equal length; arrivals must not decrease. */
    public static Trace of(double[] arrivals, double[] services) {
        Builder builder = new Builder();
        for (int i = 0; i < arrivals.length; i++) {
            builder.add(arrivals[i], services[i]);
        }
        return builder.build();
    }

    /** The same without a copy; the columns must not be changed any more. */
    public static Trace of(NumberColumn arrivals, NumberColumn services) {
        return new Trace(arrivals, services, 0, 0, Integer.MAX_VALUE, null, ActorUse.NONE);
    }

    /** The same requests, starting at another time of day. The columns are shared. */
    public Trace startingAt(long epochMillis) {
        return new Trace(arrivals, services, epochMillis, horizon, callers, cpu, actor);
    }

    /** The same requests, within a period of known length in seconds. The columns are shared. */
    public Trace lasting(double seconds) {
        return new Trace(arrivals, services, startMillis, seconds, callers, cpu, actor);
    }

    /** The same requests from so many callers in a loop: a request arrives at its time, or later when a caller has its answer. */
    public Trace fromCallers(int count) {
        return new Trace(arrivals, services, startMillis, horizon, count, cpu, actor);
    }

    /** Most requests that are ongoing at a time. */
    int callers() {
        return callers;
    }

    /** The same requests at the same times of day, in a trace that begins this many seconds earlier. */
    public Trace after(double idleSeconds) {
        NumberColumn later = new NumberColumn();
        for (int i = 0; i < size(); i++) {
            later.add(arrival(i) + idleSeconds);
        }
        return new Trace(
                later,
                services,
                startMillis - Math.round(idleSeconds * 1e3),
                horizon + idleSeconds,
                callers,
                cpu,
                actor);
    }

    /** Until when a run goes on at least, in seconds, since idle replicas cost too; 0 if it ends with the last request. */
    public double horizon() {
        return horizon;
    }

    /** Start of the trace in milliseconds since 1970, for schedules; 0 if it is not known. */
    public long startMillis() {
        return startMillis;
    }

    public int size() {
        return arrivals.size();
    }

    /** When it arrives, in seconds. */
    public double arrival(int request) {
        return arrivals.get(request);
    }

    /** How long it uses a slot, in seconds. */
    public double service(int request) {
        return services.get(request);
    }

    /** The same requests, which compute for so many seconds on average, each for the same share of its service time. */
    public Trace computing(double meanSeconds) {
        double share = meanSeconds * size() / Math.max(work(), Double.MIN_NORMAL);
        return computing(request -> share * service(request));
    }

    /** The same requests, each with its own CPU time in seconds. */
    public Trace computing(IntToDoubleFunction seconds) {
        return computing(seconds, 0);
    }

    /** The same for requests that were seen to use so many processors, whatever their replicas reserved. */
    public Trace computing(IntToDoubleFunction seconds, double seenProcessors) {
        return new Trace(arrivals, services, startMillis, horizon, callers, new Cpu(seconds, seenProcessors), actor);
    }

    /** The same requests for this actor. Its host has measured the CPU too, so without CPU times it has used none. */
    public Trace servedBy(ActorUse measured) {
        Cpu used = cpu == null && measured.isKnown() ? new Cpu(request -> 0, 0) : cpu;
        return new Trace(arrivals, services, startMillis, horizon, callers, used, measured);
    }

    /** {@link ActorUse#NONE} unless an actor is known to have served the requests. */
    public ActorUse actor() {
        return actor;
    }

    double seenProcessors() {
        return cpu == null ? 0 : cpu.seenProcessors();
    }

    /** Whether the requests have CPU times. Without them, no request waits for a CPU. */
    public boolean hasCpu() {
        return cpu != null;
    }

    /** The part of its service time in which it computes, in seconds. */
    public double cpu(int request) {
        return cpu == null ? 0 : Math.min(service(request), cpu.seconds().applyAsDouble(request));
    }

    /** CPU time of all requests, in seconds. */
    public double cpuWork() {
        return hasCpu() ? IntStream.range(0, size()).mapToDouble(this::cpu).sum() : 0;
    }

    /** When the last request would end if none waited, in seconds. */
    public double end() {
        double end = 0;
        for (int i = 0; i < size(); i++) {
            end = Math.max(end, arrival(i) + service(i));
        }
        return end;
    }

    /** Slots busy on average between two instants, if no request waited. */
    public double busySlots(double from, double to) {
        double sum = 0;
        for (int i = 0; i < size() && arrival(i) < to; i++) {
            sum += Math.max(0, Math.min(to, arrival(i) + service(i)) - Math.max(from, arrival(i)));
        }
        return sum / (to - from);
    }

    /** Most busy slots at once, if no request waited. */
    public int peakBusySlots() {
        double[] ends = new double[size()];
        for (int i = 0; i < size(); i++) {
            ends[i] = arrival(i) + service(i);
        }
        Arrays.sort(ends);
        int peak = 0;
        int ended = 0;
        for (int i = 0; i < size(); i++) {
            while (ended < i && ends[ended] <= arrival(i)) {
                ended++;
            }
            peak = Math.max(peak, i + 1 - ended);
        }
        return peak;
    }

    /** Work of all requests, in slot-seconds. */
    public double work() {
        double sum = 0;
        for (int i = 0; i < size(); i++) {
            sum += service(i);
        }
        return sum;
    }

    /** Collects requests, in order of arrival. */
    public static final class Builder {

        private final NumberColumn arrivals = new NumberColumn();
        private final NumberColumn services = new NumberColumn();

        /**
         * Adds a request.
         *
         * @throws IllegalArgumentException if it arrives before the previous one, or a time is negative or not a number
         */
        public void add(double arrival, double service) {
            double earliest = size() == 0 ? 0 : arrivals.get(size() - 1);
            if (!(arrival >= earliest && service >= 0)) {
                throw new IllegalArgumentException(
                        "requests must come in order and last at least 0 s, was: " + arrival + " for " + service);
            }
            arrivals.add(arrival);
            services.add(service);
        }

        public int size() {
            return arrivals.size();
        }

        /**
         * The trace.
         *
         * @throws IllegalStateException without a single request
         */
        public Trace build() {
            if (size() == 0) {
                throw new IllegalStateException("a trace must have a request");
            }
            return new Trace(arrivals, services, 0, 0, Integer.MAX_VALUE, null, ActorUse.NONE);
        }
    }
}

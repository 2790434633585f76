package io.swell.cli.demo;

import io.swell.shared.input.BadInput;
import io.swell.simulator.Trace;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Requests in order of arrival: when each arrives and how long it takes. */
public final class ArrivalSchedule {

    private static final int MOST_REPLAYED = 5_000_000;

    private final long[] arrivalMicros;
    private final long[] serviceMicros;

    private ArrivalSchedule(long[] arrivalMicros, long[] serviceMicros) {
        this.arrivalMicros = arrivalMicros;
        this.serviceMicros = serviceMicros;
    }

    public int size() {
        return arrivalMicros.length;
    }

    /** Microseconds from the start of the schedule; never decreases. */
    public long arrivalMicros(int index) {
        return arrivalMicros[index];
    }

    public long serviceMicros(int index) {
        return serviceMicros[index];
    }

    /**
     * The beginning of a trace from its first request on, faster or slower. Both the time between arrivals and each service time shrink to 1/speed, so
     * as many requests are ongoing as in the trace.
     *
     * @param speed how many seconds of the trace pass in one, positive
     * @param seconds how long it is to take
     * @throws BadInput if more requests come in that time than one machine should try to serve
     */
    static ArrivalSchedule of(Trace trace, double speed, int seconds) {
        Builder schedule = new Builder();
        double start = trace.arrival(0);
        for (int i = 0; i < trace.size() && trace.arrival(i) - start < seconds * speed; i++) {
            if (schedule.size == MOST_REPLAYED) {
                throw BadInput.of(
                        "--trace", "must have at most " + MOST_REPLAYED + " requests in the time replayed", "more");
            }
            schedule.add(
                    Math.round((trace.arrival(i) - start) / speed * 1e6), Math.round(trace.service(i) / speed * 1e6));
        }
        return schedule.build();
    }

    /** Writes a table that {@code swell demo --trace} reads as the same schedule. */
    void write(Path file) throws IOException {
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
            out.println("arrival_us,service_us");
            for (int i = 0; i < size(); i++) {
                out.println(arrivalMicros[i] + "," + serviceMicros[i]);
            }
        }
    }

    /**
     * The share of one of several drivers: every {@code parts}-th request.
     *
     * @param part from 0
     */
    public ArrivalSchedule share(int part, int parts) {
        Builder share = new Builder();
        for (int i = part; i < size(); i += parts) {
            share.add(arrivalMicros[i], serviceMicros[i]);
        }
        return share.build();
    }

    /** Collects requests, which must come in order. */
    static final class Builder {

        private long[] arrivals = new long[1_024];
        private long[] services = new long[1_024];
        private int size;

        int size() {
            return size;
        }

        void add(long arrivalMicros, long serviceMicros) {
            if (size > 0 && arrivalMicros < arrivals[size - 1]) {
                throw new IllegalArgumentException(
                        "arrival must not be before " + arrivals[size - 1] + " µs, was: " + arrivalMicros);
            }
            if (size == arrivals.length) {
                int longer = size + size / 2;
                arrivals = Arrays.copyOf(arrivals, longer);
                services = Arrays.copyOf(services, longer);
            }
            arrivals[size] = arrivalMicros;
            services[size++] = serviceMicros;
        }

        ArrivalSchedule build() {
            return new ArrivalSchedule(Arrays.copyOf(arrivals, size), Arrays.copyOf(services, size));
        }
    }
}

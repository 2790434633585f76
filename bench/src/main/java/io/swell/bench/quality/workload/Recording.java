package io.swell.bench.quality.workload;

import io.swell.cli.table.Table;
import io.swell.simulator.Trace;
import io.swell.simulator.trace.ServiceLaw;
import java.util.List;
import java.util.random.RandomGenerator;

/** The format of a recording: its columns, and how its rows become requests. */
sealed interface Recording {

    /** Names of the columns, in the order of the header. */
    List<String> columns();

    /** Reads all rows into a trace. */
    Trace read(Table table, RandomGenerator random);

    /**
     * Calls of a language model, one per line. The service time is 0.05 s, plus 0.2 ms for each context token and 20 ms
     * for each generated token. Nothing is random.
     */
    record Calls() implements Recording {

        @Override
        public List<String> columns() {
            return List.of("arrival_s", "context_tokens", "generated_tokens");
        }

        @Override
        public Trace read(Table table, RandomGenerator random) {
            Trace.Builder trace = new Trace.Builder();
            while (table.next()) {
                trace.add(table.number(0), 0.05 + 0.0002 * table.number(1) + 0.02 * table.number(2));
            }
            return trace.build();
        }
    }

    /**
     * The number of requests in each second. Each request is kept with the same probability. Arrivals are uniformly
     * distributed within their second.
     *
     * @param from first second that is played; the trace begins there
     * @param to first second that is no longer played
     * @param share probability that a request is kept, 0 to 1
     */
    record Counts(int from, int to, double share, ServiceLaw services) implements Recording {

        @Override
        public List<String> columns() {
            return List.of("second", "requests");
        }

        @Override
        public Trace read(Table table, RandomGenerator random) {
            Trace.Builder trace = new Trace.Builder();
            while (table.next()) {
                long second = (long) table.number(0);
                long requests = (long) table.number(1);
                if (second >= from && second < to) {
                    add(trace, second - from, kept(requests, random), random);
                }
            }
            return trace.build();
        }

        private long kept(long requests, RandomGenerator random) {
            return random.doubles(requests).filter(chance -> chance < share).count();
        }

        private void add(Trace.Builder trace, long second, long requests, RandomGenerator random) {
            for (double offset : random.doubles(requests).sorted().toArray()) {
                trace.add(second + offset, services.draw(random));
            }
        }
    }
}

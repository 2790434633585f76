package io.swell.simulator.trace;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.simulator.Trace;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Makes requests of one deployment's load, as the processes of a cluster recorded it. Each sample has the number of
 * requests and their use of slots. Within a sample requests arrive evenly at random, and service times are random with
 * the recorded mean, exponential unless a law is given.
 */
public final class RecordedLoad {

    private final DeploymentId deployment;
    private final long startMillis;
    private final List<RecordedSpan> spans;
    private final ServiceMeans means;

    /** @param startMillis start of the trace, in milliseconds since 1970 */
    public RecordedLoad(DeploymentId deployment, long startMillis, List<RecordedSpan> spans) {
        this.deployment = deployment;
        this.startMillis = startMillis;
        this.spans = spans;
        this.means = new ServiceMeans(spans);
    }

    /**
     * Draws the requests.
     *
     * @param law of service times; its mean, if it has one, replaces the recorded one
     * @throws BadInput if there is no request, or none ended and the law has no mean
     */
    public LoadedTrace trace(Optional<ServiceLaw> law, RequestLimit limit, RandomGenerator random) {
        if (spans.stream().allMatch(span -> span.arrivals() == 0)) {
            throw BadInput.of("load", "must have a request of " + deployment, "none");
        }
        boolean hasMean = law.map(it -> it.mean().isPresent()).orElse(false);
        if (!hasMean && !means.isKnown()) {
            throw BadInput.of("--service", "must have a mean where no request of " + deployment + " ended", "none");
        }
        double[] arrivals = arrivals(limit, random);
        Trace.Builder trace = new Trace.Builder();
        double until = Double.NEGATIVE_INFINITY;
        double mean = law.flatMap(it -> it.mean().stream().boxed().findFirst()).orElse(0.0);
        for (double arrival : arrivals) {
            if (!hasMean && arrival >= until) {
                mean = means.at(arrival);
                until = arrival + 1;
            }
            trace.add(arrival, service(law, mean, random));
        }
        return new LoadedTrace(trace.build().startingAt(startMillis), "recorded counts, spread evenly", false);
    }

    private static double service(Optional<ServiceLaw> law, double mean, RandomGenerator random) {
        if (mean <= 0) {
            return 0; // too short for the clock that measured it
        }
        return law.isPresent()
                ? law.get().draw(mean, random)
                : Math.min(ServiceLaw.LONGEST_SERVICE, mean * random.nextExponential());
    }

    private double[] arrivals(RequestLimit limit, RandomGenerator random) {
        long count = spans.stream().mapToLong(RecordedSpan::arrivals).sum();
        limit.check("--trace", count);
        double[] arrivals = new double[(int) count];
        int next = 0;
        for (RecordedSpan span : spans) {
            for (long i = 0; i < span.arrivals(); i++) {
                double at = span.from() + random.nextDouble() * (span.to() - span.from());
                arrivals[next++] = Math.min(at, Math.nextDown(span.to()));
            }
        }
        Arrays.sort(arrivals);
        return arrivals;
    }
}

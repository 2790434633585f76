package io.swell.simulator.trace;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.simulator.Trace;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Makes requests of one deployment's load, as the processes of a cluster recorded it. Each sample has the number of
 * requests and their use of slots. Within a sample requests arrive evenly at random, and service times are random with
 * the recorded mean and shape, unless a law is given.
 *
 * <p>Random numbers depend on the time of day that they are for. So a burst is drawn as the same requests however much load
 * comes before and after it, and a question that is repeated later gets the same answer.
 */
public final class RecordedLoad {

    private final DeploymentId deployment;
    private final long startMillis;
    private final List<RecordedSpan> spans;
    private final ServiceMeans means;
    private final ServiceShape shape;
    private final RecordedCpu cpu;
    private final ActorUse actor;

    /** @param startMillis start of the trace, in milliseconds since 1970 */
    public RecordedLoad(
            DeploymentId deployment,
            long startMillis,
            List<RecordedSpan> spans,
            ServiceShape shape,
            RecordedCpu cpu,
            ActorUse actor) {
        this.actor = actor;
        this.cpu = actor.lanes() > 0
                ? cpu.within(
                        spans.stream().mapToDouble(RecordedSpan::busySeconds).sum())
                : cpu;
        this.shape = shape;
        this.deployment = deployment;
        this.startMillis = startMillis;
        this.spans = spans.stream()
                .sorted(Comparator.comparingDouble(RecordedSpan::from))
                .toList();
        this.means = new ServiceMeans(spans);
    }

    public long requests() {
        return spans.stream().mapToLong(RecordedSpan::arrivals).sum();
    }

    /**
     * Draws the requests.
     *
     * @param law of service times; its mean, if it has one, replaces the recorded one
     * @throws BadInput if there is no request, or none ended and the law has no mean
     */
    public Trace trace(Optional<ServiceLaw> law, RequestLimit limit, RandomGenerator random) {
        if (requests() == 0) {
            throw BadInput.of("load", "must have a request of " + deployment, "none");
        }
        boolean hasMean = law.map(it -> it.mean().isPresent()).orElse(false);
        if (!hasMean && !means.isKnown()) {
            throw BadInput.of("--service", "must have a mean where no request of " + deployment + " ended", "none");
        }
        double[] arrivals = arrivals(limit, new RandomBySecond(random.nextLong()));
        RandomBySecond services = new RandomBySecond(random.nextLong());
        Trace.Builder trace = new Trace.Builder();
        double until = Double.NEGATIVE_INFINITY;
        double mean = law.flatMap(it -> it.mean().stream().boxed().findFirst()).orElse(0.0);
        for (double arrival : arrivals) {
            if (!hasMean && arrival >= until) {
                mean = means.at(arrival) * cpu.ownShare();
                until = Math.floor(arrival) + 1;
            }
            trace.add(arrival, service(law, mean, services.at(arrival)));
        }
        return cpu.addTo(trace.build()).servedBy(actor).startingAt(startMillis);
    }

    private double service(Optional<ServiceLaw> law, double mean, RandomGenerator random) {
        if (mean <= 0) {
            return 0; // too short for the clock that measured it
        }
        return law.isPresent()
                ? law.get().draw(mean, random)
                : Math.min(ServiceLaw.LONGEST_SERVICE, mean * shape.draw(random));
    }

    private double[] arrivals(RequestLimit limit, RandomBySecond random) {
        long count = requests();
        limit.check("--trace", count);
        double[] arrivals = new double[(int) count];
        int next = 0;
        for (RecordedSpan span : spans) {
            for (long i = 0; i < span.arrivals(); i++) {
                double at = span.from() + random.at(span.from()).nextDouble() * (span.to() - span.from());
                arrivals[next++] = Math.min(at, Math.nextDown(span.to()));
            }
        }
        Arrays.sort(arrivals);
        return arrivals;
    }

    /** A generator for each second of wall time. Times must not decrease. */
    private final class RandomBySecond {
        private final long seed;
        private long second = Long.MIN_VALUE;
        private RandomGenerator random;

        RandomBySecond(long seed) {
            this.seed = seed;
            this.random = new SplittableRandom(seed);
        }

        RandomGenerator at(double time) {
            long now = Math.floorDiv(startMillis + (long) (time * 1e3), 1_000);
            if (now != second) {
                second = now;
                random = new SplittableRandom(seed + now).split();
            }
            return random;
        }
    }
}

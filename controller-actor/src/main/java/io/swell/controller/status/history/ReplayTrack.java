package io.swell.controller.status.history;

import static io.swell.shared.protocol.history.ReplayHistory.SERVICE_STEP_MILLIS;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.ServiceTimes;
import io.swell.shared.load.WaitHistogram;
import io.swell.shared.protocol.history.ReplayHistory;
import io.swell.shared.protocol.hosts.ActorUse;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The last hour of one deployment as a replay needs it. The steps for charts would not do: they turn a burst into a gentle
 * rise that scaling keeps up with.
 */
final class ReplayTrack {

    private static final int STEPS = ArrivalRing.SECONDS * 1_000 / SERVICE_STEP_MILLIS;

    static final int MOST_BYTES =
            ArrivalRing.SECONDS + (2 * STEPS + WaitHistogram.BUCKETS) * Float.BYTES + StartSample.MOST * Long.BYTES;

    /** A service time loses half of its weight in the histogram within half an hour. */
    private static final double HALF_LIFE_STEPS = STEPS / 2.0;

    private final ArrivalRing arrivals = new ArrivalRing();
    private final float[] ends = new float[STEPS];
    private final float[] serviceSeconds = new float[STEPS];
    private final StartSample starts;
    private float[] weights = {};
    private int handles;
    private ActorUse actor = ActorUse.NONE;

    /** The newest step that was written, counted from 1970. */
    private long newest = -1;

    ReplayTrack(StartSample starts) {
        this.starts = starts;
    }

    void arrived(long fromMillis, long toMillis, long requests, int presentHandles) {
        arrivals.add(fromMillis, toMillis, requests);
        handles = presentHandles;
    }

    /** Takes in what hosts have measured of running calls. A new host knows less of the actor than earlier ones did. */
    void measured(ActorUse latest) {
        if (latest.showsItsKind() || !actor.showsItsKind() || latest.equals(ActorUse.NONE)) {
            actor = latest;
        }
    }

    /** Service times leave out the trip, during which an actor idles if it gets no message ahead. */
    void worked(long atMillis, DeploymentSample.Work work) {
        long step = Math.floorDiv(atMillis - 1, SERVICE_STEP_MILLIS);
        if (countsTrips() && reach(step)) {
            ends[cell(step)] += (float) work.answers();
            serviceSeconds[cell(step)] += (float) (work.micros() / 1e6);
        }
    }

    /** Beside a second's work the trip is small, and a step may have work but no answer. */
    private boolean countsTrips() {
        return actor.lanes() > 0 && !actor.letsRequestsWait() && actor.seconds() < 1;
    }

    /** Adds requests that ended between two instants, spread evenly. */
    void served(long fromMillis, long toMillis, ServiceTimes times) {
        double seconds = actor.letsRequestsWait() ? times.requests() * actor.laneSeconds() : times.seconds();
        for (long at = fromMillis; at < toMillis; ) {
            long step = Math.floorDiv(at, SERVICE_STEP_MILLIS);
            long end = Math.min(toMillis, (step + 1) * SERVICE_STEP_MILLIS);
            double share = (double) (end - at) / (toMillis - fromMillis);
            if (reach(step) && !countsTrips()) {
                ends[cell(step)] += (float) (share * times.requests());
                serviceSeconds[cell(step)] += (float) (share * seconds);
            }
            at = end;
        }
        int buckets = Math.min(WaitHistogram.BUCKETS, times.counts().length);
        weights = Arrays.copyOf(weights, Math.max(weights.length, buckets));
        for (int i = 0; i < buckets; i++) {
            weights[i] += times.counts()[i];
        }
    }

    /** Takes the values of another process, except where it has none. */
    void take(ReplayHistory copy) {
        for (int i = 0; i < copy.arrivals().length; i++) {
            if (copy.arrivals()[i] > 0) {
                arrivals.set(copy.startMillis() / 1_000 + i, copy.arrivals()[i]);
            }
        }
        for (int i = 0; i < copy.ends().length; i++) {
            long step = copy.startMillis() / SERVICE_STEP_MILLIS + i;
            if (copy.ends()[i] > 0 && reach(step)) {
                ends[cell(step)] = copy.ends()[i];
                serviceSeconds[cell(step)] = copy.serviceSeconds()[i];
            }
        }
        weights = copy.serviceWeights().clone();
        starts.take(copy.starts());
        handles = copy.handles();
        actor = copy.actor().orElse(ActorUse.NONE);
    }

    /** The values between two multiples of {@link ReplayHistory#SERVICE_STEP_MILLIS}. */
    ReplayHistory between(DeploymentId deployment, long fromMillis, long toMillis) {
        int[] counts = LongStream.range(fromMillis / 1_000, toMillis / 1_000)
                .mapToInt(arrivals::get)
                .toArray();
        return new ReplayHistory(
                deployment,
                fromMillis,
                counts,
                part(ends, fromMillis, toMillis),
                part(serviceSeconds, fromMillis, toMillis),
                weights.clone(),
                starts.since(fromMillis / 1_000),
                handles,
                Optional.of(actor).filter(ActorUse::isKnown));
    }

    private float[] part(float[] ring, long fromMillis, long toMillis) {
        float[] part = new float[(int) ((toMillis - fromMillis) / SERVICE_STEP_MILLIS)];
        for (int i = 0; i < part.length; i++) {
            long step = fromMillis / SERVICE_STEP_MILLIS + i;
            part[i] = step <= newest && step > newest - STEPS ? ring[cell(step)] : 0;
        }
        return part;
    }

    /** Makes the step the newest if it is new; false if it is too old. */
    private boolean reach(long step) {
        if (step > newest) {
            for (long next = Math.max(newest + 1, step - STEPS + 1); next <= step; next++) {
                ends[cell(next)] = 0;
                serviceSeconds[cell(next)] = 0;
            }
            float kept = (float) Math.pow(0.5, (step - newest) / HALF_LIFE_STEPS);
            for (int i = 0; i < weights.length; i++) {
                weights[i] *= kept;
            }
            newest = step;
        }
        return step > newest - STEPS;
    }

    private static int cell(long step) {
        return Math.floorMod(step, STEPS);
    }
}

package io.swell.controller.load.account;

import io.swell.shared.load.Unexplained;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The requests of the last 20 s that have missed the goal, as late or as unexplained. One thread only. */
public final class RecentMisses {

    private static final int STEPS = 5;
    private static final long STEP_MICROS = 4_000_000;
    private static final double NEARLY_ALL = 0.8;

    /**
     * The sums.
     *
     * @param ofCallers those of the unexplained ones whose time their callers may have caused. They miss no goal
     * @param areSlowOnesInTheWay whether requests that took much longer than usual have held most of the busy slots or threads
     * @param isLasting whether most of the time had misses, unlike a cold start or one burst
     * @param latest names the route of the unexplained requests
     */
    public record Counts(
            long requests,
            long late,
            long unexplained,
            long ofCallers,
            boolean areSlowOnesInTheWay,
            boolean isLasting,
            Optional<Unexplained> latest) {

        public static final Counts NONE = new Counts(0, 0, 0, 0, false, false, Optional.empty());

        public Counts plus(long moreRequests, long moreLate) {
            return new Counts(
                    requests + moreRequests,
                    late + moreLate,
                    unexplained,
                    ofCallers,
                    areSlowOnesInTheWay,
                    isLasting,
                    latest);
        }

        /**
         * For an actor. A message to which it never replies ends late, and looks like a slow one. So unexplained ones miss the goal only
         * if they are the majority.
         */
        public Counts ofMessages() {
            return 2 * unexplained > requests
                    ? this
                    : new Counts(requests, late, unexplained, unexplained, areSlowOnesInTheWay, isLasting, latest);
        }

        public long missed() {
            return late + unexplained - ofCallers;
        }

        public double missedShare() {
            return (double) missed() / (double) requests;
        }

        public double lateShare() {
            return (double) late / (double) requests;
        }
    }

    private final long[] ended = new long[STEPS];
    private final long[] late = new long[STEPS];
    private final long[] unexplained = new long[STEPS];
    private final long[] ofCallers = new long[STEPS];
    private final long[] slow = new long[STEPS];
    private final long[] slowMicros = new long[STEPS];
    private final long[] workedMicros = new long[STEPS];
    private Optional<Unexplained> latest = Optional.empty();
    private long step = Long.MIN_VALUE;
    private long endedBefore;
    private long lateBefore;
    private long workedBefore;

    /** Takes in the totals of the load reports. */
    public void watch(long allEnded, long allLate, long allWorkedMicros, long nowMicros) {
        int at = advance(nowMicros);
        ended[at] += Math.max(0, allEnded - endedBefore);
        late[at] += Math.max(0, allLate - lateBefore);
        workedMicros[at] += Math.max(0, allWorkedMicros - workedBefore);
        endedBefore = allEnded;
        lateBefore = allLate;
        workedBefore = allWorkedMicros;
    }

    public void take(Unexplained found, long nowMicros) {
        int at = advance(nowMicros);
        if (unexplained[at] == 0 || found.requests() >= latest.orElse(found).requests()) {
            latest = Optional.of(found);
        }
        unexplained[at] += found.requests();
        ofCallers[at] += found.ofCallers();
        slow[at] += found.requests() + found.late();
        slowMicros[at] += Math.round(1e6 * found.seconds() * (double) (found.requests() + found.late()));
    }

    /** Empty without requests. */
    public Optional<Counts> counts(long nowMicros) {
        advance(nowMicros);
        long allLate = LongStream.of(late).sum();
        long allUnexplained = LongStream.of(unexplained).sum();
        // A call or job is late when it begins, and may end much later.
        long requests = Math.max(LongStream.of(ended).sum(), allLate + allUnexplained);
        long stepsWithMisses = IntStream.range(0, STEPS)
                .filter(i -> late[i] + unexplained[i] > ofCallers[i])
                .count();
        return requests == 0
                ? Optional.empty()
                : Optional.of(new Counts(
                        requests,
                        allLate,
                        allUnexplained,
                        LongStream.of(ofCallers).sum(),
                        areSlowOnesInTheWay(),
                        2 * stepsWithMisses > STEPS,
                        latest.filter(_ -> allUnexplained > 0)));
    }

    /** By their time, or their number: gRPC queues a call again for each of its steps, and that time counts as work. */
    private boolean areSlowOnesInTheWay() {
        return 2 * LongStream.of(slowMicros).sum() > LongStream.of(workedMicros).sum()
                || (double) LongStream.of(slow).sum()
                        > NEARLY_ALL * (double) LongStream.of(ended).sum();
    }

    /** Returns the index of the present step. */
    private int advance(long nowMicros) {
        long present = Math.floorDiv(nowMicros, STEP_MICROS);
        for (step = Math.max(step, present - STEPS); step < present; step++) {
            int next = Math.floorMod(step + 1, STEPS);
            ended[next] = 0;
            late[next] = 0;
            unexplained[next] = 0;
            ofCallers[next] = 0;
            slow[next] = 0;
            slowMicros[next] = 0;
            workedMicros[next] = 0;
        }
        return Math.floorMod(step, STEPS);
    }
}

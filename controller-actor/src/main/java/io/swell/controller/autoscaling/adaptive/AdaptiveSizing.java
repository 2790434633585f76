package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.autoscaling.WholeReplicas;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.function.IntUnaryOperator;

/**
 * Computes how many replicas a deployment needs so that at most a stated share of requests waits longer than a stated time. Five
 * candidates are simulated with the real load, and the cheapest one that would have kept the promise is followed.
 *
 * <pre>
 * slots of a candidate     L + h σ                      L: highest forecast of two minutes, h: 0, 1, 2;
 *                                                       or highest demand of an hour, h: 0, 1;  σ: usual error of the forecast
 * it may be followed if    late + 1.5 C r x ≤ 2 p n - really late
 *                          late: its late requests; C: cold start; r: requests per second; x: share by which it is cheaper than
 *                          the dearest; p: promised share; n: requests; all within the last hour
 * </pre>
 *
 * {@code 1.5 C r x} is the price of the next surprise for a candidate with fewer spare slots: all requests are late for one
 * cold start, and half of them during the next, while the backlog drains. So the dearest candidate is followed first, and
 * a cheaper one must prove itself for longer the cheaper it is.
 *
 * <p>Finer steps of h would favour candidates that were merely lucky.
 *
 * <p>The candidates are cautious, so a {@link SmallReserve} limits their replicas where few requests really are late.
 */
public final class AdaptiveSizing {

    /** Changes with the layout of {@link #save}. */
    private static final int FORMAT = 4;

    /** Of version 0.3. */
    private static final int OLDEST_FORMAT = 2;

    /** By format from the oldest on, the bytes that it lacks at the end of the present one. */
    private static final int[] MISSING_BYTES = {
        Allowance.SAVED_BYTES + SmallReserve.SUSPENSION_BYTES, SmallReserve.SUSPENSION_BYTES, 0
    };

    /** For everything learned. Two hours make no difference. */
    private static final double MEMORY_SECONDS = 3_600;

    /** The highest forecast is remembered for longer than most cold starts take. */
    private static final double SOON_SECONDS = 120;

    /** Between two choices of a candidate. 10 s are no better. */
    private static final double CHOICE_SECONDS = 60;

    private static final double SURPRISE_COLD_STARTS = 1.5;

    /** A replica that a candidate orders serves one to two parts later: one cold start on average. */
    private static final double PART_COLD_STARTS = 2 / 3.0;

    /**
     * A new deployment first fills up, so it does not shrink. The candidates' late requests do count: a burst that came once may come
     * again, and those that missed it must not look safe.
     */
    private static final double WARM_UP_SECONDS = 60;

    private static final int MOST_SAVED_BYTES = 300;

    /** Why there are more replicas than the load and its reserve fill. */
    private enum Surplus {
        NONE(""),
        QUEUE(", and for working off the queue"),
        HELD(", but replicas are kept for up to 5 min");

        final String words;

        Surplus(String words) {
            this.words = words;
        }
    }

    private final double promisedShare;
    private final IntUnaryOperator settingsOfFormat;
    private final Allowance allowance;
    private final SmallReserve smallReserve;
    private final Demand demand = new Demand();
    private final ColdStart coldStart = new ColdStart();
    private final Forecast forecast = new Forecast();
    private final Peak soon = new Peak(SOON_SECONDS);
    private final Peak ofHour = new Peak(MEMORY_SECONDS);
    private final Candidate[] candidates;
    private final Sizing sizing;
    private final int warmReplicas;
    private final SteadyTarget target;
    private Candidate followed;
    private boolean isLimited;
    private Surplus surplus = Surplus.NONE;
    private double now;
    private double partAge;
    private double choiceAge;
    private double seconds;
    private double arrivals;
    private double late;

    /**
     * Starts without knowledge of the load.
     *
     * @param promisedSeconds a request that waits longer is late
     * @param promisedShare of all requests may be late, between 0 and 1
     * @param slots requests one replica serves at once
     * @param replicas present number
     */
    public AdaptiveSizing(double promisedSeconds, double promisedShare, int slots, int maxReplicas, int replicas) {
        this.promisedShare = promisedShare;
        this.settingsOfFormat = format -> Objects.hash(format, promisedSeconds, promisedShare, slots, maxReplicas);
        this.allowance = new Allowance(promisedShare);
        this.sizing = new Sizing(slots, maxReplicas, promisedSeconds, demand, coldStart);
        this.warmReplicas = Math.max(1, Math.min(maxReplicas, replicas));
        this.target = new SteadyTarget(warmReplicas);
        this.smallReserve = new SmallReserve(allowance, demand, sizing, warmReplicas);
        this.candidates = new Candidate[] {
            candidate(soon, 0), candidate(soon, 1), candidate(soon, 2), candidate(ofHour, 0), candidate(ofHour, 1)
        };
        this.followed = candidates[candidates.length - 1];
    }

    private Candidate candidate(Peak peak, int errors) {
        return new Candidate(peak, level -> errors * forecast.usualError(level), demand, sizing, warmReplicas);
    }

    /**
     * Sets how long a node takes to start, which any further replica may have to wait for.
     *
     * @param isWaiting whether replicas wait for one now; their start is then not measured
     */
    public void nodeStart(double nodeSeconds, boolean isWaiting) {
        coldStart.nodeStart(nodeSeconds, isWaiting);
    }

    /** Returns the number of replicas there should be. */
    public int observe(Interval interval) {
        now += interval.seconds();
        double kept = Math.exp(-interval.seconds() / MEMORY_SECONDS);
        coldStart.observe(interval, now);
        demand.observe(interval, kept);
        forecast.observe(demand.inService(), interval.seconds(), now, kept, coldStart.seconds());
        allowance.observe(interval);
        smallReserve.observe(interval, now, demand.serviceSeconds(), coldStart.seconds());
        soon.observe(forecast.expected(), interval.seconds());
        ofHour.observe(forecast.moment(), interval.seconds());
        if (ofHour.highest() == 0) {
            forecast.forgetErrors(); // no demand for an hour: nothing is expected
        }
        boolean isWarmingUp = now < Math.max(WARM_UP_SECONDS, coldStart.seconds());
        int fewest = isWarmingUp ? warmReplicas : 1;
        play(interval, fewest, kept);
        smallReserve.judge(now, late, promisedShare * arrivals);
        choiceAge = isWarmingUp ? 0 : choiceAge + interval.seconds();
        if (choiceAge >= CHOICE_SECONDS) {
            choiceAge = 0;
            followed = choose();
        }
        int wanted = sizing.replicas(followed.level(), interval.waitingNow(), Math.max(1, interval.replicas()));
        int cautious = target.move(Math.max(fewest, wanted), now);
        isLimited = smallReserve.limit(now) < cautious;
        int replicas = isLimited ? smallReserve.limit(now) : cautious;
        if (replicas <= Math.max(1, WholeReplicas.up(level() / sizing.slots()))) {
            surplus = Surplus.NONE;
        } else {
            surplus = !isLimited && replicas == wanted ? Surplus.QUEUE : Surplus.HELD;
        }
        return replicas;
    }

    private double level() {
        return isLimited ? smallReserve.slots() : followed.level();
    }

    /** How the promise is broken, in words; empty while it is kept, and in the first hour, which a single cold start can dominate. */
    public String breach() {
        return now < MEMORY_SECONDS ? "" : allowance.breach();
    }

    private void play(Interval interval, int fewest, double kept) {
        partAge += interval.seconds();
        boolean beginsPart = partAge >= PART_COLD_STARTS * coldStart.seconds();
        partAge = beginsPart ? 0 : partAge;
        for (Candidate each : candidates) {
            each.observe(interval, now, fewest, beginsPart, kept);
        }
        smallReserve.largest().observe(interval, now, fewest, beginsPart, kept);
        seconds = seconds * kept + interval.seconds();
        arrivals = arrivals * kept + interval.arrivals();
        late = late * kept + interval.late();
    }

    /** The cheapest candidate that may be followed; if there is none, the one that risks the fewest late requests. */
    private Candidate choose() {
        double dearest = 0;
        for (Candidate each : candidates) {
            dearest = Math.max(dearest, each.cost());
        }
        double surprise = SURPRISE_COLD_STARTS * coldStart.seconds() * arrivals / seconds;
        double allowed = 2 * promisedShare * arrivals - late;
        Candidate cheapest = null;
        Candidate safest = candidates[0];
        double leastRisk = Double.POSITIVE_INFINITY;
        for (Candidate each : candidates) {
            double risk = each.late() + surprise * (1 - each.cost() / dearest);
            if (risk <= allowed && (cheapest == null || each.cost() < cheapest.cost())) {
                cheapest = each;
            }
            if (risk < leastRisk) {
                leastRisk = risk;
                safest = each;
            }
        }
        return cheapest == null ? safest : cheapest;
    }

    /**
     * For example "sized for 53 concurrent requests, the peak of the last hour plus a reserve of 7; a replica starts in 12 s;
     * 0.3 % waited longer than slo.wait in about the last hour, 1.0 % may". The first clause alone accounts for the number of replicas.
     */
    public String sentence() {
        return sentence(false, "");
    }

    /**
     * The same for a policy that weighs the load or changes the result.
     *
     * @param inReplicas whether to give the load in busy replicas, since its slots are no requests
     * @param change what else accounts for the number of replicas; it ends the first clause, and may be empty
     */
    public String sentence(boolean inReplicas, String change) {
        double level = level();
        long reserve = Math.round(level)
                - Math.round(isLimited ? smallReserve.load() : followed.peak().highest());
        String peak = followed.peak() == soon ? "highest forecast of the last 2 min" : "peak of the last hour";
        String basis = isLimited ? "load of the last 2 min" : peak;
        String size = inReplicas
                ? String.format(
                        Locale.ROOT,
                        "%s%.1f busy replicas, the %s%s",
                        level < 0.05 * sizing.slots() ? "under " : "",
                        Math.max(0.1, level / sizing.slots()),
                        basis,
                        reserve > 0 ? " plus a reserve" : "")
                : String.format(
                        Locale.ROOT,
                        "%.0f concurrent %s, the %s%s",
                        level,
                        Math.round(level) == 1 ? "request" : "requests",
                        basis,
                        reserve > 0 ? " plus a reserve of " + reserve : "");
        return String.format(
                Locale.ROOT,
                "sized for %s%s; a replica %s in %.0f s; %.1f %% waited longer than slo.wait %s, %.1f %% may",
                size + surplus.words + change,
                isPastPeak() ? "; the load has fallen, but fewer replicas have not yet proved safe" : "",
                coldStart.isMeasured() ? "starts" : "is assumed to start",
                coldStart.seconds(),
                // Late requests may have arrived before the policy began to count.
                arrivals == 0 ? 0 : 100 * Math.min(1, late / arrivals),
                now < MEMORY_SECONDS ? "since the start" : "in about the last hour",
                100 * promisedShare);
    }

    /** Whether the peak of the hour keeps replicas that are twice what the load and a reserve need now. */
    private boolean isPastPeak() {
        return !isLimited
                && followed.peak() == ofHour
                && level() > sizing.slots()
                && 2 * (forecast.expected() + forecast.usualError(forecast.expected())) < level();
    }

    /** State from which another instance continues, some 200 bytes: a checksum, then {@link #write}. */
    public byte[] save() {
        ByteBuffer out = ByteBuffer.allocate(MOST_SAVED_BYTES).position(Integer.BYTES);
        write(out);
        byte[] saved = Arrays.copyOf(out.array(), out.position());
        ByteBuffer.wrap(saved).putInt(checksum(FORMAT, saved));
        return saved;
    }

    private void write(ByteBuffer out) {
        out.putFloat((float) now).put((byte) Arrays.asList(candidates).indexOf(followed));
        out.putFloat((float) seconds).putFloat((float) arrivals).putFloat((float) late);
        out.putFloat((float) coldStart.replicaSeconds());
        demand.save(out);
        forecast.save(out);
        soon.save(out);
        ofHour.save(out);
        for (Candidate each : candidates) {
            each.save(out);
        }
        allowance.save(out);
        smallReserve.saveSuspension(out);
    }

    /** Covers the settings too: what was learned for another promise or other replicas does not fit. */
    private int checksum(int format, byte[] saved) {
        return 31 * settingsOfFormat.applyAsInt(format)
                + Arrays.hashCode(Arrays.copyOfRange(saved, Integer.BYTES, saved.length));
    }

    /**
     * Continues from what was saved, as if no time had passed.
     *
     * @return false if it is damaged or was saved for other settings; then nothing has changed
     */
    public boolean restore(byte[] saved) {
        if (!isReadable(saved)) {
            return false;
        }
        ByteBuffer in = ByteBuffer.wrap(saved).position(Integer.BYTES);
        now = in.getFloat();
        followed = candidates[in.get()];
        seconds = in.getFloat();
        arrivals = in.getFloat();
        late = in.getFloat();
        coldStart.restore(in.getFloat());
        demand.restore(in);
        forecast.restore(in);
        soon.restore(in);
        ofHour.restore(in);
        for (Candidate each : candidates) {
            each.restore(in);
        }
        if (in.hasRemaining()) {
            allowance.restore(in);
        }
        if (in.hasRemaining()) {
            smallReserve.restoreSuspension(in);
        }
        return true;
    }

    private boolean isReadable(byte[] saved) {
        int missing = save().length - saved.length;
        for (int format = OLDEST_FORMAT; format <= FORMAT; format++) {
            if (missing == MISSING_BYTES[format - OLDEST_FORMAT]) {
                return ByteBuffer.wrap(saved).getInt() == checksum(format, saved);
            }
        }
        return false;
    }

    /** Something else chose the number of replicas meanwhile, such as an operator or another controller. */
    public void continueFrom(int replicas) {
        target.continueFrom(replicas, now);
        smallReserve.continueFrom(replicas, now);
        for (Candidate each : candidates) {
            each.continueFrom(replicas, now);
        }
    }
}

package io.swell.shared.report;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.load.LoadSum;
import java.util.LinkedHashMap;
import java.util.Map;

/** The meters of one deployment's handles in this process, and the counts of handles that have ended. */
public final class DeploymentMeters {

    /** Growth of one handle to a smaller load than this is never urgent. */
    public static final int SMALLEST_EDGE = 16;

    static final int UNNUMBERED = -1;

    private static final long OTHER_HANDLES = Long.MIN_VALUE;

    /** The meters that are read for each urgent call, on average. */
    private static final int READS_PER_URGENCY = 64;

    private final DeploymentId id;
    private final Map<HandleId, LoadMeter> meters = new LinkedHashMap<>();
    private LoadSnapshot retired = LoadSnapshot.ZERO;
    private int number = UNNUMBERED;
    private boolean isSampled = true;
    private int unreadUrgencies;
    /** Sum of the meters' versions at the last {@link #takeChanged}. */
    private long versions = OTHER_HANDLES;

    DeploymentMeters(DeploymentId id) {
        this.id = id;
    }

    public DeploymentId id() {
        return id;
    }

    /**
     * Its number in {@link ProcessMeters#deployments()}, which changes when others are removed; -1 before it has one.
     */
    public int number() {
        return number;
    }

    void number(int place) {
        number = place;
    }

    /** Whether it has no handle and has never counted anything. */
    boolean isUntouched() {
        return meters.isEmpty() && retired.equals(LoadSnapshot.ZERO);
    }

    /** Whether the counts of handles that have ended were recorded, if load is recorded. */
    boolean isSampled() {
        return isSampled;
    }

    void setSampled(boolean value) {
        isSampled = value;
    }

    public int handles() {
        return meters.size();
    }

    boolean add(HandleId handle, LoadMeter meter) {
        versions = OTHER_HANDLES;
        return meters.putIfAbsent(handle, meter) == null;
    }

    boolean retire(HandleId handle, long nowNanos) {
        LoadMeter meter = meters.remove(handle);
        if (meter == null) {
            return false;
        }
        versions = OTHER_HANDLES;
        retired = retired.plus(meter.read(nowNanos).withoutCounts());
        return true;
    }

    /** Whether a handle has counted something, begun or ended since the last call. Cheaper than a read. */
    boolean takeChanged() {
        long before = versions;
        versions = 0;
        for (LoadMeter meter : meters.values()) {
            versions += meter.version();
        }
        return versions != before;
    }

    /** Notes an urgent call, and returns whether to read the load for it. Thousands of handles may each have one. */
    boolean isWorthReading() {
        unreadUrgencies = (unreadUrgencies + 1) % (1 + meters.size() / READS_PER_URGENCY);
        return unreadUrgencies == 0;
    }

    /** The sum of all counts, including those of handles that have ended. */
    public LoadSnapshot read(long nowNanos) {
        return read(new LoadSum(), nowNanos).snapshot();
    }

    /** The same, added to an existing object. */
    public LoadSum read(LoadSum into, long nowNanos) {
        into.set(retired);
        for (LoadMeter meter : meters.values()) {
            meter.addTo(into, nowNanos);
        }
        return into;
    }

    /** Sets the load at which each meter makes a report urgent. */
    void watchGrowth(double factor) {
        for (LoadMeter meter : meters.values()) {
            meter.setEdge((int) Math.clamp(factor * meter.ongoing(), SMALLEST_EDGE, Integer.MAX_VALUE));
        }
    }
}

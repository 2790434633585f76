package io.swell.controller.status.cure;

import java.util.Optional;

/**
 * A remedy, and the measurement that it rests on. The components are saved by their names.
 *
 * @param key of the pool or heap
 * @param size that it had
 * @param load how much of it was needed; 0 if the remedy holds only for the present
 * @param atMillis since 1970
 * @param demand that would refute it if it were served in time; empty if that is not known
 */
public record Peak(String key, int size, double load, long atMillis, Optional<Demand> demand, Remedy remedy) {

    /**
     * The requests that came.
     *
     * @param route that held most of the pool, since many quick requests of another route refute nothing; empty for all
     */
    public record Demand(String route, double perSecond) {}

    /** Whether both say the same about the same pool or heap. */
    public boolean isLike(Peak other) {
        return key.equals(other.key) && remedy.part() == other.remedy.part();
    }

    /** The same pool with a remedy that holds only for the present. */
    Peak withPassing(Remedy other) {
        return new Peak(key, size, 0, atMillis, demand, other);
    }
}

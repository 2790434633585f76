package io.swell.shared.load;

import io.swell.shared.id.DeploymentId;
import java.util.List;

/**
 * How one deployment has used the {@linkplain SizedPool pools} of one node, as means of about {@link #SECONDS}.
 *
 * @param cpu the share of the node's CPU that was used
 */
public record PoolReading(DeploymentId deployment, double cpu, List<OfPool> pools) {

    public static final int SECONDS = 2;

    /** Between two readings while no pool is used. */
    public static final int IDLE_SECONDS = 30;

    /**
     * One pool.
     *
     * @param part the words of a {@link Part}
     * @param explained the threads or connections that finished work accounts for. A leaked connection is only busy
     * @param routes those that held most
     */
    public record OfPool(
            String key,
            String part,
            boolean ofDatabase,
            int size,
            double busy,
            double waiting,
            double explained,
            List<Holds> routes) {}

    /** A route, method or job has taken {@code perSecond} threads or connections, and has kept so many {@code busy}. */
    public record Holds(String route, double perSecond, double busy) {

        /** For which one was held. */
        public double seconds() {
            return busy / perSecond;
        }

        public Holds plus(Holds more) {
            return new Holds(route, perSecond + more.perSecond, busy + more.busy);
        }

        public Holds times(double factor) {
            return new Holds(route, factor * perSecond, factor * busy);
        }
    }
}

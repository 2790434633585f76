package io.swell.shared.load;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.id.DeploymentId;
import java.util.List;

/**
 * How one deployment has used the {@linkplain SizedPool pools} of one node, as means of about {@link #SECONDS}.
 *
 * @param cpu the share of the node's CPU that was used
 * @param routes the busiest ones of a server
 */
public record PoolReading(
        DeploymentId deployment,
        double cpu,
        List<OfPool> pools,
        @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RouteUse> routes) {

    public static final int SECONDS = 2;

    /** Between two readings while no pool is used. */
    public static final int IDLE_SECONDS = 30;

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public PoolReading {}

    public PoolReading(DeploymentId deployment, double cpu, List<OfPool> pools) {
        this(deployment, cpu, pools, List.of());
    }

    public PoolReading withRoutes(List<RouteUse> busiest) {
        return new PoolReading(deployment, cpu, pools, busiest);
    }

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

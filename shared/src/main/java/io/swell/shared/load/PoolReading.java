package io.swell.shared.load;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.id.DeploymentId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How one deployment has used the thread and connection pools of one node, as means of about {@link #SECONDS}.
 *
 * @param cpu the share of the node's CPU that was used
 * @param routes the busiest ones of a server
 */
public record PoolReading(
        DeploymentId deployment,
        double cpu,
        List<OfPool> pools,

        @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<RouteUse> routes) {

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
     * @param maximum empty unless another setting limits the size
     */
    public record OfPool(
            String key,
            String part,
            boolean ofDatabase,
            int size,
            double busy,
            double waiting,
            double explained,
            List<Holds> routes,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Maximum> maximum) {

        /** All settings that must change together to give it this size, by their keys. */
        public Map<String, String> settingsFor(int larger) {
            Map<String, String> settings = new LinkedHashMap<>();
            settings.put(key, Integer.toString(larger));
            maximum.filter(most -> most.size() < larger)
                    .ifPresent(most -> settings.put(most.key(), Integer.toString(larger)));
            return settings;
        }
    }

    /** A setting that the size of a pool must not exceed. */
    public record Maximum(String key, int size) {}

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

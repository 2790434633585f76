package io.swell.controller.nodes.machines;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * An action that the node planner asks for. A node goes in three steps: {@link Close}, {@link Seal}, and its removal in a
 * {@link Call}.
 */
public sealed interface NodeCommand {

    /**
     * For the fleet: replace the host's replicas elsewhere.
     *
     * @param destinations by deployment, a host with room for each replacement
     * @param evicts whether replicas drain even if no replacement finds room
     */
    public record Close(ProcessId host, Map<DeploymentId, List<ProcessId>> destinations, boolean evicts)
            implements NodeCommand {}

    /** For the fleet: the room of a closed host is needed after all. */
    public record Open(ProcessId host) implements NodeCommand {}

    /** For the host, which confirms that it is empty. Repeated in each plan, which renews its lease. */
    public record Seal(ProcessId host, Takes takes) implements NodeCommand {

        /** What the node takes for now. */
        public enum Takes {
            /** It fails its readiness probe, so that it can be removed. */
            NOTHING,
            /** It serves callers, but refuses replicas. */
            REQUESTS,
            /** The seal is lifted. */
            REQUESTS_AND_REPLICAS
        }

        public boolean staysReady() {
            return takes != Takes.NOTHING;
        }

        public boolean reopens() {
            return takes == Takes.REQUESTS_AND_REPLICAS;
        }
    }

    /**
     * For the provider of a pool: these calls in this order, and then a listing. Each must get one {@link ProviderAnswer}; the pool
     * makes no other call until then.
     *
     * @param protect by id, whether the node is busy
     */
    public record Call(
            String pool, OptionalInt growTo, OptionalInt cancelTo, List<String> remove, Map<String, Boolean> protect)
            implements NodeCommand {}
}

package io.swell.shared.protocol.routes;

import io.swell.shared.config.AutoscalingConfig;

/**
 * What each local pool of a deployment is allowed. Such a pool starts and stops its actors itself, since only it knows its own messages.
 *
 * @param least actors, by the settings or an operator's order
 * @param share actors that it starts ahead of its messages: its part of the deployment's need
 * @param target actors that it may start for waiting messages: the need of all pools together
 * @param kept actors that stay if it has them
 * @param most actors in any case
 * @param isMostWritten whether the program or an operator has chosen {@code most}
 * @param keepsItsSize whether it keeps the size that the program has given it, as far as {@code most} allows
 */
public record LocalPoolLimits(
        int least, int share, int target, int kept, int most, boolean isMostWritten, boolean keepsItsSize) {

    /** For a deployment that declares no number. Its default, one replica, then limits no pool; an order or an applied number does. */
    public LocalPoolLimits withoutDefaultOfOne() {
        return most == 1 && keepsItsSize ? new LocalPoolLimits(least, share, target, kept, most, false, true) : this;
    }

    /** Until a controller has decided, a pool has its size, within these settings. */
    public static LocalPoolLimits atFirst(AutoscalingConfig config) {
        return new LocalPoolLimits(
                config.minReplicas(),
                config.initialReplicas().orElse(0),
                0,
                config.maxReplicas(),
                config.maxReplicas(),
                config.hasWrittenMaximum(),
                true);
    }
}

package io.swell.shared.protocol;

import io.swell.shared.protocol.ControllerCommand.HostMetrics;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import java.util.List;

/**
 * What a process reports beside its load, in the same message.
 *
 * @param offers those that are new or have changed; the others hold for as long as the process reports
 * @param servers readings since the last report, oldest first
 * @param host the latest round of the replica host's metrics, if it is new
 * @param canaries the latest counts of each
 */
public record Readings(
        List<BacklogOffer> offers, List<ServerUse> servers, List<HostMetrics> host, List<CanaryReading> canaries)
        implements WireMessage {

    public static final Readings NONE = new Readings(List.of(), List.of(), List.of(), List.of());
}

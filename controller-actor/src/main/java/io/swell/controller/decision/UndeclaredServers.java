package io.swell.controller.decision;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import java.util.HashMap;
import java.util.Map;

/**
 * Nodes that report on a server which the controller does not know, as when its configuration misspells the name. Their load counts for
 * no deployment, so they look empty although they serve requests.
 */
public final class UndeclaredServers {

    /** Idle nodes report every 5 s. */
    private static final long EXPIRY_MICROS = 60_000_000;

    private record Report(DeploymentId server, long atMicros) {}

    private final Map<ProcessId, Report> latest = new HashMap<>();

    void take(ServerUse use, long nowMicros) {
        latest.put(use.process(), new Report(use.deployment(), nowMicros));
    }

    /** The nodes that have lately reported on such a server, with its name. */
    public Map<ProcessId, DeploymentId> byNode(long nowMicros) {
        latest.values().removeIf(report -> nowMicros - report.atMicros() > EXPIRY_MICROS);
        Map<ProcessId, DeploymentId> servers = new HashMap<>();
        latest.forEach((node, report) -> servers.put(node, report.server()));
        return servers;
    }
}

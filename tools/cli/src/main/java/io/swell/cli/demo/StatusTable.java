package io.swell.cli.demo;

import io.swell.cli.text.TextTable;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A cluster's status as a table, one line for each deployment. */
final class StatusTable {

    private StatusTable() {}

    static List<String> lines(ClusterStatus status) {
        TextTable table = new TextTable(
                "deployment", ">ongoing", ">queued", ">desired", ">target", ">running", "where", "last reason");
        for (DeploymentStatus each : status.deployments()) {
            table.row(
                    each.deployment(),
                    each.ongoing(),
                    each.queued(),
                    desired(each),
                    each.target(),
                    running(each),
                    where(each.hosts()),
                    reason(each));
        }
        return table.lines();
    }

    /** With one decimal; a dash if the policy has not answered yet. */
    private static String desired(DeploymentStatus status) {
        return Double.isNaN(status.desired()) ? "-" : String.format(Locale.ROOT, "%.1f", status.desired());
    }

    /** {@code 3+1-2}: three run, one starts, two drain. */
    private static String running(DeploymentStatus status) {
        return status.running()
                + (status.starting() > 0 ? "+" + status.starting() : "")
                + (status.draining() > 0 ? "-" + status.draining() : "");
    }

    /** Hosts, or only their ports if all are on one machine. */
    static String where(List<String> hosts) {
        long machines = hosts.stream().map(StatusTable::machine).distinct().count();
        return hosts.stream()
                .map(host -> machines == 1 ? host.substring(machine(host).length()) : host)
                .collect(Collectors.joining(" "));
    }

    /** The problem if there is one, otherwise the latest reason. */
    static String reason(DeploymentStatus status) {
        if (status.health() != Availability.DEPLOYED) {
            return status.health() + ": " + status.detail();
        }
        return status.pending() > 0 ? status.pending() + " fit on no node; " + status.reason() : status.reason();
    }

    private static String machine(String address) {
        int colon = address.lastIndexOf(':');
        return colon < 0 ? "" : address.substring(0, colon);
    }
}

package io.swell.controller;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.ReportingHost.Picture;
import io.swell.controller.ReportingHost.Refs;
import io.swell.controller.cycle.cluster.HostBook;
import io.swell.controller.fleet.FleetView;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.RoutableReplica;
import io.swell.controller.fleet.hosts.HostChanges.Reception;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;

/** A controller's records of its hosts, without an actor. It gives no orders. */
final class ReportingController {

    private static final SwellSettings SETTINGS = SwellSettings.fromConfig(ConfigFactory.load());

    int newReports;
    /** How many of the new reports were complete. */
    int completeReports;

    private final HostBook book;
    private final ReplicaFleet fleet =
            new ReplicaFleet(SETTINGS.controller(), Duration.ofSeconds(1), () -> "none", new SplittableRandom(1), 0);

    ReportingController(Refs refs) {
        book = new HostBook(refs.resolver);
    }

    /** The sequence to acknowledge, if this completes a report. */
    Optional<Long> receive(HostReport part) {
        return book.whole(part).map(report -> {
            Reception reception = fleet.hostReported(book.changes(report), 1);
            newReports += reception == Reception.NEWS ? 1 : 0;
            completeReports += reception == Reception.NEWS && report.base() == HostReport.EVERYTHING ? 1 : 0;
            return reception == Reception.BASELESS ? HostReport.EVERYTHING : report.sequence();
        });
    }

    void gone(ProcessId process) {
        book.remove(process);
        fleet.hostGone(process, 1);
    }

    Picture picture() {
        FleetView view = fleet.of(ReportingHost.ECHO);
        return new Picture(
                fleet.routable(ReportingHost.ECHO).stream()
                        .map(RoutableReplica::replica)
                        .toList(),
                view.starting(),
                view.draining());
    }
}

package io.swell.handle.directory;

import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.DirectoryCommand.RoutingUpdate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All log messages of the replica directory. */
final class DirectoryLog {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaDirectoryActor.class);

    private DirectoryLog() {}

    static void refused(RoutingUpdate update, HeldRouting held) {
        LOG.warn(
                "Ignored routes of a controller that was replaced. term={} version={} heldTerm={}",
                update.term(),
                update.version(),
                held.term());
    }

    static void gap(RoutingUpdate update, HeldRouting held) {
        LOG.info(
                "Ignored routes, since an earlier update is missing; the controller will send it again."
                        + " term={} version={} heldVersion={}",
                update.term(),
                update.version(),
                held.version());
    }

    static void unreadable(RoutingUpdate update, IllegalArgumentException why) {
        LOG.error(
                "Ignored routes that cannot be decoded. term={} version={} why={}",
                update.term(),
                update.version(),
                why.toString());
    }

    static void applied(RoutingUpdate update) {
        LOG.debug(
                "Applied routes. term={} version={} complete={} deployments={}",
                update.term(),
                update.version(),
                update.complete(),
                update.pieces().size());
    }

    static void replicaEnded(ReplicaId replica) {
        LOG.debug("Replica ended. replica={}", replica);
    }

    static void reachability(ReachabilitySource.ReachabilityChanged changed) {
        LOG.info("Node reachability changed. address={} state={}", changed.address(), changed.state());
    }
}

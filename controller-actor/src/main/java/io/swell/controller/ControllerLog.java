package io.swell.controller;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.ReplicaOperation;
import io.swell.controller.load.Receipt.RefusedEntry;
import io.swell.controller.status.DecisionText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import java.util.List;
import org.slf4j.Logger;

/** Log messages of the controller's loop. */
final class ControllerLog {

    /** Most invalid entries of one report that are logged one by one. */
    private static final int MOST_ENTRIES = 10;

    /** Most deployments that one message names. */
    private static final int MOST_DEPLOYMENTS = 10;

    private ControllerLog() {}

    static void recalled(Logger log, List<DeploymentId> overFile, List<DeploymentId> unusable) {
        if (!overFile.isEmpty()) {
            log.info(
                    "Applied configurations replace those in this node's file. deployments={} first={}",
                    overFile.size(),
                    first(overFile));
        }
        if (!unusable.isEmpty()) {
            log.warn(
                    "Cannot read some applied configurations; using this node's file. deployments={} first={}",
                    unusable.size(),
                    first(unusable));
        }
    }

    private static <T> List<T> first(List<T> deployments) {
        return deployments.subList(0, Math.min(MOST_DEPLOYMENTS, deployments.size()));
    }

    static void began(Logger log, Term term) {
        log.info("This controller decides from now on. term={} holder={}", term.number(), term.holder());
    }

    static void outranked(Logger log, Term own, Term heard) {
        log.warn("Another process knows a higher term; taking a new one. term={} heard={}", own, heard);
    }

    static void newerState(Logger log, String what, List<String> names) {
        log.info(
                "Another node has newer {} than this controller; reading the saved state again. entries={} first={}",
                what,
                names.size(),
                first(names));
    }

    /** A broken sender repeats its mistake in every entry and interval; a few messages are enough. */
    static void refusedEntries(Logger log, ProcessId process, List<RefusedEntry> entries) {
        for (RefusedEntry entry : entries.subList(0, Math.min(MOST_ENTRIES, entries.size()))) {
            log.warn(
                    "Ignored an invalid entry of a load report; the other entries count. process={} deployment={} rule={}",
                    process,
                    entry.deployment(),
                    entry.rule());
        }
        if (entries.size() > MOST_ENTRIES) {
            log.warn(
                    "Ignored more invalid entries of that load report. process={} more={}",
                    process,
                    entries.size() - MOST_ENTRIES);
        }
    }

    static void unreadableReport(Logger log, MetricsReport report, String why) {
        log.warn(
                "Ignored a load report that cannot be read; the process will send another. process={} sequence={}"
                        + " rule={}",
                report.process(),
                report.sequence(),
                why);
    }

    static void wasPaused(Logger log, long micros) {
        log.warn(
                "Controller was paused; downscaling waits until all processes have reported. paused={}ms",
                micros / 1_000);
    }

    static void scaled(Logger log, Autoscaler.Change change) {
        log.info("{} {}", change.deployment(), DecisionText.of(change.decision()));
    }

    static void unhealthy(Logger log, DeploymentId deployment, String why) {
        log.warn("Deployment is unhealthy. deployment={} why={}", deployment, why);
    }

    static void noRoom(Logger log, DeploymentId deployment, String why) {
        log.warn(
                "No node has room for all replicas of a deployment: add nodes, or lower its resources. deployment={} why={}",
                deployment,
                why);
    }

    static void orders(Logger log, ReplicaOperation operation) {
        log.debug(
                "Sent an order to a replica host. order={} replica={} host={}",
                operation.getClass().getSimpleName(),
                operation.replica(),
                operation.host());
    }
}

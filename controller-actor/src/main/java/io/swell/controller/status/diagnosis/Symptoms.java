package io.swell.controller.status.diagnosis;

import io.swell.controller.fleet.SickReplica;
import io.swell.controller.load.account.OutcomeStep;
import io.swell.controller.load.account.RecentMisses.Counts;
import io.swell.controller.load.bottleneck.ProcessorUse;
import io.swell.controller.load.chain.Link;
import io.swell.controller.load.slots.Slowdown;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.status.cure.Findings;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.ServingState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * What the detectors have found for one deployment. Only {@link Cause} and {@link Alarm} weigh them.
 *
 * @param misses empty where no wait is measured: without a goal or requests, and for a scale target
 * @param recent the last 20 s or more; empty without requests
 * @param slowdown by its account
 * @param plateau empty unless more concurrency has failed to raise the throughput
 * @param server empty unless it is one
 * @param findings of its pools and heaps
 * @param sick its stuck and suspect replicas
 */
public record Symptoms(
        DeploymentConfig config,
        Optional<Counts> misses,
        Optional<ThroughputWindow> recent,
        Waits waits,
        Slowdown slowdown,
        Optional<Plateau> plateau,
        ProcessorUse hosts,
        Optional<Server> server,
        Findings findings,
        List<SickReplica> sick,
        Vitals vitals) {

    /** Within 20 s, a smaller share or number may be chance, even if the goal allows fewer. */
    private static final double NOTABLE_SHARE = 0.05;

    static final int NOTABLE_REQUESTS = 5;

    /** Beyond the goal. New replicas have taken the queue of a burst by then. */
    private static final double OLD_SECONDS = 10;

    /** Fewer may just wait behind a long request. */
    private static final int OLD_REQUESTS = 3;

    /** The same for a single request, or without a goal: as long as a call waits by default. */
    private static final double VERY_OLD_SECONDS = 60;

    /** Without a goal, a shorter mean wait is no trouble. */
    private static final double NOTABLE_WAIT_SECONDS = 0.1;

    /**
     * Where requests wait now.
     *
     * @param queuedAt what the queued ones wait for in the end, or would wait for under more load
     * @param inside what those inside the replicas wait for
     * @param silentSeconds since the last answer; 0 unless that is a lasting stall
     * @param link empty unless they mostly wait for another deployment
     * @param forNetwork whether messages are held up or lost on their way to a node
     */
    public record Waits(
            int queued, Part queuedAt, Part inside, double silentSeconds, Optional<Link> link, boolean forNetwork) {}

    /**
     * A time with fewer concurrent requests, and one with more.
     *
     * @param usefulReplicas that fill the bottleneck; empty until more have failed to help
     */
    public record Plateau(ThroughputWindow fewer, ThroughputWindow more, OptionalInt usefulReplicas) {}

    /**
     * The nodes of a server.
     *
     * @param busy nodes that the load fills
     * @param idle nodes, beside the {@code overloaded} one
     * @param stalled the address of one that has answered nothing for a while
     */
    public record Server(
            int nodes,
            double busy,
            int idle,
            Optional<String> overloaded,
            Optional<String> stalled,
            boolean lacksConnections,
            NodeSize size) {}

    /**
     * What fills a server's node.
     *
     * @param requests that run in a full one; 0 if that is not known now
     * @param needsSlowStart whether most late requests were at new nodes
     */
    public record NodeSize(double requests, Part limit, boolean isCpuUnknown, boolean needsSlowStart) {}

    /** Whether so many requests are late or unexplained, and for so long, that someone must act. */
    public boolean missesGoal() {
        return missesGoalNow()
                || lateInMinute().isPresent()
                || (hasOldQueue() && vitals.waiting().overdue() > 0);
    }

    /** Empty unless too many were late, and the last 20 s do not show it. */
    public Optional<Excess> lateInMinute() {
        return config.autoscaling().sloWait().isEmpty() || !config.hosted() || missesGoalNow()
                ? Optional.empty()
                : Excess.ofMinute(
                        vitals.outcomes(),
                        OutcomeStep::late,
                        config.autoscaling().slo().violations());
    }

    /** Empty unless too many requests fail, time out or are refused. */
    public Optional<Excess> losses() {
        return Excess.of(vitals.outcomes(), step -> step.lost().all(), NOTABLE_SHARE);
    }

    /** Whether most losses are timeouts and refusals, which have the same causes as waits. */
    public boolean losesByWaiting() {
        return losses().map(Excess::lost)
                .filter(lost -> lost.faults() < lost.all() / 2)
                .isPresent();
    }

    /** Empty unless errors on purpose are far above their usual share, and by over three standard deviations. */
    public Optional<Excess> unusualErrors() {
        double usual = vitals.errors().usual();
        return Excess.of(
                        vitals.outcomes(),
                        OutcomeStep::onPurpose,
                        vitals.errors().alarming())
                .filter(found ->
                        found.share() > usual + 3 * Math.sqrt(usual * (1 - usual) / (double) found.requests()));
    }

    /** Whether requests that still wait have done so for far too long. */
    public boolean hasOldQueue() {
        Vitals.Waiting waiting = vitals.waiting();
        double goal = config.autoscaling()
                .sloWait()
                .map(wait -> wait.toMillis() / 1e3)
                .orElse(0.0);
        return waiting.oldestSeconds() > goal + (waiting.overdue() >= OLD_REQUESTS ? OLD_SECONDS : VERY_OLD_SECONDS);
    }

    /** Without a goal: whether requests wait longer than they run, for replicas that {@code max-replicas} denies them. */
    public boolean isHeldBack() {
        return config.autoscaling().sloWait().isEmpty()
                && vitals.waiting().isAtMaximum()
                && vitals.wanted() > config.autoscaling().maxReplicas()
                && recent.filter(last -> last.seconds() >= OLD_SECONDS
                                && last.answers() >= NOTABLE_REQUESTS
                                && last.waitedSeconds() > last.workedSeconds()
                                && last.perRequest(last.waitedSeconds()) > NOTABLE_WAIT_SECONDS)
                        .isPresent();
    }

    private boolean missesGoalNow() {
        double allowed = Math.max(NOTABLE_SHARE, config.autoscaling().slo().violations());
        return misses.filter(counts ->
                        counts.isLasting() && counts.missed() >= NOTABLE_REQUESTS && counts.missedShare() > allowed)
                .isPresent();
    }

    /** Whether it has a goal, and no more late requests than that allows. */
    public boolean meetsGoal() {
        return config.autoscaling().sloWait().isPresent()
                && misses.map(Counts::lateShare).orElse(0.0)
                        <= config.autoscaling().slo().violations();
    }

    /** The mean wait of a server's requests, if even that misses the goal. A request counts as late only when it ends. */
    public OptionalDouble longWaitSeconds() {
        double seconds =
                recent.map(last -> last.perRequest(last.waitedSeconds())).orElse(0.0);
        boolean isLong = config.autoscaling()
                .sloWait()
                .filter(goal -> seconds > goal.toNanos() / 1e9)
                .isPresent();
        return config.isServer() && waits.queued() > 0 && misses.isPresent() && isLong
                ? OptionalDouble.of(seconds)
                : OptionalDouble.empty();
    }

    /** That run it; at least 1. */
    public int nodes() {
        return server.map(Server::nodes).orElse(Math.max(1, hosts.hosts()));
    }

    /** Whether a running replica has been in that state for a while. */
    boolean hasLasting(ServingState state) {
        return sick.stream()
                .anyMatch(it ->
                        it.hasLasted() && !it.isDraining() && it.sickness().state() == state);
    }

    public boolean pilesUp() {
        return slowdown == Slowdown.UNEXPLAINED;
    }

    /** Whether the deployment or one of its nodes has answered nothing for a while. */
    boolean isHalted() {
        return waits.silentSeconds() > 0 || server.flatMap(Server::stalled).isPresent();
    }

    /** Pauses must be frequent enough for the share of the misses, and long enough to make up most of a late request's wait. */
    boolean arePausesEnoughForMisses() {
        int longestMillis = hosts.mostPaused().map(HostUse::longestPauseMillis).orElse(0);
        boolean areShort = longestMillis > 0
                && config.autoscaling()
                        .sloWait()
                        .filter(goal -> 2L * longestMillis < goal.toMillis())
                        .isPresent();
        return !areShort
                && misses.filter(counts -> counts.late() > 0 && hosts.paused() > counts.missedShare() / 2)
                        .isPresent();
    }

    boolean isCpuFull() {
        return slowdown == Slowdown.CPU
                || findings.present()
                        .filter(peak -> peak.remedy().part() == Part.CPU)
                        .isPresent();
    }

    /** Hosts measure starved threads directly, so these need no plateau. */
    boolean isCpuSaturated() {
        return hosts.isStarved() || (plateau.isPresent() && (hosts.hasBusyHosts() || isCpuFull()));
    }

    /** Whether more requests are unexplained than late. Those that their callers have slowed down count only if none is late. */
    boolean areMostMissesSlow() {
        return misses.filter(counts ->
                        counts.missed() > 2 * counts.late() || (counts.late() == 0 && counts.unexplained() > 0))
                .isPresent();
    }

    /** Whether requests queue only since far slower ones than usual hold the slots or threads. */
    boolean areSlowOnesInTheWay() {
        Part full = waits.queuedAt();
        // Measured slots stay fitted to a pool after the calls have begun to wait for something else.
        boolean isFormerPool = full == Part.CONNECTIONS && !config.isServer() && waits.inside() != full;
        return (full == Part.THREADS || full == Part.LIMIT || full == Part.QUEUE || isFormerPool)
                && misses.filter(Counts::areSlowOnesInTheWay).isPresent();
    }

    /** What the late requests wait for. */
    Part knownWait() {
        return areSlowOnesInTheWay() ? Part.UNKNOWN : waits.queuedAt();
    }
}

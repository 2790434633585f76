package io.swell.controller.status;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.Decision;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.FleetView;
import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.RoutableReplica;
import io.swell.controller.fleet.routes.PublishedRoutes;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.load.ProcessView;
import io.swell.controller.load.Receipt;
import io.swell.controller.load.pace.ReportPace;
import io.swell.controller.nodes.AppliedPools;
import io.swell.controller.nodes.NodeScaler;
import io.swell.controller.nodes.planning.NodeDemand;
import io.swell.controller.status.ClusterMetrics.Cause;
import io.swell.controller.status.ClusterMetrics.OfDeployment;
import io.swell.controller.status.diagnosis.Diagnoses;
import io.swell.controller.status.diagnosis.Diagnosis;
import io.swell.controller.status.verdict.VerdictKeeper;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.MessageCounts;
import io.swell.shared.protocol.ClusterStatus.ProcessStatus;
import io.swell.shared.protocol.ConfigurationAnswer;
import io.swell.shared.protocol.DeploymentAnswer;
import io.swell.shared.protocol.HostsAnswer;
import io.swell.shared.protocol.HostsAnswer.HostStatus;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.RemovedAnswer;
import io.swell.shared.protocol.ServerStatus;
import io.swell.shared.protocol.StatusPage;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.routes.BroadcastHold;
import io.swell.shared.protocol.routes.ReplicaPlace;
import io.swell.shared.protocol.routes.ReplicaPlace.Located;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;

/** Describes the controller's state: as a status for operators, and as routes for handles. */
public final class StatusBoard {

    /** Far below a frame: with three resources a host takes 150 bytes. */
    private static final int MOST_HOSTS = 500;

    /** Callers can use any number of names. */
    private static final int MOST_UNKNOWN = 20;

    private final Term term;
    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final Diagnoses diagnoses;
    private final VerdictKeeper verdicts;
    private final NodeScaler nodes;
    private final PoolStatuses pools;
    private final DeployedSpecs specs;
    private final DeploymentStatuses statuses;
    private long reports;
    private long heartbeats;
    private long urgent;
    private long snapshots;
    private long refusedEntries;
    private long hostReports;
    private long replicaNews;
    private final Map<Cause, Long> decisions = new HashMap<>();

    /**
     * Starts with counters at zero.
     *
     * @param wallOffsetMicros wall time less monotonic time; constant, so that a decision always has the same time
     */
    public StatusBoard(
            Term term,
            Autoscaler autoscaler,
            ReplicaFleet fleet,
            NodeScaler nodes,
            Diagnoses diagnoses,
            VerdictKeeper verdicts,
            AppliedPools pools,
            DeployedSpecs specs,
            long wallOffsetMicros) {
        this.term = term;
        this.autoscaler = autoscaler;
        this.fleet = fleet;
        this.diagnoses = diagnoses;
        this.verdicts = verdicts;
        this.nodes = nodes;
        this.pools = new PoolStatuses(nodes.planner(), pools, nodes.advice());
        this.specs = specs;
        this.statuses = new DeploymentStatuses(
                term, autoscaler, fleet, specs, nodes.advice(), diagnoses, verdicts, wallOffsetMicros);
    }

    public void count(MetricsReport report, Receipt.Filed filed) {
        reports++;
        heartbeats += report.isHeartbeat() ? 1 : 0;
        urgent += report.urgent() ? 1 : 0;
        snapshots += report.isSnapshot() ? 1 : 0;
        refusedEntries += filed.receipt() instanceof Receipt.Unreadable
                ? report.load().rows()
                : filed.refused().size();
    }

    public void countHostReport() {
        hostReports++;
        replicaNews++;
    }

    /** A decision changed its deployment's target. */
    public void count(Decision change) {
        replicaNews++;
        decisions.merge(new Cause(change.reason(), change.target() > change.before()), 1L, Long::sum);
    }

    /** A change of a target in words. */
    public String sentence(Autoscaler.Change change) {
        return DecisionText.of(
                change.decision(), statuses.subject(Objects.requireNonNull(specs.config(change.deployment()))));
    }

    public void countRouteChange() {
        replicaNews++;
    }

    /** Grows whenever the target, the replicas or the slots of a deployment may have changed. */
    public long replicaNews() {
        return replicaNews;
    }

    /**
     * One page of the status.
     *
     * @param decisions number of the latest decisions that are included for each deployment
     */
    public StatusPage page(StatusPage.Cursor from, int decisions, long nowMicros, ReportPace pace) {
        StatusPager pager = new StatusPager(from);
        pager.addDeployments(
                specs.inOrder(), id -> statuses.of(Objects.requireNonNull(specs.config(id)), decisions, nowMicros));
        pager.addProcesses(autoscaler.load().view(nowMicros).stream()
                .map(StatusBoard::process)
                .toList());
        ClusterStatus status = new ClusterStatus(
                term,
                pace.interval().toMillis(),
                pace.lagMicros() / 1_000,
                pager.deployments(),
                pager.processes(),
                new MessageCounts(reports, heartbeats, urgent, snapshots, refusedEntries, hostReports),
                from.equals(StatusPage.Cursor.START) ? pools.all() : Optional.empty(),
                from.equals(StatusPage.Cursor.START) && !statuses.isTakingOver() ? unknownDeployments() : List.of());
        return new StatusPage(status, pager.next(), pager.isLast());
    }

    private List<String> unknownDeployments() {
        return autoscaler.load().deployments().stream()
                .filter(load -> specs.config(load.id()) == null && load.isCalledInVain())
                .map(load -> load.id().name())
                .sorted()
                .limit(MOST_UNKNOWN)
                .toList();
    }

    /** The status of one deployment with all its decisions, as far as they fit a page. */
    public DeploymentAnswer deployment(DeploymentId id, long nowMicros) {
        return DeploymentAnswer.of(Optional.ofNullable(specs.config(id))
                .map(config -> StatusPager.withinAPage(statuses.of(config, Integer.MAX_VALUE, nowMicros))));
    }

    /** Numbers of everything. While the controller takes over, it has none of deployments, and counts members as nodes. */
    public ClusterMetrics metrics(long nowMicros, ReportPace pace) {
        boolean isTakingOver = statuses.isTakingOver();
        List<DeploymentId> known = isTakingOver ? List.of() : specs.inOrder();
        return new ClusterMetrics(
                term,
                pace.lagMicros(),
                isTakingOver
                        ? NodeDemand.known(fleet.members(), Math.max(1, fleet.members()))
                        : nodes.nodeDemand(nowMicros),
                known.stream()
                        .map(id -> metrics(Objects.requireNonNull(specs.config(id))))
                        .toList(),
                autoscaler.load().view(nowMicros),
                Map.copyOf(decisions),
                nodes.planner().hasPools() ? Optional.of(pools.all().orElse(NodesStatus.UNKNOWN)) : Optional.empty());
    }

    private OfDeployment metrics(DeploymentConfig config) {
        DeploymentId id = config.id();
        DeploymentLoad load = autoscaler.load().load(id);
        Diagnosis diagnosis = diagnoses.of(id);
        return new OfDeployment(
                id,
                load.queued(),
                load.ongoing() - load.queued(),
                autoscaler.of(id).wanted(),
                autoscaler.target(id),
                config.isServer() ? fleet.of(id).pending() : fleet.pending(id),
                !diagnosis.isUnhealthy(),
                diagnosis.isDegraded(),
                fleet.isSuspected(id),
                config.autoscaling().sloWait().isEmpty()
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(config.autoscaling().slo().violations()),
                autoscaler.of(id).queue(),
                diagnosis.bottleneck(),
                autoscaler.of(id).slots().present(),
                autoscaler.of(id).slots().use().cpu(),
                verdicts.status(config, false).flatMap(ServerStatus::verdict).map(ServerStatus.Verdict::totals));
    }

    /** Why a deployment is degraded; empty if it is not, or if that is not known yet. */
    public Optional<String> degradation(DeploymentId deployment) {
        return Optional.of(diagnoses.of(deployment))
                .filter(diagnosis -> diagnosis.isDegraded() && fleet.isComplete())
                .map(diagnosis -> statuses.detail(diagnosis, fleet.of(deployment)));
    }

    /** What a deployment's fixed {@code max-ongoing-requests} costs; empty if that fits. */
    public String slotAdvice(DeploymentId deployment) {
        return specs.config(deployment) == null ? "" : statuses.slotAdvice(deployment);
    }

    /** How a deployment is configured now. */
    public ConfigurationAnswer configuration(DeploymentId id) {
        DeploymentConfig config = specs.config(id);
        return new ConfigurationAnswer(config == null ? "" : DeploymentText.of(config));
    }

    /** Those of these deployments that do not exist. */
    public RemovedAnswer removed(List<DeploymentId> ids) {
        return new RemovedAnswer(
                ids.stream().filter(id -> specs.config(id) == null).toList());
    }

    /**
     * How much room replica hosts have, as many as fit a message.
     *
     * @param after address of the last host of the previous answer; empty for the first
     */
    public HostsAnswer hosts(String after) {
        List<HostStatus> later = fleet.rooms().stream()
                .filter(room -> room.address().compareTo(after) > 0)
                .toList();
        return new HostsAnswer(later.stream().limit(MOST_HOSTS).toList(), later.size() <= MOST_HOSTS);
    }

    /** The routes of a deployment, without replicas whose address is not known yet. */
    public PublishedRoutes routes(DeploymentId deployment) {
        DeploymentConfig config = specs.config(deployment);
        if (config == null) {
            return PublishedRoutes.unknown(deployment);
        }
        FleetView view = fleet.of(deployment);
        boolean tellsWhy = view.health() == DeploymentHealth.UNHEALTHY || (view.running() == 0 && view.pending() > 0);
        List<Located> located = located(deployment);
        BroadcastHold hold = fleet.held().of(deployment);
        return new PublishedRoutes(
                deployment,
                DeploymentStatuses.availability(view),
                tellsWhy ? view.detail() : "",
                specs.limits(config, autoscaler.of(deployment).slots().present())
                        .withMostBusyActors(autoscaler.of(deployment).outlook().mostBusyActors())
                        .withAtMaximum(hold == BroadcastHold.HELD
                                || located.size() >= config.autoscaling().maxReplicas())
                        .withPoolSize(autoscaler.of(deployment).poolSize())
                        .withHold(hold)
                        .withLocalPools(
                                fleet.isLocal(deployment)
                                        ? Optional.of(autoscaler
                                                .of(deployment)
                                                .limitsOfPools(
                                                        fleet.localPools().count(deployment)))
                                        : Optional.empty()),
                located);
    }

    private List<Located> located(DeploymentId deployment) {
        List<Located> located = new ArrayList<>();
        for (RoutableReplica replica : fleet.routable(deployment)) {
            ReplicaPlace place = replica.place();
            if (place != null) {
                located.add(new Located(replica.replica(), place, replica.isWarming()));
            }
        }
        return located;
    }

    private static ProcessStatus process(ProcessView view) {
        return new ProcessStatus(
                view.process().address(),
                view.state().name().toLowerCase(Locale.ROOT),
                view.reportAgeMicros() < 0 ? -1 : view.reportAgeMicros() / 1_000,
                view.handles());
    }
}

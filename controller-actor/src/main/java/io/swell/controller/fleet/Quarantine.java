package io.swell.controller.fleet;

import io.swell.controller.fleet.crashes.CrashSearch;
import io.swell.controller.fleet.crashes.DeploymentVersion;
import io.swell.controller.fleet.crashes.NodeLoss;
import io.swell.controller.fleet.crashes.NodeLoss.Activity;
import io.swell.controller.fleet.crashes.NodeLoss.Resident;
import io.swell.controller.fleet.crashes.Restraint;
import io.swell.controller.fleet.crashes.Restraint.Standing;
import io.swell.controller.fleet.deployments.Attention;
import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.hosts.ReplicaLife;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Connects the {@link CrashSearch} with the fleet: tells it what ran on lost hosts, and puts its restraints on the deployments. */
public final class Quarantine {

    private static final long REVIEW_MICROS = 1_000_000;

    private final CrashSearch search = new CrashSearch();
    private final Map<DeploymentId, DeploymentState> deployments;
    private final Attention attention;
    /** What hosts had when they announced their end. */
    private final Map<ProcessId, List<Resident>> leaving = new HashMap<>();

    private Map<DeploymentVersion, Restraint> restraints = Map.of();
    private long dueMicros = Micros.NEVER;
    private boolean hasNews;

    Quarantine(Map<DeploymentId, DeploymentState> deployments, Attention attention) {
        this.deployments = deployments;
        this.attention = attention;
    }

    /** Takes in what a host reports of itself. */
    void reported(Host host, long now) {
        if (host.isLeaving()) {
            leaving.computeIfAbsent(host.id(), first -> residents(host, now));
        }
    }

    /** @param isAlone whether it is the only host, which a developer may well kill again and again */
    void joined(Host host, boolean isAlone, long now) {
        host.node().rejoinedFrom().ifPresent(former -> {
            search.outlived(former, now);
            dueMicros = now;
        });
        host.node()
                .predecessor()
                .filter(end -> !isAlone
                        || !end.evidence().isEmpty()
                        || end.replicas().stream().anyMatch(each -> each.starting()))
                .ifPresent(end -> {
                    List<Resident> residents = end.replicas().stream()
                            .filter(each -> !isServer(each.deployment()))
                            .map(each -> resident(
                                    each.deployment(),
                                    each.version(),
                                    each.starting(),
                                    now - 1_000 * each.ageMillis(),
                                    now))
                            .toList();
                    search.lost(new NodeLoss(
                            end.process(),
                            name(host.node().pool(), host.node().id()),
                            false,
                            end.evidence(),
                            residents,
                            now));
                    dueMicros = now;
                });
    }

    /** To be called before its replicas are forgotten. */
    void gone(Host host, long now) {
        List<Resident> announced = leaving.remove(host.id());
        search.lost(new NodeLoss(
                host.id(),
                name(host.node().pool(), host.node().id()),
                announced != null,
                "",
                announced == null ? residents(host, now) : announced,
                now));
        dueMicros = now;
    }

    /** A provider has reported that the process of one of its nodes has crashed. */
    public void crashed(String pool, String node, String evidence, long nowMicros) {
        search.crashed(name(pool, node), evidence, nowMicros);
        dueMicros = nowMicros;
    }

    /** Lets a suspected or blamed deployment start like any other. */
    public void clear(DeploymentId deployment, long nowMicros) {
        search.clear(deployment);
        dueMicros = nowMicros;
    }

    private static String name(String pool, String node) {
        return pool + "/" + node;
    }

    private List<Resident> residents(Host host, long now) {
        return host.replicas().stream()
                .filter(replica -> !replica.isQueued() && !isServer(replica.id().deployment()))
                .map(replica -> resident(
                        replica.id().deployment(),
                        replica.version(),
                        replica.isStarting(),
                        replica.knownSinceMicros(),
                        now))
                .toList();
    }

    /** A server runs on its nodes with or without replicas, so holding those back would only take capacity away. */
    private boolean isServer(DeploymentId id) {
        DeploymentState deployment = deployments.get(id);
        return deployment != null
                && deployment.isDeployed()
                && deployment.template().resources().amounts().containsKey(ResourceAmounts.SERVER);
    }

    private Resident resident(DeploymentId id, String version, boolean isStarting, long sinceMicros, long now) {
        DeploymentState deployment = deployments.get(id);
        return new Resident(
                new DeploymentVersion(id, version),
                deployment == null ? Activity.RUNNING : activity(deployment, version, isStarting, now),
                sinceMicros);
    }

    private static Activity activity(DeploymentState deployment, String version, boolean isStarting, long now) {
        if (isStarting && !deployment.trackRecord().hasRun(version)) {
            return Activity.FIRST_START;
        }
        if (deployment.trialOf(version).isPresent()) {
            return Activity.CANARY;
        }
        if (deployment.trackRecord().isNew(version, now)) {
            return Activity.NEW_VERSION;
        }
        return isStarting ? Activity.START : Activity.RUNNING;
    }

    long dueMicros() {
        return dueMicros;
    }

    /** Updates the restraints if that is due. To be called only once all hosts have reported. */
    void review(long now) {
        if (now < dueMicros) {
            return;
        }
        Map<DeploymentVersion, Restraint> before = restraints;
        restraints = search.review(new ReplicaUptimes(), now);
        before.keySet().stream()
                .filter(each -> !restraints.containsKey(each))
                .forEach(cleared -> restrain(cleared, Restraint.NONE));
        restraints.forEach(this::restrain);
        hasNews |= restraints.isEmpty() || !restraints.equals(before);
        dueMicros = restraints.isEmpty() ? Micros.NEVER : now + REVIEW_MICROS;
    }

    private void restrain(DeploymentVersion suspect, Restraint restraint) {
        DeploymentState deployment = deployments.get(suspect.deployment());
        if (deployment == null || restraint.equals(deployment.trackRecord().restraint(suspect.version()))) {
            return;
        }
        deployment.trackRecord().restrain(suspect.version(), restraint);
        deployment.regroup();
        if (restraint.standing() == Standing.LIKELY || restraint.standing().isUnhealthy()) {
            deployment.trialOf(suspect.version()).ifPresent(trial -> trial.failed(restraint.finding()));
        }
        attention.touch(deployment.id());
        attention.routingChanged(deployment.id());
        attention.touchUnplaced();
    }

    /** Whether the cases or the restraints may have changed since the last call. */
    public boolean takeNews() {
        boolean had = hasNews;
        hasNews = false;
        return had;
    }

    /** Of all suspects, in order of deployment. */
    public Map<DeploymentVersion, Restraint> restraints() {
        return restraints;
    }

    /** See {@link CrashSearch#save}. */
    public byte[] save(long wallOffsetMicros) {
        return search.save(wallOffsetMicros);
    }

    /** To be called before the first host reports. */
    public void restore(byte[] saved, long wallOffsetMicros, long nowMicros) {
        search.restore(saved, wallOffsetMicros);
        dueMicros = nowMicros;
    }

    private final class ReplicaUptimes implements CrashSearch.Uptimes {

        @Override
        public boolean isDeployed(DeploymentVersion code) {
            DeploymentState deployment = deployments.get(code.deployment());
            return deployment != null
                    && deployment.isDeployed()
                    && (deployment.template().version().equals(code.version())
                            || deployment.trialOf(code.version()).isPresent());
        }

        @Override
        public OptionalLong ranMicros(DeploymentVersion code, long sinceMicros, long now) {
            DeploymentState deployment = deployments.get(code.deployment());
            if (deployment == null || !isDeployed(code) || deployment.fullTarget() == 0 || deployment.isFailing()) {
                return OptionalLong.empty();
            }
            long longest = 0;
            for (Replica replica : deployment.withIdle(
                    each -> each.version().equals(code.version()) && each.host().isReachable())) {
                if (replica.life() instanceof ReplicaLife.Running running) {
                    longest = Math.max(longest, now - Math.max(sinceMicros, running.sinceMicros()));
                }
            }
            return OptionalLong.of(longest);
        }
    }
}

package io.swell.controller.status.verdict;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.load.Reporters;
import io.swell.controller.nodes.PoolTerms;
import io.swell.controller.nodes.ServerAdvice;
import io.swell.controller.status.cure.Relief;
import io.swell.controller.status.diagnosis.Cause;
import io.swell.controller.status.diagnosis.Diagnoses;
import io.swell.controller.status.diagnosis.Diagnosis;
import io.swell.controller.status.verdict.ServerSample.Condition;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.load.EarlyRequests;
import io.swell.shared.protocol.ServerStatus;
import java.util.List;
import java.util.Optional;

/** Gives the {@link Verdicts} a sample of each advised server every second, and reads them for the status. One thread only. */
public final class VerdictKeeper {

    private final Autoscaler autoscaler;
    private final ServerAdvice advice;
    private final Diagnoses diagnoses;
    private final Verdicts verdicts = new Verdicts();
    private long dueMicros = Long.MIN_VALUE;

    public VerdictKeeper(Autoscaler autoscaler, ServerAdvice advice, Diagnoses diagnoses) {
        this.autoscaler = autoscaler;
        this.advice = advice;
        this.diagnoses = diagnoses;
    }

    /** What is saved for the next controller. */
    public Verdicts all() {
        return verdicts;
    }

    /** To be called in each cycle, after the plan of the nodes. */
    public void update(List<DeploymentConfig> servers, long nowMicros) {
        if (nowMicros < dueMicros) {
            return;
        }
        dueMicros = nowMicros + ServerAdvice.INTERVAL_MICROS;
        verdicts.retain(servers.stream().map(DeploymentConfig::id).toList());
        for (DeploymentConfig server : servers) {
            if (advice.advises(server) && advice.nodes(server) > 0) {
                verdicts.observe(server.id(), sample(server, nowMicros), advice.terms(server));
                verdicts.add(server.id(), takeEarly(server));
            } else {
                verdicts.pause(server.id(), autoscaler.wallMillis(nowMicros));
                if (!advice.advises(server)) {
                    takeEarly(server); // or they would count if it advises later
                }
            }
        }
    }

    private EarlyRequests takeEarly(DeploymentConfig server) {
        return autoscaler.of(server.id()).slots().takeEarly();
    }

    /** Empty unless the deployment is a server. */
    public Optional<ServerStatus> status(DeploymentConfig config, boolean withTimeline) {
        if (!config.isServer()) {
            return Optional.empty();
        }
        PoolTerms terms = advice.terms(config);
        return Optional.of(new ServerStatus(
                advice.nodes(config),
                advice.advises(config) ? advice.wanted(config) : autoscaler.target(config.id()),
                advice.advises(config),
                verdicts.of(
                        config.id(),
                        terms,
                        new VerdictContext(
                                config.autoscaling().sloWait().isPresent(),
                                config.autoscaling().slo().violations(),
                                advice.advises(config),
                                diagnoses.of(config.id()).advice().stream()
                                        .map(Diagnosis.Advice::remedy)
                                        .toList()),
                        withTimeline)));
    }

    private ServerSample sample(DeploymentConfig server, long nowMicros) {
        DeploymentScaler scaler = autoscaler.of(server.id());
        DeploymentLoad load = autoscaler.load().load(server.id());
        return new ServerSample(
                nowMicros,
                autoscaler.wallMillis(nowMicros),
                advice.nodes(server),
                advice.wanted(server),
                scaler.account().fullness(load.ongoing() - load.queued()).busyReplicas(),
                new ServerSample.Requests(load.queued(), load.arrivals(), load.ends(), load.lateWaits()),
                condition(server, scaler),
                server.autoscaling().sloWait().map(wait -> wait.toNanos() / 1e9).orElse(Double.POSITIVE_INFINITY));
    }

    private Condition condition(DeploymentConfig server, DeploymentScaler scaler) {
        Diagnosis diagnosis = diagnoses.of(server.id());
        if (diagnosis.byNodes() != Relief.LIKELY) {
            return diagnosis.cause() == Cause.UNEVEN ? Condition.UNEVEN : Condition.STALLED;
        }
        Reporters reporters = autoscaler.load().reporters();
        return scaler.isFrozen() || reporters.fresh() < reporters.known() ? Condition.INCOMPLETE : Condition.SOUND;
    }
}

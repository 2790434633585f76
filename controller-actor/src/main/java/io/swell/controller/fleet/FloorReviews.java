package io.swell.controller.fleet;

import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.planning.DeploymentReconciler;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Knows which deployments of routers must be checked for actors that their floor lacks. */
final class FloorReviews {

    /** Nothing announces that a host has room again. */
    private static final long INTERVAL_MICROS = 5_000_000;

    private final DeploymentReconciler reconciler;
    private final Set<DeploymentState> all = new LinkedHashSet<>();
    private final Set<DeploymentState> lacking = new LinkedHashSet<>();
    private final Set<DeploymentState> due = new LinkedHashSet<>();
    private long reviewedMicros;
    private long hostNews;

    FloorReviews(DeploymentReconciler reconciler) {
        this.reconciler = reconciler;
    }

    void planned(DeploymentState deployment) {
        if (deployment.isDeployed() && deployment.idleTerms().startsActors() && deployment.isOfRouters()) {
            all.add(deployment);
            due.add(deployment);
        } else if (all.remove(deployment)) {
            lacking.remove(deployment);
            due.remove(deployment);
        }
    }

    /** @param news grows when hosts change */
    void review(long news, long now) {
        if (news != hostNews || now >= dueMicros()) {
            due.addAll(news == hostNews ? lacking : all);
            hostNews = news;
            reviewedMicros = now;
        }
        List<DeploymentState> taken = new ArrayList<>(due);
        due.clear();
        for (DeploymentState deployment : taken) {
            if (reconciler.fillFloor(deployment, now)) {
                lacking.add(deployment);
            } else {
                lacking.remove(deployment);
            }
        }
    }

    long dueMicros() {
        return lacking.isEmpty() ? Micros.NEVER : reviewedMicros + INTERVAL_MICROS;
    }
}

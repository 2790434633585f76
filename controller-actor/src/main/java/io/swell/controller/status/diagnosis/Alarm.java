package io.swell.controller.status.diagnosis;

import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.shared.protocol.hosts.ServingState;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The rule of health: a deployment is healthy while none of these applies. The gravest comes first. */
public enum Alarm {
    /** Its replicas cannot start, or its policy cannot be used. This one makes it unhealthy, and the others degraded. */
    CANNOT_RUN,
    STALLED_JOBS,
    /** Too many requests fail, time out or are refused. */
    LOSSES,
    /** Errors on purpose are far above their usual share. */
    ERRORS,
    /** A running actor is stuck or suspect. One that drains takes nothing from the others. */
    SICK_ACTORS,
    /** Nothing is answered, or requests pile up for no known reason. */
    STALL,
    /** Too many requests wait too long, or still do. */
    LATE,
    /** Replicas fit on no node, are broken, start slowly, or may harm their nodes. */
    REPLICAS;

    static List<Alarm> of(Symptoms seen) {
        return Arrays.stream(values())
                .filter(trouble -> trouble.appliesTo(seen))
                .toList();
    }

    private boolean appliesTo(Symptoms seen) {
        Vitals vitals = seen.vitals();
        return switch (this) {
            case CANNOT_RUN -> vitals.replicas() == DeploymentHealth.UNHEALTHY || vitals.hasUnusablePolicy();
            case STALLED_JOBS -> vitals.hasStalledJobs();
            case LOSSES -> seen.losses().isPresent();
            case ERRORS -> seen.unusualErrors().isPresent();
            case SICK_ACTORS -> seen.hasLasting(ServingState.STUCK) || seen.hasLasting(ServingState.SUSPECT);
            case STALL -> seen.isHalted() || seen.pilesUp();
            case LATE ->
                seen.missesGoal()
                        || seen.hasOldQueue()
                        || seen.longWaitSeconds().isPresent()
                        || seen.isHeldBack();
            case REPLICAS -> vitals.replicas() == DeploymentHealth.DEGRADED;
        };
    }

    /** Its name in the JSON of the status. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}

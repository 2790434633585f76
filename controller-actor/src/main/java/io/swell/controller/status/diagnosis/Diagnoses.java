package io.swell.controller.status.diagnosis;

import io.swell.controller.nodes.NodeLimits;
import io.swell.shared.id.DeploymentId;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;

/** The one diagnosis of each deployment in a cycle. It is made when it is first read, since most of thousands are not. One thread only. */
public final class Diagnoses implements NodeLimits {

    /** Where the evidence comes from. */
    public interface Source {

        Symptoms of(DeploymentId deployment);

        /** Whether {@link Symptoms#plateau} is present. Far cheaper than all symptoms. */
        default boolean hasPlateau(DeploymentId deployment) {
            return of(deployment).plateau().isPresent();
        }
    }

    private final Source source;
    private Map<DeploymentId, Diagnosis> ofCycle = new HashMap<>();

    public Diagnoses(Source source) {
        this.source = source;
    }

    /** A cycle has brought new evidence. */
    public void renew() {
        if (!ofCycle.isEmpty()) {
            ofCycle = new HashMap<>();
        }
    }

    public Diagnosis of(DeploymentId deployment) {
        return ofCycle.computeIfAbsent(deployment, first -> Diagnosis.of(source.of(deployment)));
    }

    /** The same as {@link Diagnosis#usefulReplicas}, which the node planner needs of every deployment each second. */
    @Override
    public OptionalInt usefulReplicas(DeploymentId deployment) {
        return source.hasPlateau(deployment) ? of(deployment).usefulReplicas() : OptionalInt.empty();
    }

    @Override
    public int mostNodes(DeploymentId deployment) {
        return of(deployment).evidence().findings().connections().mostNodes();
    }
}

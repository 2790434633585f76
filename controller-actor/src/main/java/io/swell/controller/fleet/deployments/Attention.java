package io.swell.controller.fleet.deployments;

import io.swell.controller.fleet.hosts.Micros;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A queue of the deployments whose replicas must be reconciled, because something changed or a timer is due. The others cost nothing. */
public final class Attention {

    private record Due(long atMicros, DeploymentId deployment) {}

    private final Queue<DeploymentId> order = new ArrayDeque<>();
    private final Set<DeploymentId> touched = new HashSet<>();
    private final Set<DeploymentId> unplaced = new LinkedHashSet<>();
    private final Map<DeploymentId, Due> dueOf = new HashMap<>();
    private final TreeSet<Due> due =
            new TreeSet<>(Comparator.comparingLong(Due::atMicros).thenComparing(Due::deployment));
    private Set<DeploymentId> routingChanges = new LinkedHashSet<>();
    private Set<DeploymentId> broadcasts = new LinkedHashSet<>();
    private Set<Question> questions = new LinkedHashSet<>();
    private Map<DeploymentId, List<Duration>> coldStarts = new HashMap<>();

    /** Spares thousands of changes in one cycle a visit to each of the unplaced. */
    private boolean areUnplacedTouched;

    public void touch(DeploymentId deployment) {
        if (touched.add(deployment)) {
            order.add(deployment);
        }
    }

    /** A host has room again: deployments with replicas that fitted on no host must be planned. */
    public void touchUnplaced() {
        if (!areUnplacedTouched) {
            unplaced.forEach(this::touch);
            areUnplacedTouched = true;
        }
    }

    void setUnplaced(DeploymentId deployment, boolean isUnplaced) {
        if (isUnplaced) {
            unplaced.add(deployment);
            areUnplacedTouched = false;
        } else {
            unplaced.remove(deployment);
        }
    }

    public Set<DeploymentId> unplaced() {
        return Set.copyOf(unplaced);
    }

    /** The deployment's routes may have changed: where its replicas are, or that they cannot start. */
    public void routingChanged(DeploymentId deployment) {
        routingChanges.add(deployment);
    }

    public Set<DeploymentId> takeRoutingChanges() {
        Set<DeploymentId> taken = routingChanges;
        routingChanges = new LinkedHashSet<>();
        return taken;
    }

    /** An actor of the deployment has reported its first broadcast. */
    public void hadBroadcast(DeploymentId deployment) {
        broadcasts.add(deployment);
    }

    public Set<DeploymentId> takeBroadcasts() {
        Set<DeploymentId> taken = broadcasts;
        broadcasts = new LinkedHashSet<>();
        return taken;
    }

    /** The host must count the requests of its replicas of the deployment. */
    void ask(ProcessId host, DeploymentId deployment) {
        questions.add(new Question(host, deployment));
    }

    public Set<Question> takeQuestions() {
        Set<Question> taken = questions;
        questions = new LinkedHashSet<>();
        return taken;
    }

    /** Sets when the deployment must be planned though nothing happens, in place of an earlier time. */
    public void schedule(DeploymentId deployment, long atMicros) {
        Due before = dueOf.remove(deployment);
        if (before != null) {
            due.remove(before);
        }
        if (atMicros != Micros.NEVER) {
            Due entry = new Due(atMicros, deployment);
            dueOf.put(deployment, entry);
            due.add(entry);
        }
    }

    public void forget(DeploymentId deployment) {
        schedule(deployment, Micros.NEVER);
        unplaced.remove(deployment);
    }

    public boolean isEmpty() {
        return order.isEmpty();
    }

    /** The next deployment to plan, or null. */
    public @Nullable DeploymentId next(long now) {
        while (!due.isEmpty() && due.first().atMicros() <= now) {
            DeploymentId deployment = due.first().deployment();
            schedule(deployment, Micros.NEVER);
            touch(deployment);
        }
        DeploymentId deployment = order.poll();
        if (deployment != null) {
            touched.remove(deployment);
            areUnplacedTouched = false;
        }
        return deployment;
    }

    public long dueMicros() {
        return due.isEmpty() ? Micros.NEVER : due.first().atMicros();
    }

    void started(DeploymentId deployment, Duration coldStart) {
        coldStarts.computeIfAbsent(deployment, first -> new ArrayList<>()).add(coldStart);
    }

    public Map<DeploymentId, List<Duration>> takeColdStarts() {
        Map<DeploymentId, List<Duration>> taken = coldStarts;
        coldStarts = new HashMap<>();
        return taken;
    }
}

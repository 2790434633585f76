package io.swell.node.checks;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.swell.node.management.ControllerClient;
import io.swell.node.management.DifferingNodes;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.probes.DataCenter;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if this controller node's configuration has other deployments than that of the active controller, since they would change in a
 * fail-over. Until then the status names this node. Checks once for each node that hosts the controller.
 */
public final class DifferingFile {

    private static final Logger LOG = LoggerFactory.getLogger(DifferingFile.class);
    private static final String ROLE = "controller";
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    /** Between two questions: a cluster may have 100 such nodes and thousands of deployments. */
    private static final long PAUSE_MILLIS = 100;

    /** Keys that are named, so that the warning stays readable. */
    private static final int MOST_NAMED = 10;

    private final ActorSystem<?> system;
    private final Collection<DeploymentConfig> declared;
    private final ControllerClient controller;
    private final ActorRef<DirectoryCommand> directory;
    private @Nullable Address compared;
    private boolean differs;

    private DifferingFile(
            ActorSystem<?> system,
            Collection<DeploymentConfig> declared,
            ActorRef<ControllerCommand> controller,
            ActorRef<DirectoryCommand> directory) {
        this.system = system;
        this.declared = declared;
        this.controller = new ControllerClient(system, controller, ANSWER_LIMIT);
        this.directory = directory;
    }

    /** Begins to check, if this node may host the controller. */
    public static void warn(
            ActorSystem<?> system,
            Collection<DeploymentConfig> declared,
            ActorRef<ControllerCommand> controller,
            ActorRef<DirectoryCommand> directory) {
        if (Cluster.get(system).selfMember().hasRole(ROLE)) {
            new DifferingFile(system, declared, controller, directory).checkLater();
        }
    }

    private void checkLater() {
        system.scheduler().scheduleOnce(INTERVAL, this::check, DefaultThreads.context(system));
    }

    private void check() {
        Cluster cluster = Cluster.get(system);
        if (cluster.isTerminated()) {
            return;
        }
        Optional<Address> host = controllerNode();
        boolean isNew = cluster.selfMember().status().equals(MemberStatus.up())
                && host.isPresent()
                && !host.get().equals(compared);
        if (!isNew) {
            checkLater();
            return;
        }
        if (host.get().equals(cluster.selfMember().address())) {
            compared = host.get();
            setDiffers(false);
            checkLater();
            return;
        }
        missingHere()
                .thenCompose(missing -> differences(declared.iterator(), new ArrayList<>(missing)))
                .whenComplete((differences, failure) -> {
                    if (failure == null) { // otherwise the controller did not answer, and is asked again
                        compared = host.get();
                        setDiffers(!differences.isEmpty());
                        report(differences, host.get());
                    }
                    checkLater();
                });
    }

    /** The singleton runs on the oldest node of its role. */
    private Optional<Address> controllerNode() {
        return DataCenter.of(system)
                .members()
                .filter(member -> member.hasRole(ROLE) && member.status().equals(MemberStatus.up()))
                .min(Member.ageOrdering())
                .map(Member::address);
    }

    /** Deployments that would end after a fail-over to this node. */
    private CompletionStage<List<String>> missingHere() {
        Set<DeploymentId> own = declared.stream().map(DeploymentConfig::id).collect(Collectors.toSet());
        return controller
                .status(0)
                .thenApply(status -> status.deployments().stream()
                        .filter(it -> it.applied().isEmpty() && !own.contains(it.deployment()))
                        .map(it -> it.deployment() + " (only there)")
                        .toList());
    }

    /** Asks for one deployment after the other. */
    private CompletionStage<List<String>> differences(Iterator<DeploymentConfig> rest, List<String> found) {
        if (!rest.hasNext()) {
            return CompletableFuture.completedFuture(found);
        }
        DeploymentConfig own = rest.next();
        return controller
                .configuration(own.id())
                .thenCompose(theirs -> theirs.map(it -> changed(own, it))
                        .orElseGet(() -> CompletableFuture.completedFuture(
                                List.of(own.id() + " (only here, or removed by ./swell apply)"))))
                .thenComposeAsync(
                        differences -> {
                            found.addAll(differences);
                            return differences(rest, found);
                        },
                        CompletableFuture.delayedExecutor(
                                PAUSE_MILLIS, TimeUnit.MILLISECONDS, DefaultThreads.context(system)));
    }

    /** Nothing for a deployment that was applied, since that counts before all files. */
    private CompletionStage<List<String>> changed(DeploymentConfig own, DeploymentConfig theirs) {
        List<String> differences = DeploymentText.differences(theirs, own).stream()
                .map(it -> own.id() + "." + it.key() + " (" + it.after() + " here, " + it.before() + " there)")
                .toList();
        return differences.isEmpty()
                ? CompletableFuture.completedFuture(differences)
                : controller
                        .deployment(own.id())
                        .thenApply(status -> status.flatMap(it -> it.applied()).isPresent() ? List.of() : differences);
    }

    private void setDiffers(boolean now) {
        if (differs != now) {
            differs = now;
            DifferingNodes.set(system, directory, now);
        }
    }

    private static void report(List<String> differences, Address host) {
        if (!differences.isEmpty()) {
            String more = differences.size() > MOST_NAMED ? " and " + (differences.size() - MOST_NAMED) + " more" : "";
            LOG.warn(
                    "The nodes' configurations differ under swell.deployments: {}{}. That of {} takes precedence, because the controller"
                            + " runs there; after a fail-over, another one does. Give all nodes the same.",
                    String.join(", ", differences.subList(0, Math.min(MOST_NAMED, differences.size()))),
                    more,
                    host);
        }
    }
}

package io.swell.node.page;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.model.StatusCodes;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.node.management.ControllerClient;
import io.swell.node.management.Refusal;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.BacklogConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ClusterStatus.Performance;
import io.swell.simulator.replay.Advisor;
import io.swell.simulator.replay.Comparison;
import io.swell.simulator.replay.IdleAdvisor;
import io.swell.simulator.replay.RememberedLoad;
import io.swell.simulator.replay.Replayer;
import io.swell.simulator.replay.SettingChanges;
import io.swell.simulator.trace.RequestLimit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the simulations behind the page's What if and Suggest: one comparison and one search at a time, since each needs a CPU. */
final class WhatIf {

    /** In characters; a key with thousands of parts could exceed the stack. */
    private static final int LONGEST_KEY = 100;

    /** How long a request waits for a search before it is answered without a result. */
    private static final long PATIENCE_SECONDS = 5;

    /** How long the result of a search stays for clients that ask again. */
    private static final long KEPT_SECONDS = 5;

    private final SwellSettings settings;
    private final ControllerClient controller;
    private final Configurations configurations;
    private final HistoryClient history;
    private final Executor blocking;
    private final AtomicBoolean isPlaying = new AtomicBoolean();
    private final Map<Optional<DeploymentId>, CompletableFuture<Record>> searches = new ConcurrentHashMap<>();

    WhatIf(ActorSystem<?> system, SwellSettings settings, ControllerClient controller, Configurations configurations) {
        this.settings = settings;
        this.controller = controller;
        this.configurations = configurations;
        this.history = new HistoryClient(system);
        this.blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    }

    /** Plays the present settings and changed ones. */
    CompletionStage<Comparison> compare(DeploymentId deployment, SettingChanges changes) {
        changes.values().forEach(WhatIf::check);
        return replayer(deployment).thenApplyAsync(replayer -> play(replayer, changes), blocking);
    }

    private Comparison play(Replayer replayer, SettingChanges changes) {
        if (!isPlaying.compareAndSet(false, true)) {
            throw new Refusal(StatusCodes.SERVICE_UNAVAILABLE, "another replay is running; try again");
        }
        try {
            return replayer.compare(
                    changes.applyTo(replayer.present()),
                    changes.hocon(replayer.present().id()));
        } finally {
            isPlaying.set(false);
        }
    }

    /** Starts a search for better settings, or joins the one that runs. Empty if it needs longer; it goes on meanwhile. */
    CompletionStage<Optional<Record>> advise(DeploymentId deployment) {
        return search(
                Optional.of(deployment),
                () -> replayer(deployment).thenApplyAsync(replayer -> new Advisor(replayer).advise(), blocking));
    }

    /** The same for the deployments that could do without their last replica. They are fetched and played one at a time. */
    CompletionStage<Optional<Record>> adviseOnIdle() {
        return search(
                Optional.empty(),
                () -> controller.status(0).thenCompose(status -> {
                    IdleAdvisor advisor = new IdleAdvisor();
                    CompletionStage<Void> played = CompletableFuture.completedFuture(null);
                    for (DeploymentStatus each : status.deployments()) {
                        played = played.thenCompose(before -> replayerWithoutNodes(each.deployment()))
                                .thenAcceptAsync(replayer -> advisor.add(withNodes(replayer, status)), blocking);
                    }
                    return played.thenApply(all -> advisor.advice());
                }));
    }

    /** @param subject empty for all deployments */
    private synchronized CompletionStage<Optional<Record>> search(
            Optional<DeploymentId> subject, Supplier<CompletionStage<Record>> start) {
        @Nullable CompletableFuture<Record> search = searches.get(subject);
        if (search == null) {
            if (!searches.values().stream().allMatch(CompletableFuture::isDone)) {
                throw new Refusal(
                        StatusCodes.SERVICE_UNAVAILABLE, "a search for another deployment is running; try again");
            }
            search = start.get().toCompletableFuture();
            searches.put(subject, search);
            CompletionStage<Record> _ = search.whenCompleteAsync(
                    (advice, failure) -> searches.remove(subject),
                    CompletableFuture.delayedExecutor(KEPT_SECONDS, TimeUnit.SECONDS, Runnable::run));
        }
        return search.thenApply(Optional::of).completeOnTimeout(Optional.empty(), PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private CompletionStage<Replayer> replayer(DeploymentId deployment) {
        return replayerWithoutNodes(deployment)
                .thenCompose(replayer -> replayer.nodes().isEmpty()
                        ? CompletableFuture.completedFuture(replayer)
                        : controller
                                .status(0)
                                .thenApply(status -> withNodes(replayer, status))
                                .exceptionally(failure -> replayer));
    }

    private CompletionStage<Replayer> replayerWithoutNodes(DeploymentId deployment) {
        CompletionStage<Optional<DeploymentStatus>> status = controller.deployment(deployment);
        CompletionStage<String> bottleneck = status.thenApply(found -> found.flatMap(DeploymentStatus::performance)
                        .map(Performance::diagnosis)
                        .orElse(""))
                .exceptionally(failure -> "");
        CompletionStage<Long> appliedMillis = status.thenApply(found -> found.flatMap(DeploymentStatus::applied)
                        .map(applied -> applied.at())
                        .orElse(0L))
                .exceptionally(failure -> Long.MAX_VALUE);
        CompletionStage<Boolean> isWorker = status.thenApply(found ->
                        found.filter(its -> its.oldestJobSeconds().isPresent()).isPresent())
                .exceptionally(failure -> false);
        return configuration(deployment)
                .thenCombine(isWorker, (present, hasJobs) -> hasJobs ? ofWorker(present) : present)
                .thenCompose(present -> history.forReplay(deployment).thenCombine(appliedMillis, (past, applied) -> {
                    RememberedLoad remembered = new RememberedLoad(deployment, past);
                    // A comparison and a search may run at once, and the node needs the other half for its work.
                    RequestLimit limit =
                            new RequestLimit(RequestLimit.ofProcess().most() / 4);
                    return new Replayer(remembered.load(limit), present, settings, applied <= remembered.startMillis());
                }))
                .thenCombine(bottleneck, Replayer::withBottleneck);
    }

    /** A simulation knows jobs only by the policy {@code backlog}, which follows {@code slo.wait} as a worker's {@code adaptive} does. */
    private static DeploymentConfig ofWorker(DeploymentConfig config) {
        AutoscalingConfig scaling = config.autoscaling();
        return scaling.policy().equals(AutoscalingConfig.ADAPTIVE)
                        && scaling.backlog().drainWithin().isEmpty()
                ? config.withPolicy(BacklogConfig.POLICY)
                : config;
    }

    private static Replayer withNodes(Replayer replayer, ClusterStatus status) {
        int replicas = status.deployments().stream()
                .filter(each -> each.deployment().equals(replayer.present().id()))
                .mapToInt(each -> each.starting() + each.running() + each.draining())
                .sum();
        return status.nodes().map(nodes -> replayer.withNodes(nodes, replicas)).orElse(replayer);
    }

    private CompletionStage<DeploymentConfig> configuration(DeploymentId deployment) {
        return controller
                .configuration(deployment)
                .exceptionallyCompose(failure -> {
                    @Nullable DeploymentConfig known = configurations.known(deployment);
                    return known == null
                            ? CompletableFuture.failedFuture(failure)
                            : CompletableFuture.completedFuture(Optional.of(known));
                })
                .thenApply(found -> found.orElseThrow(() -> Refusal.notDeployed(deployment)));
    }

    /** Checks a setting: a request must not load a class of its choice, nor change anything but this deployment. */
    private static void check(String key, String value) {
        boolean isPolicy = key.equals("policy") || key.equals("autoscaling.policy");
        if (isPolicy && !AutoscalingPolicy.names().contains(value)) {
            throw Refusal.badRequest("policy", "must be one of " + String.join(", ", AutoscalingPolicy.names()), value);
        }
        if (key.length() > LONGEST_KEY
                || !key.matches("[a-z0-9]+([.-][a-z0-9]+)*")
                || key.startsWith("swell")
                || key.startsWith("handler")) {
            throw Refusal.badRequest("key", "must be a setting of autoscaling, such as upscale-delay", key);
        }
    }
}

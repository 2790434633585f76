package io.swell.node.page;

import akka.actor.typed.ActorSystem;
import io.swell.controller.cycle.cluster.ControllerHosts;
import io.swell.node.management.ControllerClient;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.membership.IndispensableNodes;
import io.swell.node.page.view.DetailView;
import io.swell.node.page.view.DetailView.Settings;
import io.swell.node.page.view.HeaderView;
import io.swell.node.page.view.HeaderView.Controller;
import io.swell.node.page.view.HistoryView;
import io.swell.node.page.view.NodesView;
import io.swell.node.page.view.SparklinesView;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.HistoryAnswer;
import io.swell.shared.protocol.HistoryCommand.GetHistory;
import io.swell.shared.protocol.HostsAnswer.HostStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Collects what the page shows from the controller and from the history beside it. */
final class ClusterQuestions {

    private static final int MINUTE = 60_000;

    private final ActorSystem<?> system;
    private final ControllerClient controller;
    private final HistoryClient history;
    private final Configurations configurations;
    private final RecentHistory seconds;
    private final RecentHistory minutes;
    private final RecentHistory hour;

    ClusterQuestions(ActorSystem<?> system, ControllerClient controller, Configurations configurations) {
        this.system = system;
        this.controller = controller;
        this.history = new HistoryClient(system);
        this.configurations = configurations;
        this.seconds = recent(Duration.ofSeconds(10));
        this.minutes = recent(Duration.ofMinutes(5));
        this.hour = recent(Duration.ofHours(1));
    }

    /** All deployments; fails if the controller does not answer. */
    CompletionStage<Overview> overview() {
        return controller.status(0).thenCombine(recentHistory(), this::overview);
    }

    private Overview overview(ClusterStatus status, Overview.Past past) {
        status.deployments().forEach(ClusterQuestions::requireKnown);
        configurations.learn(status.deployments());
        return Overview.of(status, past, configurations::known, address(), System.currentTimeMillis());
    }

    private CompletionStage<Overview.Past> recentHistory() {
        CompletionStage<HistoryAnswer> lastMinutes = minutes.get();
        CompletionStage<HistoryAnswer> lastHour = hour.get();
        return seconds.get().thenCompose(s -> lastMinutes.thenCombine(lastHour, (m, h) -> new Overview.Past(s, m, h)));
    }

    /** All nodes, also if the controller does not answer. */
    CompletionStage<NodesView> nodes() {
        CompletionStage<List<HostStatus>> hosts = controller.hosts().exceptionally(failure -> List.of());
        CompletionStage<Overview.Past> past = recentHistory();
        return controller
                .status(0)
                .thenCompose(status -> past.thenCombine(
                        hosts,
                        (known, rooms) -> new NodesView(
                                overview(status, known).header(),
                                ClusterNodes.of(system, status, rooms),
                                status.nodes().orElse(null),
                                IndispensableNodes.of(system))))
                .exceptionally(failure -> new NodesView(
                        header(reason(failure), 0),
                        ClusterNodes.of(system, null, List.of()),
                        null,
                        IndispensableNodes.of(system)));
    }

    /** One deployment; while no controller answers, only its history. */
    CompletionStage<DetailView> detail(DeploymentId deployment) {
        CompletionStage<HistoryAnswer> past = history.steps(List.of(deployment), GetHistory.AS_KEPT, 1)
                .exceptionally(failure -> Overview.Past.NOTHING);
        return controller
                .deployment(deployment)
                .thenCompose(found -> found.map(this::present)
                        .orElseGet(() -> CompletableFuture.completedFuture(
                                new Present(Optional.empty(), null, Optional.empty(), null))))
                .exceptionally(Present::away)
                .thenCombine(
                        past,
                        (present, known) -> new DetailView(
                                header(present.away(), known.watchedMillis()),
                                present.found().map(DeploymentView::of).orElse(null),
                                present.state(),
                                present.config().map(Settings::of).orElse(null),
                                HistoryView.of(known.found(), known.knownMillis())));
    }

    private CompletionStage<Present> present(DeploymentStatus status) {
        requireKnown(status);
        return configurations
                .present(status)
                .thenCombine(
                        minutes.get(),
                        (config, past) -> new Present(
                                Optional.of(status), Overview.state(status, past, config.orElse(null)), config, null));
    }

    /** While a controller takes over, the page keeps its data and says why it is old, as it does without a controller. */
    private static void requireKnown(DeploymentStatus status) {
        if (status.health() == Availability.UNKNOWN) {
            throw new IllegalStateException(status.detail());
        }
    }

    private HeaderView header(@Nullable String away, long controllerSince) {
        return new HeaderView(System.currentTimeMillis(), away, new Controller(address(), controllerSince), null);
    }

    private static String reason(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return String.valueOf(cause.getMessage());
    }

    /** The small charts of some deployments; none while the history does not answer. */
    CompletionStage<SparklinesView> past(List<DeploymentId> deployments) {
        // The first answer only tells how much history there is.
        return history.steps(deployments.stream().limit(1).toList(), MINUTE, 1)
                .thenCompose(answer -> {
                    long known = answer.knownMillis() - answer.sinceMillis();
                    return history.steps(deployments, SparklinesView.stepMillis(known), SparklinesView.steps(known));
                })
                .exceptionally(failure -> Overview.Past.NOTHING)
                .thenApply(answer -> SparklinesView.of(answer.found(), this::slots));
    }

    private int slots(DeploymentId deployment) {
        @Nullable DeploymentConfig config = configurations.known(deployment);
        return config == null ? 0 : config.maxOngoingRequests();
    }

    private RecentHistory recent(Duration length) {
        return new RecentHistory(length, () -> history.recent(length), System::nanoTime);
    }

    /** Address of the node that runs the controller, or of the next one that will. */
    private String address() {
        return ControllerHosts.inOrder(system).stream()
                .findFirst()
                .map(ClusterNodes::address)
                .orElse("");
    }

    /** The controller's answer about a deployment. */
    private record Present(
            Optional<DeploymentStatus> found,
            @Nullable String state,
            Optional<DeploymentConfig> config,
            @Nullable String away) {

        static Present away(Throwable failure) {
            return new Present(Optional.empty(), null, Optional.empty(), reason(failure));
        }
    }
}

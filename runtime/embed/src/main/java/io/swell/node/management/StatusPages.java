package io.swell.node.management;

import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ClusterStatus.ProcessStatus;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.StatusPage;
import io.swell.shared.protocol.StatusPage.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Requests a status page by page and joins the pages. After a fail-over of the controller it starts again. */
final class StatusPages {

    private final Inquiry inquiry;
    private final int decisions;
    private final List<DeploymentStatus> deployments = new ArrayList<>();
    private final List<ProcessStatus> processes = new ArrayList<>();

    private StatusPages(Inquiry inquiry, int decisions) {
        this.inquiry = inquiry;
        this.decisions = decisions;
    }

    /**
     * The whole status; fails with a {@code TimeoutException} if its last page has not come within the time.
     *
     * @param decisions most decisions of each deployment; the newest are returned
     */
    static CompletionStage<ClusterStatus> collect(Inquiry inquiry, int decisions) {
        StatusPages pages = new StatusPages(inquiry, decisions);
        return pages.ask(Cursor.START).thenCompose(pages::take);
    }

    private CompletionStage<StatusPage> ask(Cursor from) {
        return inquiry.ask(replyTo -> new ControllerCommand.GetStatus(replyTo, from, decisions));
    }

    private CompletionStage<ClusterStatus> take(StatusPage page) {
        return take(page.status(), page);
    }

    /** @param first status of the first page; the other pages must be of its term */
    private CompletionStage<ClusterStatus> take(ClusterStatus first, StatusPage page) {
        if (!page.status().term().equals(first.term())) {
            deployments.clear();
            processes.clear();
            return ask(Cursor.START).thenCompose(this::take);
        }
        deployments.addAll(page.status().deployments());
        processes.addAll(page.status().processes());
        return page.last()
                ? CompletableFuture.completedFuture(joined(first))
                : ask(page.next()).thenCompose(following -> take(first, following));
    }

    private ClusterStatus joined(ClusterStatus first) {
        return new ClusterStatus(
                first.term(),
                first.grantedIntervalMillis(),
                first.lagMillis(),
                List.copyOf(deployments),
                List.copyOf(processes),
                first.messages(),
                first.nodes(),
                first.unknownDeployments());
    }
}

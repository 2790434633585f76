package io.swell.cli.operate;

import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentsView;
import io.swell.shared.input.DurationText;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.text.LogText;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;

/** Waits for a roll or a drain, also through a fail-over, and prints its progress. */
public record NodeWait(NodeConnection node, PrintStream out, Duration limit) {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Between two lines of progress, whose times and counts of requests change all the time. */
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);

    enum Stage {
        GOES_ON,
        DONE,
        FAILED
    }

    record Progress(Stage stage, String text) {}

    /** False if the roll stops, leaves a deployment without replicas, or outlasts the limit. */
    public boolean forRoll(String pool) {
        RollWatch watch = new RollWatch();
        return await((nodes, deployments) -> nodes.pools().stream()
                .filter(each -> each.name().equals(pool))
                .findFirst()
                .map(each -> watch.judge(each, deployments))
                .orElse(new Progress(Stage.FAILED, "the controller no longer has the pool " + pool)));
    }

    /**
     * False if the limit passes.
     *
     * @param name id or address
     */
    public boolean forDrain(String name) {
        return await((nodes, deployments) -> nodes.pools().stream()
                .map(PoolStatus::nodes)
                .flatMap(List::stream)
                .filter(each -> each.id().equals(name) || each.address().equals(name))
                .map(NodeStatus::why)
                .findFirst()
                .map(why -> new Progress(Stage.GOES_ON, "node " + name + ": " + why))
                .orElse(new Progress(Stage.DONE, "node " + name + " is gone")));
    }

    private boolean await(BiFunction<NodesStatus, List<DeploymentView>, Progress> judge) {
        long endNanos = System.nanoTime() + limit.toNanos();
        long toldNanos = System.nanoTime() - PROGRESS_NANOS;
        String told = "";
        while (true) {
            Progress progress = look(judge);
            boolean isOver = progress.stage() != Stage.GOES_ON;
            if (isOver || (!progress.text().equals(told) && System.nanoTime() - toldNanos >= PROGRESS_NANOS)) {
                told = progress.text();
                toldNanos = System.nanoTime();
                out.println(LogText.oneLine(told));
            }
            if (isOver) {
                return progress.stage() == Stage.DONE;
            }
            if (System.nanoTime() - endNanos >= 0) {
                out.println("not done after " + DurationText.of(limit) + " (--timeout); the cluster goes on with it");
                return false;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private Progress look(BiFunction<NodesStatus, List<DeploymentView>, Progress> judge) {
        try {
            DeploymentsView cluster = node.deployments();
            return Optional.ofNullable(cluster.nodes())
                    .map(nodes -> judge.apply(nodes, cluster.deployments()))
                    .orElse(new Progress(Stage.GOES_ON, "the controller has just begun"));
        } catch (NotDone e) {
            return new Progress(Stage.GOES_ON, String.valueOf(e.getMessage()));
        }
    }
}

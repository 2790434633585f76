package io.swell.cli.operate;

import io.swell.shared.input.DurationText;
import io.swell.shared.input.LogText;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.RollStatus;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Waits for a roll or a drain, also through a fail-over, and prints its progress. */
public record NodeWait(NodeConnection node, PrintStream out, Duration limit) {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Between two lines of progress, whose times and counts of requests change all the time. */
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);

    private enum Stage {
        GOES_ON,
        DONE,
        FAILED
    }

    private record Progress(Stage stage, String text) {}

    /** False if the roll stops or the limit passes. */
    public boolean forRoll(String pool) {
        return await(nodes -> nodes.pools().stream()
                .filter(each -> each.name().equals(pool))
                .findFirst()
                .map(NodeWait::ofRoll)
                .orElse(new Progress(Stage.FAILED, "the controller no longer has the pool " + pool)));
    }

    private static Progress ofRoll(PoolStatus pool) {
        RollStatus roll = pool.roll().orElse(null);
        if (pool.settings().isEmpty()) {
            return new Progress(
                    Stage.GOES_ON, "a controller of version 0.3 has taken over; the roll waits for a later one");
        }
        return roll == null
                ? new Progress(Stage.DONE, "pool " + pool.name() + " has no node left to replace")
                : new Progress(roll.stopped() ? Stage.FAILED : Stage.GOES_ON, PoolText.roll(pool.name(), roll));
    }

    /**
     * False if the limit passes.
     *
     * @param name id or address
     */
    public boolean forDrain(String name) {
        return await(nodes -> nodes.pools().stream()
                .map(PoolStatus::nodes)
                .flatMap(List::stream)
                .filter(each -> each.id().equals(name) || each.address().equals(name))
                .map(NodeStatus::why)
                .findFirst()
                .map(why -> new Progress(Stage.GOES_ON, "node " + name + ": " + why))
                .orElse(new Progress(Stage.DONE, "node " + name + " is gone")));
    }

    private boolean await(Function<NodesStatus, Progress> judge) {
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

    private Progress look(Function<NodesStatus, Progress> judge) {
        try {
            return Optional.ofNullable(node.deployments().nodes())
                    .map(judge)
                    .orElse(new Progress(Stage.GOES_ON, "the controller has just begun"));
        } catch (NotDone e) {
            return new Progress(Stage.GOES_ON, String.valueOf(e.getMessage()));
        }
    }
}

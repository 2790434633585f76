package io.swell.controller.decision;

import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.ScheduleWindow;
import io.swell.shared.schedule.RecurringWindow;
import java.util.List;

/**
 * Computes a deployment's minimum and maximum of replicas at a given time from its schedule. Windows only narrow what the deployment
 * itself allows:
 *
 * <pre>
 * lower = largest minimum of the deployment and of all open windows
 * upper = smallest maximum of them, but not below lower
 * </pre>
 *
 * Where one window's minimum is above another's maximum, the minimum holds: capacity matters more than cost.
 * Windows never widen the bounds, so that {@code min-replicas} and {@code max-replicas} hold at any time.
 */
final class ReplicaSchedule {

    private final AutoscalingConfig config;
    private final List<ScheduleWindow> windows;
    /** When each window is open. */
    private final List<RecurringWindow> times;

    ReplicaSchedule(AutoscalingConfig config) {
        this.config = config;
        this.windows = config.overlays().schedule();
        this.times = windows.stream().map(ScheduleWindow::times).toList();
    }

    boolean isEmpty() {
        return windows.isEmpty();
    }

    /** @param epochMillis milliseconds since 1970 */
    ReplicaBounds at(long epochMillis) {
        int lower = config.minReplicas();
        int upper = config.maxReplicas();
        String lowerBy = "";
        String upperBy = "";
        long until = RecurringWindow.NEVER;
        for (int i = 0; i < windows.size(); i++) {
            ScheduleWindow window = windows.get(i);
            until = Math.min(until, times.get(i).nextEdge(epochMillis));
            if (!times.get(i).isOpen(epochMillis)) {
                continue;
            }
            if (window.minReplicas().orElse(lower) > lower) {
                lower = window.minReplicas().getAsInt();
                lowerBy = window.name();
            }
            if (window.maxReplicas().orElse(upper) < upper) {
                upper = window.maxReplicas().getAsInt();
                upperBy = window.name();
            }
        }
        return upper >= lower
                ? new ReplicaBounds(lower, lowerBy, upper, upperBy, until)
                : new ReplicaBounds(lower, lowerBy, lower, lowerBy, until);
    }
}

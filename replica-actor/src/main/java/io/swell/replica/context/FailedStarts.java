package io.swell.replica.context;

import io.swell.shared.id.DeploymentId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the starts that failed in a row in this process. Starts are repeated for as long as a deployment cannot start, so that of
 * thousands of deployments the log would fill a disk. Thread-safe.
 */
public final class FailedStarts {

    /** Of deployments. With more, all begin anew. */
    private static final int MOST = 100_000;

    private final Map<DeploymentId, Row> rows = new ConcurrentHashMap<>();

    /** @param version of the replica's specification */
    private record Row(String version, int length) {}

    /** The number of starts that have failed in a row, with this one. A new version begins anew, and a start that succeeds. */
    public int failed(DeploymentId deployment, String version) {
        if (rows.size() >= MOST) {
            rows.clear();
        }
        return rows.merge(
                        deployment,
                        new Row(version, 1),
                        (before, one) -> before.version().equals(version) ? new Row(version, before.length() + 1) : one)
                .length();
    }

    /** A start has succeeded, or the deployment was removed. */
    public void forget(DeploymentId deployment) {
        rows.remove(deployment);
    }

    /** Whether to log it: the first, second, fourth, eighth and so on. */
    static boolean isLogged(int inARow) {
        return Integer.bitCount(inARow) == 1;
    }
}

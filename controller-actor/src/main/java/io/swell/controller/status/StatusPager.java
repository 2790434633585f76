package io.swell.controller.status;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus.DecisionStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ClusterStatus.Explanation;
import io.swell.shared.protocol.ClusterStatus.ProcessStatus;
import io.swell.shared.protocol.ServerStatus;
import io.swell.shared.protocol.StatusPage.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Splits a large status into pages that each fit into one Akka message (256 KiB). */
final class StatusPager {

    /** Far below a frame, since the size of an entry is estimated. */
    static final int MOST_BYTES = 128 * 1_024;

    private static final int BYTES_PER_DEPLOYMENT = 450;
    private static final int BYTES_PER_DECISION = 70;
    private static final int BYTES_PER_EXPLANATION = 100;
    private static final int BYTES_PER_PERFORMANCE = 220;
    private static final int BYTES_PER_PROCESS = 70;
    private static final int BYTES_PER_HOST = 3;
    private static final int BYTES_PER_VERDICT = 1_300;
    private static final int BYTES_PER_VERDICT_STEP = 110;

    private final List<DeploymentStatus> deployments = new ArrayList<>();
    private final List<ProcessStatus> processes = new ArrayList<>();
    private final Cursor from;
    private String lastDeployment;
    private boolean isFull;
    private int bytes;

    StatusPager(Cursor from) {
        this.from = from;
        this.lastDeployment = from.deployment();
    }

    /** @param ids in order of name */
    void addDeployments(List<DeploymentId> ids, Function<DeploymentId, DeploymentStatus> status) {
        for (int i = firstAfter(ids, from.deployment()); i < ids.size() && !isFull; i++) {
            DeploymentStatus next = withinAPage(status.apply(ids.get(i)));
            if (takes(bytes(next), deployments.isEmpty())) {
                deployments.add(next);
                lastDeployment = ids.get(i).name();
            }
        }
    }

    /** After all deployments. */
    void addProcesses(List<ProcessStatus> all) {
        for (int i = from.processes(); i < all.size() && !isFull; i++) {
            ProcessStatus next = all.get(i);
            if (takes(BYTES_PER_PROCESS + utf8(next.address()) + utf8(next.state()), processes.isEmpty())) {
                processes.add(next);
            }
        }
    }

    List<DeploymentStatus> deployments() {
        return deployments;
    }

    List<ProcessStatus> processes() {
        return processes;
    }

    Cursor next() {
        return new Cursor(lastDeployment, from.processes() + processes.size());
    }

    boolean isLast() {
        return !isFull;
    }

    /** The first entry is always included, so that each page makes progress; it is no larger than a page. */
    private boolean takes(int more, boolean isFirst) {
        boolean fits = bytes + more <= MOST_BYTES || (isFirst && deployments.isEmpty());
        isFull |= !fits;
        bytes += fits ? more : 0;
        return fits;
    }

    private static int firstAfter(List<DeploymentId> ids, String name) {
        int low = 0;
        int high = ids.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (ids.get(middle).name().compareTo(name) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Leaves out the oldest decisions if the history alone is larger than a page. */
    static DeploymentStatus withinAPage(DeploymentStatus status) {
        if (status.decisions().isEmpty()) {
            return status;
        }
        int room = MOST_BYTES - bytes(status) + bytesOfDecisions(status);
        List<DecisionStatus> all = status.decisions();
        int from = all.size();
        while (from > 0 && room >= bytes(all.get(from - 1))) {
            from--;
            room -= bytes(all.get(from));
        }
        return from == 0 ? status : status.with(all.subList(from, all.size()));
    }

    private static int bytes(DeploymentStatus status) {
        int sum = BYTES_PER_DEPLOYMENT + utf8(status.deployment().name()) + utf8(status.detail());
        for (String host : status.hosts()) {
            sum += BYTES_PER_HOST + utf8(host);
        }
        return sum
                + utf8(status.policy())
                + utf8(status.reason())
                + bytes(status.explanation())
                + status.chain().map(it -> utf8(it.toString())).orElse(0)
                + status.remedies().map(it -> utf8(it.toString())).orElse(0)
                + status.performance()
                        .map(it -> BYTES_PER_PERFORMANCE + utf8(it.diagnosis()) + utf8(it.cpuAdvice()))
                        .orElse(0)
                + status.server()
                        .flatMap(ServerStatus::verdict)
                        .map(it -> BYTES_PER_VERDICT
                                + BYTES_PER_VERDICT_STEP * it.timeline().size())
                        .orElse(0)
                + bytesOfDecisions(status);
    }

    private static int bytesOfDecisions(DeploymentStatus status) {
        return status.decisions().stream().mapToInt(StatusPager::bytes).sum();
    }

    private static int bytes(DecisionStatus decision) {
        return BYTES_PER_DECISION + utf8(decision.sentence()) + bytes(decision.explanation());
    }

    private static int bytes(Optional<Explanation> explanation) {
        return explanation
                .map(it -> BYTES_PER_EXPLANATION + utf8(it.cause()) + utf8(it.summary()))
                .orElse(0);
    }

    private static int utf8(String text) {
        int sum = text.length();
        for (int i = 0; i < text.length(); i++) {
            sum += text.charAt(i) < 0x80 ? 0 : text.charAt(i) < 0x800 ? 1 : 2;
        }
        return sum;
    }
}

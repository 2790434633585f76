package io.swell.controller.fleet.crashes;

import io.swell.shared.id.ProcessId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A process has ended with replicas in it.
 *
 * @param node its pool and its id there
 * @param wasAnnounced whether it left the cluster in order; the cause may still have been a handler's {@code System.exit}
 * @param evidence that the cause was inside the process, such as {@code exit code 134}; empty for none
 * @param residents one for each replica
 */
public record NodeLoss(
        ProcessId process,
        String node,
        boolean wasAnnounced,
        String evidence,
        List<Resident> residents,
        long atMicros) {

    /** What a replica was doing, from the likeliest cause of a crash to the least likely. */
    public enum Activity {
        FIRST_START,
        CANARY,
        /** It ran a version that is a few minutes old. */
        NEW_VERSION,
        START,
        RUNNING;

        boolean isStart() {
            return this == FIRST_START || this == START;
        }

        boolean isUnproven() {
            return this != START && this != RUNNING;
        }
    }

    /** A replica of the process, with the time at which its start began. */
    public record Resident(DeploymentVersion version, Activity activity, long sinceMicros) {}

    boolean isCrash() {
        return !evidence.isEmpty();
    }

    /** The same loss, of which more is known now. */
    NodeLoss with(String found) {
        return new NodeLoss(process, node, wasAnnounced, isCrash() ? evidence : found, residents, atMicros);
    }

    List<Resident> residents(Set<DeploymentVersion> among) {
        return residents.stream().filter(each -> among.contains(each.version())).toList();
    }

    static Set<DeploymentVersion> versions(List<Resident> residents) {
        return residents.stream().map(Resident::version).collect(Collectors.toCollection(TreeSet::new));
    }
}

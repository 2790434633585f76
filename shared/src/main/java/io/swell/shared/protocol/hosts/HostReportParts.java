package io.swell.shared.protocol.hosts;

import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Splits a host's report into messages that fit a frame of Artery (256 KiB), and joins them again. A report is valid
 * only when complete: a replica that is in no part of an inventory has ended.
 */
public final class HostReportParts {

    /** Far below a frame, since the size of a replica is estimated. */
    static final int MOST_BYTES = 96 * 1_024;

    /** Most bytes of field names, phase, and the constant part of the ref. */
    private static final int BYTES_AROUND_A_REPLICA = 160;

    private static final int BYTES_AROUND_AN_ID = 32;

    private static final int MOST_HOST_NAME = 253;

    private static final int MOST_BYTES_PER_CHARACTER = 3;

    /** The content of one message. */
    private static final class Share {
        private final List<HostedReplica> replicas = new ArrayList<>();
        private final List<ReplicaId> removed = new ArrayList<>();
        private final List<LocalPoolCounts> localPools = new ArrayList<>();
        private int bytes;

        boolean isFullFor(int more) {
            return bytes > 0 && bytes + more > MOST_BYTES;
        }
    }

    /** @param first the part that arrived first */
    private record Gathered(HostReport first, HostReport[] parts) {

        static Gathered of(HostReport first) {
            return new Gathered(first, new HostReport[first.parts()]);
        }

        boolean isOfOneReportWith(HostReport part) {
            return part.sequence() == first.sequence() && part.base() == first.base() && part.parts() == first.parts();
        }
    }

    private final Map<ProcessId, Gathered> gathered = new HashMap<>();

    /** Splits a report; all messages but the last are full. */
    public static List<HostReport> split(HostReport report) {
        List<Share> shares = new ArrayList<>(List.of(new Share()));
        shares.getFirst().bytes =
                report.handlers().map(RegisteredHandlers::bytes).orElse(0);
        for (HostedReplica replica : report.replicas()) {
            shareFor(bytes(replica), shares).replicas.add(replica);
        }
        for (ReplicaId replica : report.removed()) {
            shareFor(BYTES_AROUND_AN_ID + bytes(replica), shares).removed.add(replica);
        }
        for (LocalPoolCounts counts : report.localPools()) {
            shareFor(bytes(counts), shares).localPools.add(counts);
        }
        List<HostReport> parts = new ArrayList<>(shares.size());
        for (Share share : shares) {
            parts.add(report.with(parts.size(), shares.size(), share.replicas, share.removed, share.localPools));
        }
        return parts;
    }

    /**
     * Takes in a part, and returns the report when all its parts have arrived. Only the latest report of a host is
     * collected; if its base changed between two repetitions, it starts again.
     */
    public Optional<HostReport> whole(HostReport part) {
        if (part.parts() == 1) {
            return Optional.of(part);
        }
        Gathered known = gathered.get(part.process());
        if (known != null && part.sequence() < known.first().sequence()) {
            return Optional.empty();
        }
        if (known == null || !known.isOfOneReportWith(part)) {
            known = Gathered.of(part);
            gathered.put(part.process(), known);
        }
        known.parts()[part.part()] = part;
        List<HostedReplica> replicas = new ArrayList<>();
        List<ReplicaId> removed = new ArrayList<>();
        List<LocalPoolCounts> localPools = new ArrayList<>();
        for (HostReport each : known.parts()) {
            if (each == null) {
                return Optional.empty();
            }
            replicas.addAll(each.replicas());
            removed.addAll(each.removed());
            localPools.addAll(each.localPools());
        }
        gathered.remove(part.process());
        return Optional.of(known.parts()[0].with(0, 1, replicas, removed, localPools));
    }

    /** The process has ended: missing parts are not waited for. */
    public void forget(ProcessId process) {
        gathered.remove(process);
    }

    /** The last message if it has room for these bytes, or else a new one. */
    private static Share shareFor(int bytes, List<Share> shares) {
        Share last = shares.getLast();
        if (last.isFullFor(bytes)) {
            last = new Share();
            shares.add(last);
        }
        last.bytes += bytes;
        return last;
    }

    /** Details may have any characters; suffixes occur twice. */
    private static int bytes(HostedReplica replica) {
        return BYTES_AROUND_A_REPLICA
                + bytes(replica.replica())
                + replica.version().length()
                + (replica.findings().isPresent() ? BYTES_AROUND_A_REPLICA : 0)
                + MOST_BYTES_PER_CHARACTER
                        * (replica.detail().length()
                                + replica.cycle().length()
                                + replica.onlyLocal().length()
                                + replica.findings().map(it -> it.characters()).orElse(0))
                + replica.ref().path().toStringWithoutAddress().length()
                + MOST_HOST_NAME;
    }

    private static int bytes(LocalPoolCounts counts) {
        int ofSick = counts.sick().stream()
                .mapToInt(it -> BYTES_AROUND_A_REPLICA
                        + bytes(it.replica())
                        + MOST_BYTES_PER_CHARACTER * it.sickness().why().length())
                .sum();
        return 2 * BYTES_AROUND_A_REPLICA
                + counts.deployment().name().length()
                + MOST_BYTES_PER_CHARACTER * counts.findings().characters()
                + ofSick;
    }

    private static int bytes(ReplicaId replica) {
        return replica.deployment().name().length()
                + MOST_BYTES_PER_CHARACTER * replica.suffix().length();
    }
}

package io.swell.shared.recording;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.ServiceTimes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The load of all deployments of a process within a period. Times are milliseconds since the recording started.
 *
 * @param fromMillis end of the last sample
 * @param toMillis above {@code fromMillis}
 * @param rows one for each deployment with load
 */
public record LoadSample(long fromMillis, long toMillis, List<LoadRow> rows) {

    public LoadSample {
        if (fromMillis < 0 || toMillis <= fromMillis) {
            throw new IllegalArgumentException(
                    "a sample must end after it begins, was: from " + fromMillis + " to " + toMillis);
        }
        rows = List.copyOf(rows);
    }

    /**
     * The same with replicas, service times and CPU use. An idle deployment gets a row if there is news of these.
     *
     * @param replicas running now, by deployment
     * @param before the same at the previous sample
     */
    public LoadSample with(
            Map<DeploymentId, Integer> replicas,
            Map<DeploymentId, Integer> before,
            List<ServiceTimes> served,
            Map<DeploymentId, LoadRow.Hosted> hosted) {
        Map<DeploymentId, List<Integer>> counts = new HashMap<>();
        served.forEach(times -> counts.put(
                times.deployment(), Arrays.stream(times.counts()).boxed().toList()));
        Map<DeploymentId, LoadRow> all = new LinkedHashMap<>();
        rows.forEach(row -> all.put(row.deployment(), row));
        Stream<DeploymentId> scaled =
                replicas.keySet().stream().filter(id -> !Objects.equals(replicas.get(id), before.get(id)));
        Stream.concat(scaled, Stream.concat(counts.keySet().stream(), hosted.keySet().stream()))
                .forEach(id -> all.putIfAbsent(id, new LoadRow(id, 0, 0, 0, 0, 0, 0)));
        all.replaceAll((id, row) -> row.with(
                replicas.getOrDefault(id, LoadRow.UNKNOWN),
                counts.getOrDefault(id, List.of()),
                hosted.getOrDefault(id, LoadRow.Hosted.NONE)));
        return new LoadSample(fromMillis, toMillis, List.copyOf(all.values()));
    }
}

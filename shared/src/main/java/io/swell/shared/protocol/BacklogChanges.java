package io.swell.shared.protocol;

import io.swell.shared.annotation.InternalApi;
import io.swell.shared.protocol.BacklogCommand.ReadBacklog;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What has changed in the backlogs that a process must read, by name of deployment.
 *
 * @param begun for those where only {@link ReadBacklog#begun} has changed
 * @param standBy those that it must not read
 * @param goals {@code slo.wait} in milliseconds, of those among them that have one
 */
@InternalApi
public record BacklogChanges(
        Map<String, ReadBacklog> read,
        Map<String, Long> begun,
        List<String> standBy,
        Optional<Map<String, Long>> goals) {

    /** 0 for none. */
    public long goalMillisOf(String deployment) {
        return goals.orElse(Map.of()).getOrDefault(deployment, 0L);
    }
}

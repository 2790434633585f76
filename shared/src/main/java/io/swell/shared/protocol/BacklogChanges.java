package io.swell.shared.protocol;

import io.swell.shared.protocol.BacklogCommand.ReadBacklog;
import java.util.List;
import java.util.Map;

/**
 * What has changed in the backlogs that a process must read, by name of deployment.
 *
 * @param begun for those where only {@link ReadBacklog#begun} has changed
 * @param standBy those that it must no longer read
 */
public record BacklogChanges(Map<String, ReadBacklog> read, Map<String, Long> begun, List<String> standBy) {}

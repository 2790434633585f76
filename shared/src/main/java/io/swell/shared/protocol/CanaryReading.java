package io.swell.shared.protocol;

import io.swell.shared.annotation.InternalApi;
import io.swell.shared.protocol.ControllerCommand.CanaryCounts;

/**
 * What a process reports of one canary.
 *
 * @param command the {@link DirectoryCommand.TryReplicas#fingerprint} of the command that it follows, which need not be repeated
 */
@InternalApi
public record CanaryReading(CanaryCounts counts, int command) {}

package io.swell;

import java.util.Optional;

/**
 * The health of one node, for probes. It does not depend on the controller or on replicas.
 *
 * @param whyNotAlive why the node must be restarted; empty if it works
 * @param whyNotReady why it should get no calls now, as while it joins or leaves; empty if it is ready
 */
public record NodeCondition(Optional<String> whyNotAlive, Optional<String> whyNotReady) {}

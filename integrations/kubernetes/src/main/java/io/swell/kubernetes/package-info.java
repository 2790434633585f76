/**
 * The node provider {@code kubernetes}, and the discovery of pods. See
 * docs/start/on-kubernetes.md#kubernetes-in-production. Internal.
 */
@NullMarked
package io.swell.kubernetes;

import org.jspecify.annotations.NullMarked;

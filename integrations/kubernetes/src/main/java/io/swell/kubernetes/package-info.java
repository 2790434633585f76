/** Internal. The node provider {@code kubernetes}, and the discovery of pods. See docs/operate/helm.md. */
@NullMarked
package io.swell.kubernetes;

import org.jspecify.annotations.NullMarked;

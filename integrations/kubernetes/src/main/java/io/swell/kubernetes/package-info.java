/** Internal. The node provider {@code kubernetes}. Its settings are in docs/kubernetes.md. */
@NullMarked
package io.swell.kubernetes;

import org.jspecify.annotations.NullMarked;

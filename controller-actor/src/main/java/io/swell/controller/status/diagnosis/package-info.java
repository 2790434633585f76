/** Internal. Says why a deployment is slow, and whether nodes help. Detectors supply the evidence, and all others only read the result. */
@NullMarked
package io.swell.controller.status.diagnosis;

import org.jspecify.annotations.NullMarked;

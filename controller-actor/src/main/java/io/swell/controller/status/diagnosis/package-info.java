/**
 * Says why a deployment is slow, and whether nodes help. Pure. Read {@link io.swell.controller.status.diagnosis.Cause} first.
 * {@code Examination} gathers the detectors' evidence as {@code Symptoms}, from which one {@code Diagnosis} follows in each cycle. Its readers ask no
 * detector. Internal.
 */
@NullMarked
package io.swell.controller.status.diagnosis;

import org.jspecify.annotations.NullMarked;

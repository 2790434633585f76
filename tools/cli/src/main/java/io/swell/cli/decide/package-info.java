/**
 * {@code swell decide}: one JSON object per line in, one decision per line out. Read
 * {@link io.swell.cli.decide.DecisionLines} first. Internal.
 */
@NullMarked
package io.swell.cli.decide;

import org.jspecify.annotations.NullMarked;

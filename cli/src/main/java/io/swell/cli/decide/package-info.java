/**
 * {@code swell decide}: one JSON object per line in, one decision per line out. Read
 * {@link io.swell.node.decide.DecisionLines} first.
 */
@NullMarked
package io.swell.node.decide;

import org.jspecify.annotations.NullMarked;

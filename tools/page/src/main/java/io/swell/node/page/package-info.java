/**
 * The live page of the HTTP endpoint: load, replicas, decisions, and replays with other settings. Read {@code PagePart}
 * first; the scripts are resources of this package. Internal.
 */
@NullMarked
package io.swell.node.page;

import org.jspecify.annotations.NullMarked;

/**
 * Finds mistakes in a node's class path, settings and cluster when it starts, and says how to correct them. Each class is one
 * check. Internal.
 */
@NullMarked
package io.swell.node.checks;

import org.jspecify.annotations.NullMarked;

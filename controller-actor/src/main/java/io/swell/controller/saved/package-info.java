/** State that survives a fail-over or a stop of all nodes: terms, targets, policies and configurations. */
@NullMarked
package io.swell.controller.saved;

import org.jspecify.annotations.NullMarked;

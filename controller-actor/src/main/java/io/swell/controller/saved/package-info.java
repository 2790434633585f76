/**
 * Stores what must survive a fail-over or a stop of all nodes: terms, targets, policies and configurations. Read
 * {@link io.swell.controller.saved.SavedTexts} first. An operator's command is confirmed once it is on disk and at a majority of the controller
 * nodes; each may take 2 s. Internal.
 */
@NullMarked
package io.swell.controller.saved;

import org.jspecify.annotations.NullMarked;

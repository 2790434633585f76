/**
 * Internal. State that survives a fail-over or a stop of all nodes: terms, targets, policies and configurations. Read {@link
 * io.swell.controller.saved.SavedTexts} first.
 */
@NullMarked
package io.swell.controller.saved;

import org.jspecify.annotations.NullMarked;

/** The controller's state on disk, for a restart of all nodes. Read {@code StateFile} first. Internal. */
@NullMarked
package io.swell.controller.saved.file;

import org.jspecify.annotations.NullMarked;

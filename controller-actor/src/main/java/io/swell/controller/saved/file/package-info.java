/** Internal. The controller's state on disk, for a restart of all nodes. Read {@code StateFile} first. */
@NullMarked
package io.swell.controller.saved.file;

import org.jspecify.annotations.NullMarked;

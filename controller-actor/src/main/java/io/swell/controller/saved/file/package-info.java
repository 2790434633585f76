/** Internal. The controller's state on disk, for a restart of all nodes. */
@NullMarked
package io.swell.controller.saved.file;

import org.jspecify.annotations.NullMarked;

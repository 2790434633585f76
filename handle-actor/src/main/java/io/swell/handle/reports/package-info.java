/** Internal. Sends the load of all handles of a process to the controller, and records it in a file. */
@NullMarked
package io.swell.handle.reports;

import org.jspecify.annotations.NullMarked;

/** Internal. The handler that calls the methods of a service, and the format of their values. */
@NullMarked
package io.swell.service.running;

import org.jspecify.annotations.NullMarked;

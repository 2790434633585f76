/** Internal. Sends requests and answers to other processes, no faster than they can be sent. */
@NullMarked
package io.swell.shared.transport;

import org.jspecify.annotations.NullMarked;

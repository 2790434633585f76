/** The binary format of load reports. Internal. */
@NullMarked
package io.swell.shared.protocol.columns;

import org.jspecify.annotations.NullMarked;

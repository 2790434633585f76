/** Internal. The binary format of load reports. */
@NullMarked
package io.swell.shared.protocol.columns;

import org.jspecify.annotations.NullMarked;

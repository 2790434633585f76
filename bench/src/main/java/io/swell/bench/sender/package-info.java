/** The JVM that emulates many processes. Read {@link io.swell.bench.sender.SenderMain} first. Internal. */
@NullMarked
package io.swell.bench.sender;

import org.jspecify.annotations.NullMarked;

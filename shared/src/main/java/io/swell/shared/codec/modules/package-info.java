/** Tells the codecs about the JDK's older classes, Scala, Kotlin, Lombok and Avro. Internal. */
@NullMarked
package io.swell.shared.codec.modules;

import org.jspecify.annotations.NullMarked;

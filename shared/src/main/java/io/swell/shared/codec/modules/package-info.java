/** Internal. Tells the codecs about the JDK's older classes, Scala, Kotlin, Lombok and Avro. */
@NullMarked
package io.swell.shared.codec.modules;

import org.jspecify.annotations.NullMarked;

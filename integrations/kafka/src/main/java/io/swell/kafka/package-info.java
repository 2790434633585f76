/** Jobs for workers from topics of Kafka. */
@NullMarked
package io.swell.kafka;

import org.jspecify.annotations.NullMarked;

/** Measures how many requests an actor can work on at a time, and how long each keeps it busy. Pure: times are arguments. Internal. */
@NullMarked
package io.swell.replica.pace;

import org.jspecify.annotations.NullMarked;

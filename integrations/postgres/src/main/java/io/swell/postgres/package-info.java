/** Jobs for workers from a table of PostgreSQL. */
@NullMarked
package io.swell.postgres;

import org.jspecify.annotations.NullMarked;

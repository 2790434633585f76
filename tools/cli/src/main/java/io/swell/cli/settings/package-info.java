/** Reads the settings of a Spring application without Spring, whose jars would hide those of {@code --class-path}. This package is internal. */
@NullMarked
package io.swell.cli.settings;

import org.jspecify.annotations.NullMarked;

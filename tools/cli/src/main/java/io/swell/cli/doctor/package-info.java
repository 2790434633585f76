/**
 * Finds mistakes in a configuration, a class path and a running cluster. A finding is one line with cause and cure. Internal.
 */
@NullMarked
package io.swell.cli.doctor;

import org.jspecify.annotations.NullMarked;

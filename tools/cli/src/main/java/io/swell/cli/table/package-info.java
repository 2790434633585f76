/** Reads traces from tables and recordings. Read {@link io.swell.cli.table.TraceFiles} first. Internal. */
@NullMarked
package io.swell.cli.table;

import org.jspecify.annotations.NullMarked;

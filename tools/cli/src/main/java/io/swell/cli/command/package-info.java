/**
 * The command line: one class for each command, which reads its options and carries it out. Exit codes: 0 done, 1
 * failed, 2 bad input. Read {@link io.swell.cli.command.RootCommand} first. Internal.
 */
@NullMarked
package io.swell.cli.command;

import org.jspecify.annotations.NullMarked;

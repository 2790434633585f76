/**
 * The command line: small classes that read options and call the functions of {@code CommandParts}. Exit codes: 0 done,
 * 1 failed, 2 bad input. Imports nothing of Akka. Read {@link io.swell.cli.command.RootCommand} first.
 */
@NullMarked
package io.swell.cli.command;

import org.jspecify.annotations.NullMarked;

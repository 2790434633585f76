package io.swell.controller.nodes.machines;

/**
 * How far an unfinished roll of a pool has come.
 *
 * @param nodes that it began with
 * @param left of these, how many still exist
 * @param why it has stopped, or what it waits for; may be empty
 */
public record RollProgress(int nodes, int left, boolean isStopped, String why) {}

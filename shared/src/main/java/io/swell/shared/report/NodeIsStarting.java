package io.swell.shared.report;

/** The controller publishes this in its own JVM each second while it expects a node, whose admission needs that JVM's CPU. */
public record NodeIsStarting() {}

package io.swell.node.management.view;

/** The nodes that Swell wants for a server, as input for another autoscaler. */
public record WantedView(int nodes) {}

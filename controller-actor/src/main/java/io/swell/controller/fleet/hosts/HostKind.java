package io.swell.controller.fleet.hosts;

/** What kind of process a host is. */
public enum HostKind {
    PLAIN,
    MAY_RUN_CONTROLLER
}

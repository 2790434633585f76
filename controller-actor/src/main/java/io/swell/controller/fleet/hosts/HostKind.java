package io.swell.controller.fleet.hosts;

/** What kind of process a host is. */
public enum HostKind {
    PLAIN,
    /** A controller node that no pool removes: one of the oldest, or one outside pools. */
    MAY_RUN_CONTROLLER
}

package io.swell.controller.fleet;

/** What kind of process a host is. */
public enum HostKind {
    PLAIN,
    MAY_RUN_CONTROLLER
}

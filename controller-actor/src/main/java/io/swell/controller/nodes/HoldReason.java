package io.swell.controller.nodes;

/** Why no pool removes a node to save cost now. */
enum HoldReason {
    CLUSTER_ENDS,
    MEMBER_UNREPORTED,
    NODE_UNREACHABLE,
    SERVER_UNDECLARED,
    LOAD_UNWATCHED
}

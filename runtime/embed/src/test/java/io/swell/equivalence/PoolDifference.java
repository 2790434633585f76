package io.swell.equivalence;

/** The rows of the manual's table of differences between a local pool and Akka's. */
enum PoolDifference {
    WAITING("where messages wait"),
    DISPATCHER("the dispatcher"),
    EQUAL_MESSAGE("a message with a `replyTo`");

    /** The row's first cell. */
    final String title;

    PoolDifference(String title) {
        this.title = title;
    }
}

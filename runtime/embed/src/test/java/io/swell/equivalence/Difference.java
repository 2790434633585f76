package io.swell.equivalence;

/** The rows of the manual's table of differences from a pool. */
enum Difference {
    PARENT("the parent"),
    NAMES("names"),
    DISPATCHER("the dispatcher"),
    MAILBOX("a priority or bounded mailbox"),
    OWN_MESSAGES("messages to `self`"),
    COPIES("messages and replies"),
    LARGE_REPLY("a large reply"),
    EQUAL_MESSAGE("a message with a `replyTo`"),
    UNSUPERVISED("a typed actor that throws without a supervisor"),
    STOPPED("an actor that stops, or fails at its start"),
    POISON_PILL("`Broadcast(PoisonPill)`"),
    COMMANDS("`Broadcast(Kill)`, other commands and envelopes");

    /** The row's first cell. */
    final String title;

    Difference(String title) {
        this.title = title;
    }
}

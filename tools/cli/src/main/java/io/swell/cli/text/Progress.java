package io.swell.cli.text;

/** Receives the progress of a task with several steps. */
public interface Progress extends AutoCloseable {

    /** Ignores the progress. */
    Progress NOBODY = new Progress() {};

    /** The task begins, or its next part. */
    default void begin(int steps) {}

    /** The next step begins. */
    default void step(String what) {}

    /** The task has ended or failed. */
    @Override
    default void close() {}
}

package io.swell.shared.trace;

import java.util.Map;

/** A library of the program that keeps a context for each thread. Its methods run the program's code, and may throw anything. */
interface ContextLibrary {

    /** Whether an actor's turn can have the context of its message's sender. */
    boolean followsMessages();

    Object empty() throws Throwable;

    Object current() throws Throwable;

    /** Gives this thread the context until the result is closed. */
    AutoCloseable enter(Object context) throws Throwable;

    /** What the library passes on to other processes. */
    Map<String, String> write(Object context) throws Throwable;

    /** Ignores the fields of other libraries. */
    Object read(Map<String, String> fields) throws Throwable;
}

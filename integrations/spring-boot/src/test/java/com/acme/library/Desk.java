package com.acme.library;

import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.springframework.validation.BindException;

/** Shows what a method sees of its caller and its application. */
public interface Desk {

    record Closing(String reason) {}

    record Lent(String title) {}

    /** Its thread cannot be sent. */
    @SuppressWarnings("serial")
    final class Attached extends RuntimeException {
        private static final long serialVersionUID = 1L;
        public final Thread thread = Thread.currentThread();
    }

    /** The trace id, tenant, language and user. */
    String context();

    CompletableFuture<String> contextLater();

    Stream<String> contextAsStream();

    String forClerks();

    String forMembers();

    String principalClass();

    String webRequest();

    boolean isLoaded();

    /** Asks the database with no transaction of its own. */
    int countBooks();

    /** Calls the catalogue. */
    void donate(String title);

    /** Publishes an event for after the commit. */
    void lend(String title);

    int closings();

    /** Returns when three calls are in it, and says how many were in it at most. */
    int meet() throws Exception;

    void fail(String how);

    /** Throws the exception that {@code CommonExceptions} has at this index. */
    void failAsLibrary(int index);

    void checkForm() throws BindException;
}

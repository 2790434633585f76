package io.swell.shared.load;

import java.util.Arrays;
import java.util.Locale;

/** What can be full in a replica or a node, and what a call can wait for. Messages name a part by its words, so those must not change. */
public enum Part {
    CPU("its CPU"),
    /** The garbage collector stops the JVM. */
    HEAP("its heap"),
    THREADS("the server's threads"),
    CONNECTIONS("its connection pool"),
    /** An executor to which requests hand their work, such as that of Spring's {@code @Async}. */
    EXECUTOR("its task executor"),
    /** The slots of a replica, or the limit of a server. */
    LIMIT("max-ongoing-requests"),
    /** The actor of a replica is busy with earlier requests. Further ones wait in it, or at their handles. */
    ACTOR("its actor"),
    /** Requests are late although nothing else is full: an event loop blocks, or other processes take the CPU. */
    QUEUE("the server's queue or a busy machine"),
    /** Connections are held for longer as the load rises. The controller concludes this cause and the next; no node reports them. */
    DATABASE("the database"),
    /** One node has a queue while others are idle. */
    BALANCER("an uneven load balancer"),
    /** Nested calls wait. The controller concludes this too. */
    CALLEE("a deployment that it calls"),
    /** A router's messages are held up or lost on their way. The controller concludes this too. */
    NETWORK("the network link to a node"),
    /** Actors, such as the children of a routee, block all its threads. The controller concludes this too. */
    DISPATCHER("Akka's default dispatcher"),

    /** A lock, another service, or a part that only a later version knows. */
    UNKNOWN("something that Swell does not measure");

    private final String words;

    Part(String words) {
        this.words = words;
    }

    /** For the status, after "limited by". */
    public String words() {
        return words;
    }

    /** For the status, after "wait for". A pool that only stacks show may also be that of an HTTP client, or a semaphore. */
    public String awaited() {
        return switch (this) {
            case CPU -> "a CPU";
            case HEAP -> "the garbage collector to free the heap";
            case LIMIT -> "a free slot (max-ongoing-requests)";
            case ACTOR -> "their turn at an actor";
            case THREADS -> "a thread of the server";
            case CONNECTIONS -> "a database connection or another pool";
            case DATABASE -> "a connection, probably since the database is full";
            case NETWORK -> "the network link to a node, or a node that does not answer";
            case DISPATCHER -> "a thread of Akka's default dispatcher";
            case BALANCER -> "their node while others are idle";
            default -> words;
        };
    }

    /** Its name in the JSON of the status. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Part ofWords(String words) {
        return Arrays.stream(values())
                .filter(part -> part.words.equals(words))
                .findFirst()
                .orElse(UNKNOWN);
    }
}

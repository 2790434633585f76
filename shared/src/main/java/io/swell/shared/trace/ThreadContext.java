package io.swell.shared.trace;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What OpenTelemetry and Kamon keep for a thread, such as its span and its tenant. Thread-safe.
 *
 * <p>Their agents give each actor's message the context of the thread that sends it. Swell sends a request that has waited while it handles
 * the end of another, so the context of Swell's threads is anyone's. User code therefore always runs within one of these, if only {@link #NONE}.
 *
 * <p>Within a JVM it holds the libraries' own objects. They are written as texts only for another node.
 */
public final class ThreadContext {

    /** The empty context of each library. */
    public static final ThreadContext NONE = new ThreadContext(List.of(), Map.of());

    /** For each library, between nodes: the 8 KiB of W3C Baggage, and as much for other propagators. */
    private static final int MOST_BYTES = 16_384;

    private static final Logger LOG = LoggerFactory.getLogger(ThreadContext.class);
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();
    private static final List<ContextLibrary> LIBRARIES = findLibraries();
    private static final boolean FOLLOWS_MESSAGES = LIBRARIES.stream().anyMatch(ContextLibrary::followsMessages);

    private interface LibraryCall<T> {
        T get() throws Throwable;
    }

    private interface Work<T extends @Nullable Object, E extends Exception> {
        T get() throws E;
    }

    /** In the order of the libraries; an empty context is absent. Has no elements if this is from another node. */
    private final List<Optional<Object>> captured;

    private final Map<String, String> received;
    private volatile @Nullable Map<String, String> written;

    private ThreadContext(List<Optional<Object>> captured, Map<String, String> received) {
        this.captured = captured;
        this.received = received;
    }

    private static List<ContextLibrary> findLibraries() {
        List<ContextLibrary> found = new ArrayList<>();
        String unusable = "This version of %s cannot be used, so a request may run under the context of another";
        guarded(OpenTelemetryContexts::find, Optional.<ContextLibrary>empty(), unusable.formatted("OpenTelemetry"))
                .ifPresent(found::add);
        guarded(KamonContexts::find, Optional.<ContextLibrary>empty(), unusable.formatted("Kamon"))
                .ifPresent(found::add);
        return List.copyOf(found);
    }

    /** Whether the messages that an actor receives can differ in their contexts. */
    public static boolean followsMessages() {
        return FOLLOWS_MESSAGES;
    }

    /** That of this thread. */
    public static ThreadContext current() {
        return currentOr(NONE);
    }

    /** A process without such a library passes on what it has inherited. */
    static ThreadContext currentOr(ThreadContext inherited) {
        if (LIBRARIES.isEmpty()) {
            return inherited;
        }
        List<Optional<Object>> contexts = new ArrayList<>(LIBRARIES.size());
        boolean hasAny = false;
        for (ContextLibrary library : LIBRARIES) {
            Optional<Object> context = guarded(
                    () -> currentOf(library),
                    Optional.empty(),
                    "A caller's context cannot be taken, so its request has none");
            contexts.add(context);
            hasAny |= context.isPresent();
        }
        return hasAny ? new ThreadContext(contexts, Map.of()) : NONE;
    }

    private static Optional<Object> currentOf(ContextLibrary library) throws Throwable {
        Object context = library.current();
        return context.equals(library.empty()) ? Optional.empty() : Optional.of(context);
    }

    /** For a message without the field. */
    @JsonCreator
    static ThreadContext absent() {
        return NONE;
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static ThreadContext fromWire(Map<String, String> fields) {
        return fields.isEmpty() ? NONE : new ThreadContext(List.of(), Map.copyOf(fields));
    }

    /** Leaves out a library's context if it is too large, or cannot be written. */
    @JsonValue
    public Map<String, String> toWire() {
        Map<String, String> fields = captured.isEmpty() ? received : written;
        if (fields == null) {
            Map<String, String> all = new HashMap<>();
            for (int i = 0; i < captured.size(); i++) {
                ContextLibrary library = LIBRARIES.get(i);
                captured.get(i)
                        .ifPresent(context -> all.putAll(guarded(
                                () -> bounded(library.write(context)),
                                Map.of(),
                                "A caller's context cannot be sent to another node, so its request has none there")));
            }
            fields = Map.copyOf(all);
            written = fields;
        }
        return fields;
    }

    private static Map<String, String> bounded(Map<String, String> fields) {
        int bytes = Baggage.bytesOf(fields);
        if (bytes > MOST_BYTES) {
            throw new IllegalArgumentException("it must have at most " + MOST_BYTES + " bytes, and has " + bytes);
        }
        return fields;
    }

    /** Runs work under this context, in place of the thread's. */
    public <T extends @Nullable Object> T call(Callable<T> work) throws Exception {
        return LIBRARIES.isEmpty() ? work.call() : this.<T, Exception>within(0, work::call);
    }

    public <T extends @Nullable Object> T get(Supplier<T> work) {
        return LIBRARIES.isEmpty() ? work.get() : this.<T, RuntimeException>within(0, work::get);
    }

    public void run(Runnable work) {
        get(() -> {
            work.run();
            return this;
        });
    }

    private <T extends @Nullable Object, E extends Exception> T within(int index, Work<T, E> work) throws E {
        if (index == LIBRARIES.size()) {
            return work.get();
        }
        AutoCloseable scope = guarded(() -> enter(index), () -> {}, "A thread's context cannot be set");
        try {
            return within(index + 1, work);
        } finally {
            try {
                scope.close();
            } catch (Exception | LinkageError failure) {
                warnOnce("A thread's context cannot be reset", failure);
            }
        }
    }

    private AutoCloseable enter(int index) throws Throwable {
        ContextLibrary library = LIBRARIES.get(index);
        Object context = library.empty();
        if (!captured.isEmpty()) {
            context = captured.get(index).orElse(context);
        } else if (!received.isEmpty()) {
            context = guarded(
                    () -> library.read(received),
                    context,
                    "A context from another node cannot be read, so its request has none");
        }
        return library.enter(context);
    }

    /** A call must not fail with the program's propagators or listeners. */
    private static <T> T guarded(LibraryCall<T> call, T instead, String problem) {
        try {
            return call.get();
        } catch (Throwable failure) {
            warnOnce(problem, failure);
            return instead;
        }
    }

    private static void warnOnce(String problem, Throwable failure) {
        if (LOGGED.add(problem)) {
            LOG.warn("{}: {}. This is logged only once.", problem, failure.toString());
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this
                || (other instanceof ThreadContext it && captured.equals(it.captured) && received.equals(it.received));
    }

    @Override
    public int hashCode() {
        return Objects.hash(captured, received);
    }

    /** Without values, which may be secrets. */
    @Override
    public String toString() {
        return captured.isEmpty() ? received.keySet().toString() : "[local]";
    }
}

package io.swell.shared.trace;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.lang.invoke.MethodHandle;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** The contexts of Kamon 2. They cross nodes by its default binary propagation, as they do with an actor's remote messages. */
final class KamonContexts implements ContextLibrary {

    private static final LibraryClasses KAMON = new LibraryClasses("kamon.");
    private static final String FIELD = "kamon";

    private final Object empty;
    private final MethodHandle current;
    private final MethodHandle store;
    private final MethodHandle propagation;
    private final MethodHandle write;
    private final MethodHandle read;
    private final MethodHandle writerOf;
    private final MethodHandle readerOf;

    private KamonContexts() throws Throwable {
        Class<?> context = KAMON.type("context.Context");
        empty = KAMON.method("context.Context", "Empty").invoke();
        current = KAMON.method("Kamon", "currentContext");
        store = KAMON.method("Kamon", "storeContext", context);
        propagation = KAMON.method("Kamon", "defaultBinaryPropagation");
        write = KAMON.method("context.Propagation", "write", context, Object.class);
        read = KAMON.method("context.Propagation", "read", Object.class);
        writerOf = factory("context.BinaryPropagation$ByteStreamWriter$", OutputStream.class);
        readerOf = factory("context.BinaryPropagation$ByteStreamReader$", byte[].class);
    }

    static Optional<ContextLibrary> find() throws Throwable {
        return KAMON.has("Kamon") ? Optional.of(new KamonContexts()) : Optional.empty();
    }

    private static MethodHandle factory(String scalaObject, Class<?> from) throws ReflectiveOperationException {
        return KAMON.method(scalaObject, "of", from)
                .bindTo(KAMON.type(scalaObject).getField("MODULE$").get(null));
    }

    /** Its agent can be attached at any time. */
    @Override
    public boolean followsMessages() {
        return true;
    }

    @Override
    public Object empty() {
        return empty;
    }

    @Override
    public Object current() throws Throwable {
        return current.invoke();
    }

    @Override
    public AutoCloseable enter(Object context) throws Throwable {
        Object scope = store.invoke(context);
        return scope instanceof AutoCloseable closeable ? closeable : () -> close(scope);
    }

    /** For versions whose scopes are not {@link AutoCloseable}. */
    private static void close(Object scope) throws ReflectiveOperationException {
        KAMON.type("context.Storage$Scope").getMethod("close").invoke(scope);
    }

    @Override
    public Map<String, String> write(Object context) throws Throwable {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        write.invoke(propagation.invoke(), context, writerOf.invoke(bytes));
        return bytes.size() == 0 ? Map.of() : Map.of(FIELD, Base64.getEncoder().encodeToString(bytes.toByteArray()));
    }

    @Override
    public Object read(Map<String, String> fields) throws Throwable {
        String text = fields.get(FIELD);
        return text == null
                ? empty
                : read.invoke(
                        propagation.invoke(),
                        readerOf.invoke(Base64.getDecoder().decode(text)));
    }
}

package io.swell.shared.codec;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;

/** Writes the entity in place of Hibernate's proxy for a lazy relation, whose own fields are empty. It never loads an entity. */
record HibernateProxies(TypeCodec declared) implements Codec {

    private static final String PROXY = "org.hibernate.proxy.HibernateProxy";
    private static final String COLLECTIONS = "org.hibernate.collection.";

    static boolean isOne(Class<?> type) {
        return proxyInterface(type).isPresent();
    }

    /** Refuses a lazy collection of Hibernate, which would query its database on a thread that does not own the session. */
    static void requireLoaded(Object collection) {
        try {
            if (collection.getClass().getName().startsWith(COLLECTIONS)
                    && !(Boolean)
                            collection.getClass().getMethod("wasInitialized").invoke(collection)) {
                throw new ValueRefusal(
                        "is a proxy of Hibernate for a collection that is not loaded; fetch it within the"
                                + " transaction, mark it @JsonIgnore, or send a record without it");
            }
        } catch (NoSuchMethodException isOnlyAView) {
            // Its owner was loaded when it made the view.
        } catch (ReflectiveOperationException e) {
            throw ValueRefusal.because(e, "written");
        }
    }

    private static Optional<Class<?>> proxyInterface(Class<?> type) {
        return Arrays.stream(type.getInterfaces())
                .filter(it -> it.getName().equals(PROXY))
                .findAny();
    }

    /** Refuses one that is not loaded. */
    static Object entityOf(Object proxy) {
        try {
            Method initializerOf =
                    proxyInterface(proxy.getClass()).orElseThrow().getMethod("getHibernateLazyInitializer");
            Object initializer = initializerOf.invoke(proxy);
            Class<?> lazy = initializerOf.getReturnType();
            if ((Boolean) lazy.getMethod("isUninitialized").invoke(initializer)) {
                throw new ValueRefusal("is a proxy of Hibernate for a "
                        + lazy.getMethod("getEntityName").invoke(initializer)
                        + " that is not loaded; fetch it within the transaction, or send a record with its id");
            }
            return lazy.getMethod("getImplementation").invoke(initializer);
        } catch (ReflectiveOperationException e) {
            throw ValueRefusal.because(e, "written");
        }
    }

    @Override
    public void write(Object proxy, ValueWriter out) {
        declared.write(entityOf(proxy), out);
    }

    @Override
    public void inspect(Object value, ValueWriter out) throws IOException {
        write(value, out);
    }

    @Override
    public Object read(ValueReader in) {
        throw new IllegalStateException("a proxy arrives as its entity");
    }
}

package io.swell.shared.codec;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;

/** Writes the entity in place of Hibernate's proxy for a lazy relation, whose own fields are empty. It never loads an entity. */
record HibernateProxies(TypeCodec declared) implements Codec {

    private static final String PROXY = "org.hibernate.proxy.HibernateProxy";

    static boolean isOne(Class<?> type) {
        return proxyInterface(type).isPresent();
    }

    private static Optional<Class<?>> proxyInterface(Class<?> type) {
        return Arrays.stream(type.getInterfaces())
                .filter(it -> it.getName().equals(PROXY))
                .findAny();
    }

    @Override
    public void write(Object proxy, ValueWriter out) {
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
            declared.write(lazy.getMethod("getImplementation").invoke(initializer), out);
        } catch (ReflectiveOperationException e) {
            throw ValueRefusal.because(e, "written");
        }
    }

    @Override
    public Object read(ValueReader in) {
        throw new IllegalStateException("a proxy arrives as its entity");
    }
}

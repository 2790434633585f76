package io.swell.value;

/**
 * Says how some types are sent between processes. Callers and replicas need the same modules.
 *
 * <p>Pass a module to {@code NodeBuilder.values}, or name its class in {@code
 * META-INF/services/io.swell.value.ValueModule}, where every process with that jar finds it.
 *
 * <pre>{@code
 * ValueModule money = types -> types.convert(Money.class, String.class, Money::toString, Money::parse);
 * }</pre>
 */
@FunctionalInterface
public interface ValueModule {

    /** Called once for each actor system, before its first call. */
    void register(ValueTypes types);
}

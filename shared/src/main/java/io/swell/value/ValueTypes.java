package io.swell.value;

import java.util.function.Function;

/** Where a {@link ValueModule} registers how its types are sent. Implemented by Swell. */
public interface ValueTypes {

    /**
     * Sends the values of a type, or the exceptions, in another form. This takes precedence over fields, annotations and earlier
     * conversions of the type.
     *
     * @param type if it is abstract or an interface, the conversion also applies to its subclasses that have none
     * @param form any type that can be sent, usually a record. If it has as many type parameters as {@code type}, it gets that type's
     *     arguments, so that a {@code Page<Item>} is sent as a {@code PageForm<Item>}
     * @param toForm must not return null; called on any thread
     * @param fromForm called on any thread
     * @throws IllegalArgumentException if the form is the type itself
     */
    <T, F> ValueTypes convert(
            Class<T> type,
            Class<F> form,
            Function<? super T, ? extends F> toForm,
            Function<? super F, ? extends T> fromForm);

    /**
     * Lets this process receive objects of these classes where one of their supertypes is declared. A process never loads a class
     * because a message names it.
     */
    ValueTypes accept(Class<?>... classes);
}

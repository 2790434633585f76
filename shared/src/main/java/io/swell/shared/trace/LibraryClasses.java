package io.swell.shared.trace;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

/**
 * Finds classes and methods of a library that Swell is not compiled with, without initializing it.
 *
 * @param prefix of all its class names
 */
record LibraryClasses(String prefix) {

    boolean has(String type) {
        try {
            type(type);
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName(prefix + name, false, LibraryClasses.class.getClassLoader());
    }

    MethodHandle method(String type, String name, Class<?>... parameters) throws ReflectiveOperationException {
        return MethodHandles.lookup().unreflect(type(type).getMethod(name, parameters));
    }
}

package io.swell.replica.factory;

import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import java.util.List;

/**
 * Finds the handler classes that a registered factory may create, by reading the factory's byte code instead of running it. A process
 * that registers {@code replica -> new Items()} and runs no replica would otherwise never learn the types that {@code Items} declares.
 */
final class HandlersInCode {

    private HandlersInCode() {}

    /** Initializes no class. Empty if the class file cannot be read. */
    static List<Class<?>> of(RequestHandlerFactory factory) {
        return ConstantPool.of(factory.getClass()).used().stream()
                .flatMap(it -> ConstantPool.load(it, factory.getClass().getClassLoader()))
                .filter(RequestHandler.class::isAssignableFrom)
                .toList();
    }
}

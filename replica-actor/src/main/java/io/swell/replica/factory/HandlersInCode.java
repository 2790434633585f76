package io.swell.replica.factory;

import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the handler classes that a registered factory may create, by reading the factory's byte code instead of running it. A process
 * that registers {@code replica -> new Items()} and runs no replica would otherwise never learn the types that {@code Items} declares.
 */
final class HandlersInCode {

    // Tags of the constant pool, JVMS 4.4.
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int METHOD_HANDLE = 15;
    private static final List<Integer> OF_TWO_BYTES = List.of(8, 16, 19, 20);

    private HandlersInCode() {}

    /** Initializes no class. Empty if the class file cannot be read. */
    static List<Class<?>> of(RequestHandlerFactory factory) {
        String name = factory.getClass().getName();
        int lambda = name.indexOf("$$Lambda");
        String file = (lambda < 0 ? name : name.substring(0, lambda)).replace('.', '/') + ".class";
        ClassLoader loader = factory.getClass().getClassLoader();
        try (InputStream code = loader.getResourceAsStream(file)) {
            return code == null
                    ? List.of()
                    : classNames(new DataInputStream(new BufferedInputStream(code))).stream()
                            .flatMap(it -> load(it, loader))
                            .filter(RequestHandler.class::isAssignableFrom)
                            .toList();
        } catch (IOException | IndexOutOfBoundsException e) {
            return List.of();
        }
    }

    private static List<String> classNames(DataInputStream code) throws IOException {
        code.skipNBytes(8); // magic number and version
        String[] texts = new String[code.readUnsignedShort()];
        List<Integer> names = new ArrayList<>();
        for (int i = 1; i < texts.length; i++) {
            int tag = code.readUnsignedByte();
            switch (tag) {
                case UTF8 -> texts[i] = code.readUTF();
                case CLASS -> names.add(code.readUnsignedShort());
                case METHOD_HANDLE -> code.skipNBytes(3);
                case LONG, DOUBLE -> {
                    code.skipNBytes(8);
                    i++; // they take two entries
                }
                default -> code.skipNBytes(OF_TWO_BYTES.contains(tag) ? 2 : 4);
            }
        }
        return names.stream().map(index -> texts[index].replace('/', '.')).toList();
    }

    private static Stream<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Stream.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return Stream.empty();
        }
    }
}

package io.swell.replica.factory;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The classes that a class file names: those that its code uses, and those in the signatures of what it declares or calls. */
record ConstantPool(List<String> used, List<String> inSignatures) {

    // Tags of the constant pool, JVMS 4.4.
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int METHOD_HANDLE = 15;
    private static final List<Integer> OF_TWO_BYTES = List.of(8, 16, 19, 20);

    private static final Pattern IN_SIGNATURE = Pattern.compile("L([\\p{javaJavaIdentifierPart}/]++)[;<]");
    private static final ConstantPool EMPTY = new ConstantPool(List.of(), List.of());

    /** For a lambda, that of the class around it. Empty if the file cannot be read. */
    static ConstantPool of(Class<?> type) {
        String name = type.getName();
        int lambda = name.indexOf("$$Lambda");
        String file = (lambda < 0 ? name : name.substring(0, lambda)).replace('.', '/') + ".class";
        try (InputStream code = type.getClassLoader().getResourceAsStream(file)) {
            return code == null ? EMPTY : read(new DataInputStream(new BufferedInputStream(code)));
        } catch (IOException | IndexOutOfBoundsException e) {
            return EMPTY;
        }
    }

    private static ConstantPool read(DataInputStream code) throws IOException {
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
        return new ConstantPool(
                names.stream().map(index -> texts[index].replace('/', '.')).toList(),
                Stream.of(texts)
                        .filter(Objects::nonNull)
                        .flatMap(text -> IN_SIGNATURE.matcher(text).results())
                        .map(match -> match.group(1).replace('/', '.'))
                        .toList());
    }

    /** Does not initialize it. Empty if it is missing. */
    static Stream<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Stream.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return Stream.empty();
        }
    }
}

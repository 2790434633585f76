package io.swell.replica.factory;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The classes that a class file names: those that its code uses, and those in the signatures of what it declares or calls. */
record ConstantPool(List<String> used, List<String> inSignatures) {

    private static final Pattern IN_SIGNATURE = Pattern.compile("L([\\p{javaJavaIdentifierPart}/]++)[;<]");
    private static final ConstantPool EMPTY = new ConstantPool(List.of(), List.of());

    /** For a lambda, that of the class around it. Empty if the file cannot be read. */
    static ConstantPool of(Class<?> type) {
        String name = type.getName();
        int lambda = name.indexOf("$$Lambda");
        String file = (lambda < 0 ? name : name.substring(0, lambda)).replace('.', '/') + ".class";
        try (InputStream code = type.getClassLoader().getResourceAsStream(file)) {
            return code == null ? EMPTY : read(ClassFile.of().parse(code.readAllBytes()));
        } catch (IOException | IllegalArgumentException _) {
            return EMPTY;
        }
    }

    private static ConstantPool read(ClassModel model) {
        List<String> used = new ArrayList<>();
        List<String> inSignatures = new ArrayList<>();
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof ClassEntry type) {
                used.add(type.asInternalName().replace('/', '.'));
            } else if (entry instanceof Utf8Entry text) {
                IN_SIGNATURE
                        .matcher(text)
                        .results()
                        .forEach(match -> inSignatures.add(match.group(1).replace('/', '.')));
            }
        }
        return new ConstantPool(used, inSignatures);
    }

    /** Does not initialize it. Empty if it is missing. */
    static Stream<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Stream.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError _) {
            return Stream.empty();
        }
    }
}

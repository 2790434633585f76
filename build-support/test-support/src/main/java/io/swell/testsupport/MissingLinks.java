package io.swell.testsupport;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what would throw a {@link LinkageError} if compiled classes ran with another version of a library. Compiling against that version
 * is no substitute: it accepts another return type, which the JVM does not.
 */
public final class MissingLinks {

    /** @param member name and descriptor */
    private record Use(String owner, String member) {}

    /** @param members their modifiers, by name and descriptor */
    private record ClassFile(
            String name,
            int modifiers,
            List<String> parents,
            Map<String, Integer> members,
            Set<String> types,
            List<Use> uses) {}

    private static final Pattern TYPE = Pattern.compile("L([\\w/$]+);");

    private final ClassLoader classPath;
    private final Pattern libraries;
    private final Map<String, Optional<ClassFile>> files = new HashMap<>();

    /** @param libraries matches the beginning of the names, with slashes, that must be on the class path */
    MissingLinks(ClassLoader classPath, String libraries) {
        this.classPath = classPath;
        this.libraries = Pattern.compile(libraries);
    }

    /** Takes the pattern of the libraries, and folders of classes. Both must be on the class path. */
    public static void main(String[] arguments) throws IOException {
        MissingLinks links = new MissingLinks(ClassLoader.getSystemClassLoader(), arguments[0]);
        Set<String> missing = new TreeSet<>();
        for (int i = 1; i < arguments.length; i++) {
            missing.addAll(links.in(Path.of(arguments[i])));
        }
        missing.forEach(System.out::println);
        System.out.println(missing.size() + " links are missing in " + (arguments.length - 1) + " modules");
        System.exit(missing.isEmpty() ? 0 : 1);
    }

    List<String> in(Path folder) throws IOException {
        List<String> missing = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path :
                    paths.filter(it -> it.toString().endsWith(".class")).toList()) {
                ClassFile user = parse(Files.readAllBytes(path));
                user.types().stream()
                        .filter(type -> isOfLibrary(type) && file(type).isEmpty())
                        .forEach(type -> missing.add(user.name() + " needs " + type));
                user.uses().stream()
                        .filter(this::isMissing)
                        .forEach(use -> missing.add(user.name() + " needs " + use.owner() + "." + use.member()));
                unimplemented(user).forEach(method -> missing.add(user.name() + " must implement " + method));
            }
        }
        return missing;
    }

    private boolean isMissing(Use use) {
        List<ClassFile> owners = withParents(use.owner()).toList();
        return owners.stream().anyMatch(it -> isOfLibrary(it.name()))
                && owners.stream()
                        .limit(use.member().startsWith("<init>") ? 1 : owners.size())
                        .noneMatch(it -> has(it, use.member(), isOfLibrary(it.name()) ? Modifier.PRIVATE : 0));
    }

    private Stream<String> unimplemented(ClassFile user) {
        if (Modifier.isAbstract(user.modifiers())) {
            return Stream.empty();
        }
        List<ClassFile> all = withParents(user.name()).toList();
        return all.stream()
                .filter(it -> isOfLibrary(it.name()))
                .flatMap(it -> it.members().keySet().stream())
                .filter(member -> all.stream().noneMatch(it -> has(it, member, Modifier.ABSTRACT)));
    }

    private static boolean has(ClassFile file, String member, int withoutModifiers) {
        Integer modifiers = file.members().get(member);
        return modifiers != null && (modifiers & withoutModifiers) == 0;
    }

    private boolean isOfLibrary(String name) {
        return libraries.matcher(name).lookingAt();
    }

    private Stream<ClassFile> withParents(String name) {
        return file(name).stream()
                .flatMap(
                        it -> Stream.concat(Stream.of(it), it.parents().stream().flatMap(this::withParents)));
    }

    private Optional<ClassFile> file(String name) {
        return files.computeIfAbsent(name, any -> {
            try (InputStream in = classPath.getResourceAsStream(name + ".class")) {
                return in == null ? Optional.empty() : Optional.of(parse(in.readAllBytes()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** By chapter 4 of the JVM's specification. */
    private static ClassFile parse(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        in.skipNBytes(8);
        Constants constants = new Constants(in);
        int modifiers = in.readUnsignedShort();
        String name = constants.name(in.readUnsignedShort());
        List<String> parents = new ArrayList<>();
        int superclass = in.readUnsignedShort();
        if (superclass != 0) {
            parents.add(constants.name(superclass));
        }
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            parents.add(constants.name(in.readUnsignedShort()));
        }
        Map<String, Integer> members = readMembers(in, constants); // fields
        members.putAll(readMembers(in, constants)); // methods
        Set<String> types = constants.types();
        members.keySet().forEach(member -> TYPE.matcher(member).results().forEach(type -> types.add(type.group(1))));
        return new ClassFile(name, modifiers, parents, members, types, constants.uses());
    }

    private static Map<String, Integer> readMembers(DataInputStream in, Constants constants) throws IOException {
        Map<String, Integer> members = new HashMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            int modifiers = in.readUnsignedShort();
            members.put(constants.member(in.readUnsignedShort(), in.readUnsignedShort()), modifiers);
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                in.skipNBytes(2);
                in.skipNBytes(in.readInt());
            }
        }
        return members;
    }

    /** A constant pool. An entry is a text, or points to one or two other entries. */
    private static final class Constants {
        private static final int TEXT = 1;
        private static final int LONG = 5;
        private static final int DOUBLE = 6;
        private static final int CLASS = 7;
        private static final int STRING = 8;
        private static final int FIELD = 9;
        private static final int INTERFACE_METHOD = 11;
        private static final int METHOD_HANDLE = 15;
        private static final int METHOD_TYPE = 16;

        private final int[] tags;
        private final int[] first;
        private final int[] second;
        private final String[] texts;

        Constants(DataInputStream in) throws IOException {
            tags = new int[in.readUnsignedShort()];
            first = new int[tags.length];
            second = new int[tags.length];
            texts = new String[tags.length];
            for (int i = 1; i < tags.length; i += tags[i] == LONG || tags[i] == DOUBLE ? 2 : 1) {
                tags[i] = in.readUnsignedByte();
                switch (tags[i]) {
                    case TEXT -> texts[i] = in.readUTF();
                    case LONG, DOUBLE -> in.skipNBytes(8);
                    case METHOD_HANDLE -> in.skipNBytes(3);
                    case CLASS, STRING, METHOD_TYPE -> first[i] = in.readUnsignedShort();
                    default -> {
                        first[i] = in.readUnsignedShort();
                        second[i] = in.readUnsignedShort();
                    }
                }
            }
        }

        String name(int ofClass) {
            return texts[first[ofClass]];
        }

        String member(int name, int descriptor) {
            return texts[name] + ":" + texts[descriptor];
        }

        Set<String> types() {
            Set<String> types = new TreeSet<>();
            for (int i = 1; i < tags.length; i++) {
                if (tags[i] == CLASS) {
                    types.add(name(i));
                }
            }
            return types;
        }

        List<Use> uses() {
            List<Use> uses = new ArrayList<>();
            for (int i = 1; i < tags.length; i++) {
                if (tags[i] >= FIELD && tags[i] <= INTERFACE_METHOD) {
                    uses.add(new Use(name(first[i]), member(first[second[i]], second[second[i]])));
                }
            }
            return uses;
        }
    }
}

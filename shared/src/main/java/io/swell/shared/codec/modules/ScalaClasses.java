package io.swell.shared.codec.modules;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.Utf8Entry;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds what Scala's compilers have generated. They keep the cases of a sealed trait in formats that only they read. */
final class ScalaClasses {

    private static final Logger LOG = LoggerFactory.getLogger(ScalaClasses.class);

    private static final String CLASS = ".class";

    private ScalaClasses() {}

    /** For a class that Scala 2.13 and 3 both have, by its name after {@code scala.}. */
    static Class<?> ofLibrary(String name) {
        try {
            return Class.forName("scala." + name, false, scala.Option.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("Scala's library lacks " + name, e);
        }
    }

    static Optional<Object> companionOf(Class<?> type) {
        try {
            return Optional.of(Class.forName(type.getName() + "$", true, type.getClassLoader())
                    .getField("MODULE$")
                    .get(null));
        } catch (ReflectiveOperationException hasNone) {
            return Optional.empty();
        }
    }

    /** The direct subclasses in the type's source file and package, which are all if it is sealed. They are not initialized. */
    static List<Class<?>> subclassesInSameFile(Class<?> type) {
        String path = type.getName().replace('.', '/');
        String folder = path.substring(0, path.lastIndexOf('/') + 1);
        URL file = type.getResource("/" + path + CLASS);
        List<Class<?>> found = new ArrayList<>();
        try {
            String source = read(type, path + CLASS).map(ScalaClasses::sourceOf).orElse("");
            if (file == null || !(source.endsWith(".scala") || source.endsWith(".sc"))) {
                return found;
            }
            for (String name : filesBeside(file, folder)) {
                Optional<ClassModel> other = name.endsWith(CLASS) ? read(type, folder + name) : Optional.empty();
                if (other.filter(it -> sourceOf(it).equals(source) && mentions(it, path))
                        .isPresent()) {
                    found.add(Class.forName(
                            (folder + name.substring(0, name.length() - CLASS.length())).replace('/', '.'),
                            false,
                            type.getClassLoader()));
                }
            }
        } catch (IOException
                | URISyntaxException
                | ClassNotFoundException
                | IllegalArgumentException
                | LinkageError e) {
            LOG.warn(
                    "Cannot search for the subclasses of a type; accept them in a ValueModule. type={}",
                    type.getName(),
                    e);
        }
        return found.stream()
                .filter(it -> it != type && type.isAssignableFrom(it))
                .toList();
    }

    private static Optional<ClassModel> read(Class<?> neighbour, String path) throws IOException {
        try (InputStream in = neighbour.getResourceAsStream("/" + path)) {
            return in == null ? Optional.empty() : Optional.of(ClassFile.of().parse(in.readAllBytes()));
        }
    }

    private static String sourceOf(ClassModel model) {
        return model.findAttribute(Attributes.sourceFile())
                .map(it -> it.sourceFile().stringValue())
                .orElse("");
    }

    /** Asked before a class is loaded, so that those of other types stay unloaded. */
    private static boolean mentions(ClassModel model, String path) {
        return StreamSupport.stream(model.constantPool().spliterator(), false)
                .anyMatch(
                        it -> it instanceof Utf8Entry text && text.stringValue().contains(path));
    }

    /** A jar stays open, since the class loader may share it. */
    private static List<String> filesBeside(URL file, String folder) throws IOException, URISyntaxException {
        if (file.getProtocol().equals("file")) {
            try (Stream<Path> files = Files.list(Path.of(file.toURI()).resolveSibling(""))) {
                return files.map(it -> it.getFileName().toString()).toList();
            }
        } else if (file.openConnection() instanceof JarURLConnection jar) {
            return jar.getJarFile().stream()
                    .map(JarEntry::getName)
                    .filter(it -> it.startsWith(folder) && it.indexOf('/', folder.length()) < 0)
                    .map(it -> it.substring(folder.length()))
                    .toList();
        }
        throw new IOException("cannot list the folder of " + file);
    }
}

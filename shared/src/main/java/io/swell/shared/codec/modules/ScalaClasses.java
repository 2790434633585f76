package io.swell.shared.codec.modules;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds what Scala's compilers have generated. They keep the cases of a sealed trait in formats that only they read. */
final class ScalaClasses {

    private static final Logger LOG = LoggerFactory.getLogger(ScalaClasses.class);

    private static final String CLASS = ".class";

    /** A constant of a class file that is the name of its source, after the tag and the length. */
    private static final Pattern SOURCE =
            Pattern.compile("(?s)\\x01\\x00.[^\\x00-\\x1F]+\\.(scala|sc)(?=[\\x00-\\x1F])");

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
            Matcher source = SOURCE.matcher(contentOf(type, path + CLASS));
            if (file == null || !source.find()) {
                return found;
            }
            String mention = new String(path.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            for (String name : filesBeside(file, folder)) {
                String content = name.endsWith(CLASS) ? contentOf(type, folder + name) : "";
                if (content.contains(source.group()) && content.contains(mention)) {
                    found.add(Class.forName(
                            (folder + name.substring(0, name.length() - CLASS.length())).replace('/', '.'),
                            false,
                            type.getClassLoader()));
                }
            }
        } catch (IOException | URISyntaxException | ClassNotFoundException | LinkageError e) {
            LOG.warn(
                    "Cannot search for the subclasses of a type; accept them in a ValueModule. type={}",
                    type.getName(),
                    e);
        }
        return found.stream()
                .filter(it -> it != type && type.isAssignableFrom(it))
                .toList();
    }

    private static String contentOf(Class<?> neighbour, String path) throws IOException {
        try (InputStream in = neighbour.getResourceAsStream("/" + path)) {
            return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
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

package io.swell.cli.command;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The option {@code --class-path}, which loads the user's handlers and policies. They are loaded by the context class loader, which an
 * actor system also uses for its threads.
 */
final class UserClasses {

    /** Tells a command that all classes should be on the class path. */
    private static final class Loader extends URLClassLoader {
        Loader(List<URL> places, ClassLoader parent) {
            super(places.toArray(URL[]::new), parent);
        }
    }

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec command;

    @Option(
            names = "--class-path",
            paramLabel = "JARS",
            description = "Jars and folders with your handlers and policies, separated as in java -cp; "
                    + "DIR/* for all jars of a folder.")
    void classPath(String jars) {
        List<URL> places = new ArrayList<>();
        for (String entry : jars.split(Pattern.quote(File.pathSeparator), -1)) {
            List<Path> found = entry.endsWith("*") ? jarsIn(entry) : List.of(Path.of(entry));
            if (entry.isBlank() || found.isEmpty() || !found.stream().allMatch(Files::isReadable)) {
                throw unusable(entry);
            }
            found.forEach(place -> places.add(url(place)));
        }
        Thread current = Thread.currentThread();
        current.setContextClassLoader(new Loader(places, UserClasses.class.getClassLoader()));
    }

    /** The loader of the flag's entries, if it was given: then a class that cannot be found is missing. */
    static Optional<URLClassLoader> given() {
        return Thread.currentThread().getContextClassLoader() instanceof Loader loader
                ? Optional.of(loader)
                : Optional.empty();
    }

    private List<Path> jarsIn(String pattern) {
        Path folder = Path.of(pattern.substring(0, pattern.length() - 1));
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, "*.jar")) {
            List<Path> found = new ArrayList<>();
            jars.forEach(found::add);
            found.sort(null);
            return found;
        } catch (java.io.IOException _) {
            throw unusable(pattern);
        }
    }

    private ParameterException unusable(String entry) {
        return new ParameterException(
                command.commandLine(), "--class-path must name jars or folders that can be read, was: " + entry);
    }

    private static URL url(Path place) {
        try {
            return place.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(e);
        }
    }
}

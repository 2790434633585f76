package io.swell.node.providers;

import io.swell.node.libraries.LibraryVersions;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The command that starts another JVM with the Java of this one. */
record JavaCommand(List<String> options, List<String> classPath) {

    /** Variables whose options are among those of this JVM already. */
    static final List<String> OPTION_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** Options that open a port or write a file, that only a launcher passes, and configuration, which a node gets resolved. */
    private static final Pattern NOT_INHERITED = Pattern.compile(
            "-agentlib:jdwp.*|-Xrunjdwp.*|-Dcom\\.sun\\.management\\.jmxremote.*|-javaagent:.*(idea_rt|jmx_prometheus).*"
                    + "|-XX:(ArchiveClassesAtExit|StartFlightRecording).*|-Xloggc:.*|-Xlog:[^:]*:file=.*"
                    + "|--module-path=.*|--add-modules=.*|-Djdk\\.module\\..*"
                    + "|-D(akka|swell|config|loader)\\..*");

    /** Spring Boot has this launcher in each fat jar; its package changed in version 3.2. */
    private static final List<String> BOOT_LAUNCHERS = List.of(
            "org.springframework.boot.loader.launch.PropertiesLauncher",
            "org.springframework.boot.loader.PropertiesLauncher");

    /**
     * With the options and classes of this JVM.
     *
     * @param loader of the program's classes
     * @param further options, which override the others
     */
    static JavaCommand likeThisOne(ClassLoader loader, List<String> further) {
        List<String> own =
                new ArrayList<>(inherited(ManagementFactory.getRuntimeMXBean().getInputArguments()));
        if (LibraryVersions.hasInternalUnsafe() && !own.contains(LibraryVersions.OPENS_UNSAFE)) {
            own.add(LibraryVersions.OPENS_UNSAFE); // a manifest opens it only for java -jar
        }
        return new JavaCommand(Stream.concat(own.stream(), further.stream()).toList(), List.copyOf(classPath(loader)));
    }

    /** Up to the main class. The file must have the options. */
    List<String> words(OptionsFile file) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return List.of(java, file.argument(), "-cp", String.join(File.pathSeparator, classPath));
    }

    List<String> words(OptionsFile file, Class<?> main) {
        List<String> command = new ArrayList<>(words(file));
        Optional<String> launcher = bootLauncher(main);
        launcher.ifPresent(name -> command.add("-Dloader.main=" + main.getName()));
        command.add(launcher.orElse(main.getName()));
        return command;
    }

    static List<String> inherited(List<String> options) {
        return options.stream()
                .filter(option -> !NOT_INHERITED.matcher(option).matches())
                .toList();
    }

    /** Includes what {@code swell node --class-path} or a build tool has added in a class loader. */
    static Set<String> classPath(ClassLoader loader) {
        Set<String> entries = new LinkedHashSet<>();
        if (loader.getParent() != null) {
            entries.addAll(classPath(loader.getParent()));
        } else {
            Stream.of("java.class.path", "jdk.module.path")
                    .flatMap(key -> Stream.of(System.getProperty(key, "").split(File.pathSeparator)))
                    .filter(entry -> !entry.isEmpty())
                    .forEach(entries::add);
        }
        if (loader instanceof URLClassLoader urls) {
            Stream.of(urls.getURLs()).flatMap(url -> fileOf(url).stream()).forEach(entries::add);
        }
        return entries;
    }

    private static Optional<String> fileOf(URL url) {
        try {
            return url.getProtocol().equals("file")
                    ? Optional.of(Path.of(url.toURI()).toString())
                    : Optional.empty();
        } catch (URISyntaxException _) {
            return Optional.of(url.getPath()); // made without escaping, so it is the plain path
        }
    }

    /** Empty unless the class is in a jar within a fat jar, where {@code java -cp} does not find it. */
    private static Optional<String> bootLauncher(Class<?> main) {
        return isOnClassPath(main.getName())
                ? Optional.empty()
                : BOOT_LAUNCHERS.stream().filter(JavaCommand::isOnClassPath).findFirst();
    }

    private static boolean isOnClassPath(String className) {
        return ClassLoader.getSystemResource(className.replace('.', '/') + ".class") != null;
    }
}

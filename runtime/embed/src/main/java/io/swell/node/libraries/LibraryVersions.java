package io.swell.node.libraries;

import com.fasterxml.jackson.databind.cfg.PackageVersion;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Refuses versions of libraries that cannot work, before Swell uses them: Akka ends the JVM at the first {@link LinkageError} in an
 * actor. An empty version is unknown or does not matter, and is accepted.
 */
public record LibraryVersions(String toolkit, String toolkitVersion, String http, String jackson, String scala) {

    /** The major version that this build is for, if it is one for Pekko. */
    private static final int PEKKO_LINE = 1;

    /** The option of Java for {@link #hasInternalUnsafe}. */
    public static final String OPENS_UNSAFE = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";

    private static final String MISSING = "none";
    private static final String PAGE = " (docs/reference/builds.md#supported-versions)";
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    /** Read once, since each pool asks and the search opens every jar; and only after the check of the library that reads it. */
    private static final class ScalaLibrary {
        static final String VERSION = text(
                ConfigFactory.parseResources(LibraryVersions.class.getClassLoader(), "library.properties"),
                "maven.version.number");
    }

    /**
     * Checks the class path of this process.
     *
     * @param config with the defaults of all libraries
     * @throws IllegalStateException with all that has to change
     */
    public static void require(Config config) {
        requireConfigLibrary();
        new LibraryVersions(
                        Toolkit.OWN,
                        text(config, "akka.version"),
                        httpOf(config),
                        PackageVersion.VERSION.toString(),
                        ScalaLibrary.VERSION)
                .problem()
                .ifPresent(problem -> {
                    throw new IllegalStateException(problem);
                });
        requireInternalUnsafe();
    }

    /**
     * Checks the library that reads the configuration, which the other checks need. It looks for a method of 1.4, since a merged jar
     * has lost the library's version.
     *
     * @throws IllegalStateException if it is too old
     */
    public static void requireConfigLibrary() {
        try {
            ConfigFactory.class.getMethod("defaultReferenceUnresolved");
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(
                    "Swell needs com.typesafe:config 1.4.0 or newer, but has an older one: declare such a version"
                            + PAGE,
                    e);
        }
    }

    /** Whether Java has opened what version 2 of Agrona needs, by an option or by a jar's manifest. */
    public static boolean hasInternalUnsafe() {
        return Object.class.getModule().isOpen("jdk.internal.misc", LibraryVersions.class.getModule());
    }

    /** The network transport of Pekko 2 uses that Agrona. A program that had no cluster before lacks the option. */
    private static void requireInternalUnsafe() {
        Module own = LibraryVersions.class.getModule();
        if (!Object.class.getModule().isExported("jdk.internal.misc", own)
                && LibraryVersions.class.getResource("/org/agrona/UnsafeApi.class") != null) {
            throw new IllegalStateException("Swell needs Java's option " + OPENS_UNSAFE
                    + ", since the cluster's transport uses Agrona 2 (docs/start/project.md#pekko-2)");
        }
    }

    /** Only the management port needs it. A wrong value of that key is reported later, with the other settings. */
    private static String httpOf(Config config) {
        String key = "swell.management.enabled";
        if (!config.hasPath(key) || !config.getAnyRef(key).toString().matches("true|on|yes")) {
            return "";
        }
        return config.hasPath("akka.http.version") ? config.getString("akka.http.version") : MISSING;
    }

    Optional<String> problem() {
        List<String> needs = new ArrayList<>();
        boolean isApache = toolkit.equals("Pekko");
        if (isApache && (isBefore(toolkitVersion, PEKKO_LINE) || isFrom(toolkitVersion, PEKKO_LINE + 1))) {
            needs.add(otherLine());
        } else if (!isApache && isBefore(toolkitVersion, 2, 6, 21)) {
            needs.add(toolkit + " 2.6.21 or newer, but has " + toolkitVersion
                    + ": declare all of its modules in such a version");
        }
        if (http.equals(MISSING)) {
            needs.add(toolkit + " HTTP: declare akka-http-core");
        } else if (!isApache && (isBefore(http, 10, 2) || (isBefore(toolkitVersion, 2, 7) && isFrom(http, 10, 3)))) {
            needs.add(
                    toolkit + " HTTP 10.2" + (isBefore(toolkitVersion, 2, 7) ? " for 2.6" : " or newer") + ", but has "
                            + http + ": declare akka-http-core, and any other of its modules, in version 10.2.10");
        }
        if (isBefore(jackson, 2, 13)) {
            needs.add("Jackson 2.13 or newer, but has " + jackson
                    + ": import jackson-bom, or declare all of its modules, in such a version");
        }
        if (isBefore(scala, 2, 13)) {
            needs.add("Scala 2.13 or 3, but has " + scala + ": take the libraries whose names end in _2.13 or _3");
        }
        return needs.isEmpty()
                ? Optional.empty()
                : Optional.of("Swell needs " + String.join(". It needs ", needs) + PAGE);
    }

    private String otherLine() {
        String cure = isFrom(toolkitVersion, 3)
                ? "declare all of its modules in such a version"
                : "take io.swell:" + artifact(isFrom(toolkitVersion, 2) ? 2 : 1) + " in place of "
                        + artifact(PEKKO_LINE) + ", and the same for Swell's other artifacts";
        return toolkit + " " + PEKKO_LINE + ".x in this build, but has " + toolkitVersion + ": " + cure;
    }

    /** In parts, since the builds rename a whole name. */
    private static String artifact(int line) {
        return String.join("-", "swell", "pekko") + (line == 1 ? "" : line);
    }

    private static boolean isBefore(String version, int... limit) {
        return !version.isEmpty() && !isFrom(version, limit);
    }

    private static boolean isFrom(String version, int... limit) {
        int[] numbers = NUMBER.matcher(version)
                .results()
                .mapToInt(it -> Integer.parseInt(it.group()))
                .toArray();
        return Arrays.compare(numbers, limit) >= 0;
    }

    private static String text(Config config, String key) {
        return config.hasPath(key) ? config.getString(key) : "";
    }
}

package io.swell.cli.doctor;

import akka.actor.ActorSystem;
import io.swell.Swell;
import io.swell.node.checks.MergedJar;
import io.swell.node.checks.ScalaBuilds;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The jars and folders of {@code --class-path}. If they include Akka, they are those of a service that embeds Swell. */
public record ServiceClassPath(URLClassLoader entries) {

    private static final long TRIAL_MINUTES = 3;

    public boolean isOfService() {
        return has(ActorSystem.class);
    }

    /** Whether the service starts its node without an actor system, and so has the defaults of {@code swell node}. */
    public boolean leavesSystemToSwell() {
        return Stream.of(entries.getURLs()).map(entry -> Path.of(path(entry))).anyMatch(NodeStarts::withoutSystem);
    }

    /** The findings about the service's libraries; none for jars with only handlers, which run with this installation's. */
    public List<String> findings() throws IOException, InterruptedException {
        if (entries.findResource("BOOT-INF/lib/") != null) {
            return List.of("a jar of Spring Boot cannot be examined: unpack it and give"
                    + " --class-path 'BOOT-INF/classes:BOOT-INF/lib/*'");
        }
        if (!isOfService()) {
            return List.of();
        }
        try (URLClassLoader alone = new URLClassLoader(entries.getURLs(), null)) {
            Optional<String> problem = ScalaBuilds.problemOf(alone)
                    .or(() -> has(Swell.class) ? MergedJar.problemOf(alone) : Optional.empty());
            if (problem.isPresent()) {
                return List.of(problem.get());
            }
        }
        return has(Swell.class) ? trial() : List.of("the class path has Akka but not Swell: depend on io.swell:swell");
    }

    private boolean has(Class<?> type) {
        return entries.findResource(type.getName().replace('.', '/') + ".class") != null;
    }

    /** In a JVM of its own, since Akka ends its JVM after a {@link LinkageError}, and the service's logger writes to its output. */
    private List<String> trial() throws IOException, InterruptedException {
        URL trialCode = LibraryTrial.class.getProtectionDomain().getCodeSource().getLocation();
        String classPath = Stream.concat(Stream.of(entries.getURLs()), Stream.of(trialCode))
                .map(ServiceClassPath::path)
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Path output = Files.createTempFile("swell-doctor-", ".log");
        Process trial = new ProcessBuilder(
                        java, "-XX:TieredStopAtLevel=1", "-cp", classPath, LibraryTrial.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean hasFinished = trial.waitFor(TRIAL_MINUTES, TimeUnit.MINUTES) && trial.exitValue() == 0;
            List<String> lines = new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            if (!hasFinished) {
                return List.of(LibraryTrial.doesNotStart(lines.stream()
                        .filter(line -> line.matches(".*\\w(Error|Exception)\\b.*"))
                        .findFirst()
                        .orElse("the trial did not finish")));
            }
            return lines.stream()
                    .filter(line -> line.startsWith(LibraryTrial.FINDING))
                    .map(line -> line.substring(LibraryTrial.FINDING.length()))
                    .toList();
        } finally {
            trial.destroyForcibly();
            Files.delete(output);
        }
    }

    private static String path(URL entry) {
        try {
            return Path.of(entry.toURI()).toString();
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(e);
        }
    }
}

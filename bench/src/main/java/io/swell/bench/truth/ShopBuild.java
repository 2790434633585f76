package io.swell.bench.truth;

import io.swell.bench.jvm.BenchFailure;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The classes and libraries of {@code bench/truth}, which is a Maven project of its own, like a user's. */
record ShopBuild(List<Path> classPath) {

    static ShopBuild of(Path project) throws IOException, InterruptedException {
        Path listed = project.resolve("target/libraries");
        try (Stream<Path> sources = Files.walk(project.resolve("src"))) {
            if (Stream.concat(sources, Stream.of(project.resolve("pom.xml")))
                    .anyMatch(source ->
                            source.toFile().lastModified() > listed.toFile().lastModified())) {
                Files.deleteIfExists(listed);
                Process maven = new ProcessBuilder(
                                "mvn",
                                "-B",
                                "-q",
                                "compile",
                                "dependency:build-classpath",
                                "-Dmdep.outputFile=" + listed)
                        .directory(project.toFile())
                        .inheritIO()
                        .start();
                BenchFailure.unless(maven.waitFor() == 0, "cannot build " + project + "; is Swell installed?");
            }
        }
        List<Path> path = new ArrayList<>(List.of(project.resolve("target/classes")));
        Stream.of(Files.readString(listed).split(File.pathSeparator, -1))
                .map(Path::of)
                .forEach(path::add);
        return new ShopBuild(path);
    }

    /** The command for one of its classes. The light compiler leaves the CPU to the load. */
    List<String> java(WayIn way, String mainClass, String... options) {
        Path home = Path.of(System.getProperty("java.home"));
        boolean isShop = mainClass.equals("ShopApplication");
        List<String> command = new ArrayList<>(
                List.of(home.resolve("bin/java").toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of(options));
        command.add("-cp");
        command.add(classPath.stream()
                .filter(jar -> !isShop || way.uses(jar.getFileName().toString()))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator)));
        command.add("com.example.truth." + mainClass);
        return command;
    }
}

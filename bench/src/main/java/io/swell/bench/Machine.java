package io.swell.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Hardware and JVM on which the figures were measured. */
record Machine(String hardware, String jvm) {

    static Machine here() {
        Runtime runtime = Runtime.getRuntime();
        String hardware = processor() + ", " + runtime.availableProcessors() + " processors, "
                + System.getProperty("os.name") + " " + System.getProperty("os.version");
        return new Machine(
                hardware, System.getProperty("java.vm.name") + " " + System.getProperty("java.runtime.version"));
    }

    private static String processor() {
        try (var lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return lines.filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse(System.getProperty("os.arch"));
        } catch (IOException _) {
            return System.getProperty("os.arch");
        }
    }
}

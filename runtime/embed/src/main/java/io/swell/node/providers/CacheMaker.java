package io.swell.node.providers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Makes an AOT cache by a {@link Rehearsal} in another JVM, and checks that Java accepts it.
 *
 * @param shaping the options on which the cache may depend
 */
record CacheMaker(List<String> shaping, JarsFirst path) {

    /** Makes a JVM use the cache whose path follows. */
    static final String OPTION = "-XX:AOTCache=";

    /** Options that choose another cache, may change classes, or cannot be seen into. A refused cache is slower than none. */
    private static final Pattern OBSTACLE = Pattern.compile(
            "@|-javaagent|-agentlib|-agentpath|-Xrun|-Xbootclasspath|-Xshare|-XX:(AOT|Flags=|VMOptionsFile|\\+AutoCreateShared)"
                    + "|--(patch-module|upgrade-module-path|limit-modules)|-Djava\\.system\\.class\\.loader");

    /** Options on which a cache may depend. The others may name the program's files, commands or passwords. */
    private static final Pattern SHAPING =
            Pattern.compile("-Xmx.*|-XX:[+-]\\w+|-XX:\\w+=[\\d.]+\\w?|--(add|enable|illegal|sun)-.*");

    /**
     * With profiles of the optimizing compiler, a node would compile its whole start at once. Stored adapters are machine code, which
     * another processor may not run.
     */
    private static final List<String> TRAINING = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:-AlwaysPreTouch",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-AOTAdapterCaching");

    private static final Duration TIME_LIMIT = Duration.ofMinutes(10);
    private static final Path NICE = Path.of("/usr/bin/nice");

    /** @throws IOException with the reason why JVMs with this command can have no cache */
    static CacheMaker of(JavaCommand command) throws IOException {
        for (String option : command.options()) {
            var obstacle = OBSTACLE.matcher(option);
            if (obstacle.lookingAt()) {
                throw new IOException("Java has the option " + obstacle.group());
            }
        }
        return new CacheMaker(
                command.options().stream().filter(SHAPING.asMatchPredicate()).toList(),
                JarsFirst.of(command.classPath()));
    }

    /** @param log gets the output of the JVMs */
    void make(Path cache, Path log) throws IOException, InterruptedException {
        List<String> training = new ArrayList<>(shaping);
        training.addAll(TRAINING);
        training.add("-XX:AOTCacheOutput=" + cache);
        run(new JavaCommand(training, path.jars()), Rehearsal.class.getName(), log);
        List<String> strict = new ArrayList<>(shaping);
        strict.addAll(List.of("-XX:-AlwaysPreTouch", "-XX:AOTMode=on", OPTION + cache));
        run(new JavaCommand(strict, path.whole()), "-version", log);
    }

    /** At the lowest priority, and without the variables that would configure a node. */
    private static void run(JavaCommand java, String main, Path log) throws IOException, InterruptedException {
        OptionsFile options = OptionsFile.write(java.options());
        List<String> words =
                new ArrayList<>(Files.isExecutable(NICE) ? List.of(NICE.toString(), "-n", "19") : List.of());
        words.addAll(java.words(options));
        words.add(main);
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(log.toFile().getParentFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> !name.matches("LANG|LC_.*|LD_LIBRARY_PATH"));
        try {
            Process process = builder.start();
            try {
                if (!process.waitFor(TIME_LIMIT) || process.exitValue() != 0) {
                    throw new IOException("it could not be made; see " + log);
                }
            } finally {
                List<ProcessHandle> assemblers = process.descendants().toList();
                process.destroyForcibly();
                assemblers.forEach(ProcessHandle::destroyForcibly);
            }
        } finally {
            options.delete();
        }
    }
}

package io.swell.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The launcher script in a small project of its own, with a {@code mvn} and a {@code java} that only record their
 * arguments.
 */
class LauncherTest {

    private static final String ALLOW_UNSAFE = "--sun-misc-unsafe-memory-access=allow";

    private static final Path SCRIPT =
            Path.of("..", "..", "swell").toAbsolutePath().normalize();

    @TempDir
    private Path folder;

    private Path root;
    private Path bin;
    private Path jdk;

    private record Ended(int code, String out, String err) {}

    @BeforeEach
    void createProject() throws IOException {
        if (!Files.isExecutable(Path.of("/bin/bash")) || !Files.exists(SCRIPT)) {
            Assumptions.abort("skipped: no bash, or not run beside the launcher");
        }
        folder = folder.toRealPath(); // on macOS, temporary folders are behind a link
        root = Files.createDirectories(folder.resolve("some project"));
        bin = Files.createDirectories(folder.resolve("bin"));
        jdk = folder.resolve("jdk");
        Files.copy(SCRIPT, root.resolve("swell"));
        write(root.resolve("pom.xml"), "<project/>", "rw-r--r--");
        write(root.resolve("tools/cli/src/main/java/A.java"), "class A {}", "rw-r--r--");
        write(root.resolve("tools/cli/src/test/java/ATest.java"), "class ATest {}", "rw-r--r--");
        program(bin.resolve("mvn"), """
                echo "$PWD $*" >>"%s/mvn.calls"
                mkdir -p tools/cli/target/lib
                touch tools/cli/target/swell-node-1.jar tools/cli/target/lib/akka-actor-1.jar
                [ ! -e "%s/broken" ]
                """.formatted(folder, folder));
        jdk("25.0.3");
    }

    private void jdk(String version) throws IOException {
        program(
                jdk.resolve("bin/java"),
                "printf '%s\\n' \"$@\"\necho \"columns=${SWELL_TERMINAL_COLUMNS:-none} stderr=${SWELL_STDERR_TERMINAL:-no}\"\n");
        write(jdk.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n", "rw-r--r--");
    }

    private static void program(Path path, String text) throws IOException {
        write(path, "#!/bin/bash\n" + text, "rwxr-xr-x");
    }

    private static void write(Path path, String text, String permissions) throws IOException {
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }

    private Process start(Map<String, String> environment, String... arguments) throws IOException {
        List<String> line = new ArrayList<>(List.of(root.resolve("swell").toString()));
        line.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(line).directory(folder.toFile());
        List.of("SWELL_JAVA_OPTS", "JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS").forEach(builder.environment()::remove);
        builder.environment().put("PATH", bin + ":" + System.getenv("PATH"));
        builder.environment().put("JAVA_HOME", jdk.toString());
        builder.environment().putAll(environment);
        return builder.start();
    }

    private static Ended end(Process process) throws IOException, InterruptedException {
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new Ended(process.exitValue(), out, err);
    }

    private Ended swell(String... arguments) throws IOException, InterruptedException {
        return end(start(Map.of(), arguments));
    }

    private long builds() throws IOException {
        Path calls = folder.resolve("mvn.calls");
        return Files.exists(calls) ? Files.readAllLines(calls).size() : 0;
    }

    private void makeNewer(String path) throws IOException {
        Files.setLastModifiedTime(
                root.resolve(path), FileTime.from(Instant.now().plusSeconds(3_600)));
    }

    @Test
    void buildsOnFirstUseAndOnlyThen() throws Exception {
        Ended first = swell("check", "x.conf");
        Ended second = swell("check", "x.conf");

        assertThat(first.err()).contains("swell: building");
        assertThat(first.code()).isZero();
        assertThat(Files.readString(folder.resolve("mvn.calls")))
                .isEqualTo(root + " -B -pl tools/cli -am -DskipTests -Dmaven.source.skip package\n");
        assertThat(second.err()).isEmpty();
        assertThat(builds()).isEqualTo(1);
    }

    @Test
    void buildsAgainWhenASourceOrAPomIsNewerButNotForATest() throws Exception {
        swell("check");
        makeNewer("tools/cli/src/test/java/ATest.java");
        swell("check");
        assertThat(builds()).isEqualTo(1);

        makeNewer("tools/cli/src/main/java/A.java");
        swell("check");
        assertThat(builds()).isEqualTo(2);

        Files.setLastModifiedTime(root.resolve("tools/cli/src/main/java/A.java"), FileTime.from(Instant.EPOCH));
        makeNewer("pom.xml");
        swell("check");
        assertThat(builds()).isEqualTo(3);
    }

    @Test
    void passesItsArgumentsOnFromAnyFolder() throws Exception {
        Ended ended = swell("decide", "--config", "a file.conf");

        String[] said = ended.out().split("\n");
        assertThat(said)
                .startsWith("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", ALLOW_UNSAFE, "-cp")
                .endsWith(
                        "io.swell.cli.command.RootCommand",
                        "decide",
                        "--config",
                        "a file.conf",
                        "columns=none stderr=no");
        assertThat(said[4]).startsWith(root + "/tools/cli/target/app/build.").endsWith("/*");
        assertThat(folder.resolve(said[4].replace("/*", "/akka-actor-1.jar"))).exists();
    }

    @Test
    void classpathPrintsOneLineThatStaysValidAfterTheNextBuild() throws Exception {
        Ended ended = swell("classpath");
        makeNewer("pom.xml");
        swell("check");

        assertThat(ended.out()).isEqualTo(root + "/tools/cli/target/app/current/*\n");
        assertThat(builds()).isEqualTo(2);
        assertThat(root.resolve("tools/cli/target/app/current/akka-actor-1.jar"))
                .exists();
    }

    @Test
    void classpathOfAnArchiveIsItsFolderOfLibraries() throws Exception {
        Files.delete(root.resolve("pom.xml"));

        assertThat(swell("classpath")).isEqualTo(new Ended(0, root + "/lib/*\n", ""));
    }

    @Test
    void aNodeGetsTheFullJvmAndAddedOptionsArePassedOn() throws Exception {
        Ended ended = end(start(Map.of("SWELL_JAVA_OPTS", "-Xmx1g -Da=b"), "node"));

        assertThat(ended.out()).startsWith(ALLOW_UNSAFE + "\n-Xmx1g\n-Da=b\n-cp\n");
    }

    @Test
    void aNodeGetsThePreparedCacheUnlessJavaWouldRefuseItOrAJarHasCome() throws Exception {
        Files.delete(root.resolve("pom.xml"));
        Path options = root.resolve("lib/start/options");
        write(options, "", "rw-r--r--");

        assertThat(swell("node").out()).contains("\n@" + options + "\n").doesNotContain("-cp");
        assertThat(end(start(Map.of("JAVA_TOOL_OPTIONS", "-javaagent:a.jar"), "node"))
                        .out())
                .doesNotContain("@");

        Files.setLastModifiedTime(options, FileTime.fromMillis(0));
        assertThat(swell("node").out()).doesNotContain("@");
    }

    @Test
    void aSimulationGetsTheOptimizingCompiler() throws Exception {
        assertThat(swell("simulate").out()).startsWith("-XX:+UseSerialGC\n" + ALLOW_UNSAFE + "\n-cp\n");
    }

    @Test
    void commandsUseTheGarbageCollectorThatIsAskedFor() throws Exception {
        Ended ended = end(start(Map.of("SWELL_JAVA_OPTS", "-Xmx1g -XX:+UseZGC"), "check"));

        assertThat(ended.out()).startsWith("-XX:TieredStopAtLevel=1\n" + ALLOW_UNSAFE + "\n-Xmx1g\n-XX:+UseZGC\n-cp\n");
    }

    /** A path without flock, whose tools refuse the options that only GNU's have. */
    private Map<String, String> macOs() throws IOException {
        for (String tool :
                List.of("bash", "env", "dirname", "basename", "find", "mkdir", "mktemp", "touch", "rm", "cp", "ln")) {
            program(bin.resolve(tool), "exec \"$(command -pv " + tool + ")\" \"$@\"\n");
        }
        program(bin.resolve("mv"), "[[ $1 == -hf ]] || exit 64\nrm -f \"$3\"\ncommand -p mv \"$2\" \"$3\"\n");
        program(bin.resolve("readlink"), "[[ $1 != -* ]] || exit 64\ncommand -p readlink \"$@\"\n");
        program(bin.resolve("sed"), "[[ $1 == -n && $2 != -* ]] || exit 64\ncommand -p sed \"$@\"\n");
        program(bin.resolve("ps"), "echo /sbin/launchd\n");
        return Map.of("PATH", bin.toString(), "BASH_COMPAT", "3.2");
    }

    @Test
    void buildsAndRemovesUnusedBuildsWithTheToolsOfMacOs() throws Exception {
        Map<String, String> macOs = macOs();
        Path current = root.resolve("tools/cli/target/app/current");
        makeNewer("pom.xml");

        assertThat(end(start(macOs, "check")).code()).isZero();
        Path used = current.toRealPath();
        program(bin.resolve("ps"), "echo 'java -cp " + used + "/*'\n");
        assertThat(end(start(macOs, "node")).code()).isZero();
        Path unused = current.toRealPath();

        assertThat(end(start(macOs)).out()).contains(current.toRealPath() + "/*");
        assertThat(used).exists();
        assertThat(unused).doesNotExist();
    }

    @Test
    void reportsAJavaCommandWithoutAJdk() throws Exception {
        Files.delete(jdk.resolve("release"));
        program(jdk.resolve("bin/java"), "exit 1\n");

        assertThat(swell("check").err()).contains("java -version fails: install a JDK");
    }

    @Test
    void aBuildShowsModulesDownloadsAndErrors() throws Exception {
        program(bin.resolve("mvn"), """
                echo '[INFO] Building Swell page 1.0-SNAPSHOT        [3/9]'
                for i in {1..150}; do echo "[INFO] Downloaded from central: $i.jar"; done
                echo '[INFO] Building jar: page.jar'
                echo '[ERROR] A.java: cannot find symbol'
                exit 1
                """);

        assertThat(swell("check").err().lines().skip(1))
                .containsExactly(
                        "swell: [3/9] Swell page",
                        "swell: 100 files downloaded",
                        "[ERROR] A.java: cannot find symbol",
                        "swell: the build failed; its messages are above");
    }

    @Test
    void fileNamesMayHaveNonAsciiLettersInTheCLocale() throws Exception {
        program(jdk.resolve("bin/java"), "echo \"$LC_ALL\"");

        assertThat(end(start(Map.of("LC_ALL", "C"), "check")).out()).isEqualTo("C.UTF-8\n");
        assertThat(end(start(Map.of("LC_ALL", "de_DE.UTF-8"), "check")).out()).isEqualTo("de_DE.UTF-8\n");
    }

    @Test
    void java26GetsTheOptionThatAllowsSettingFinalFields() throws Exception {
        jdk("26.0.1");

        assertThat(swell("node").out()).contains("\n--enable-final-field-mutation=ALL-UNNAMED\n");
    }

    @Test
    void refusesAnOldJavaAndAMissingJavaHome() throws Exception {
        jdk("21.0.2");
        assertThat(swell("check")).satisfies(ended -> {
            assertThat(ended.code()).isEqualTo(1);
            assertThat(ended.err()).isEqualTo("swell: java must be 25 or newer, was: 21.0.2 (" + jdk + "/bin/java)\n");
        });
        assertThat(end(start(Map.of("JAVA_HOME", "/nowhere"), "check")).err())
                .isEqualTo("swell: JAVA_HOME must be the folder of a JDK, 25 or newer, was: /nowhere\n");
        assertThat(builds()).isZero();
    }

    /** A path with the shell's tools, but neither Maven nor Java. */
    private String barePath() throws IOException {
        Path tools = Files.createDirectories(folder.resolve("tools"));
        for (String tool :
                "bash env dirname basename readlink sed find mkdir mktemp touch rm cp ln mv".split(" ", -1)) {
            program(tools.resolve(tool), "exec '" + Programs.find(tool).orElseThrow() + "' \"$@\"\n");
        }
        return tools.toString();
    }

    @Test
    void buildsWithTheWrapperIfMavenIsMissing() throws Exception {
        Files.move(bin.resolve("mvn"), root.resolve("mvnw"));

        assertThat(end(start(Map.of("PATH", barePath()), "check")).code()).isZero();
        assertThat(builds()).isEqualTo(1);
    }

    @Test
    void reportsMissingJava() throws Exception {
        Ended noJava = end(start(Map.of("PATH", barePath(), "JAVA_HOME", ""), "check"));
        assertThat(noJava.code()).isEqualTo(1);
        assertThat(noJava.err()).startsWith("swell: no java found");
    }

    @Test
    void aFailedBuildRunsNothingAndIsTriedAgain() throws Exception {
        Files.createFile(folder.resolve("broken"));
        Ended failed = swell("check");
        assertThat(failed.code()).isEqualTo(1);
        assertThat(failed.out()).isEmpty();
        assertThat(failed.err()).endsWith("swell: the build failed; its messages are above\n");

        Files.delete(folder.resolve("broken"));
        assertThat(swell("check").code()).isZero();
        assertThat(builds()).isEqualTo(2);
    }

    @Test
    void simultaneousLaunchesBuildOnlyOnce() throws Exception {
        Assumptions.assumeTrue(Programs.find("flock").isPresent(), "needs flock");
        List<Process> launches = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            launches.add(start(Map.of(), "check"));
        }
        for (Process launch : launches) {
            assertThat(end(launch).code()).isZero();
        }

        assertThat(builds()).isEqualTo(1);
    }

    @Test
    void keepsTheJarsOfARunningNodeUntilItHasEnded() throws Exception {
        Assumptions.assumeTrue(Programs.find("flock").isPresent(), "needs flock");
        program(jdk.resolve("bin/java"), """
                printf '%s\\n' "$@"
                if [[ $* == *slow* ]]; then read -r line; fi
                """);
        Process running = start(Map.of(), "node", "slow");
        var said = running.inputReader(StandardCharsets.UTF_8);
        assertThat(said.readLine()).isEqualTo(ALLOW_UNSAFE);
        assertThat(said.readLine()).isEqualTo("-cp");
        Path jars = Path.of(said.readLine().replace("/*", ""));

        makeNewer("pom.xml");
        swell("check");
        assertThat(jars.resolve("akka-actor-1.jar")).as("while the node runs").exists();

        running.getOutputStream().close();
        end(running);
        swell("check"); // the pom is still newer: builds again
        assertThat(jars).as("after the node has ended").doesNotExist();
    }
}

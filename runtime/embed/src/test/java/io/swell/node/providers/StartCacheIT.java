package io.swell.node.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.swell.Prepare;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program in jars, whose pool starts a real JVM for each call. */
@EnabledOnOs(OS.LINUX) // which shows the files that a process has mapped
class StartCacheIT {

    private static final Duration LONG = Duration.ofMinutes(8);

    private static final String CONFIGURATION = """
            include "swell-node.conf"
            akka.remote.artery.canonical.port = 0
            akka.cluster.roles = [controller, handle]
            swell {
              cluster.state-folder = null
              deployments.echo.autoscaling {
                min-replicas = 0, max-replicas = 1
                look-back-period = 2s, downscale-delay = 1s, downscale-to-zero-delay = 2s
              }
              node-pools.general {
                resources.cpu = 1, max-nodes = 1, spare = 0, keep-empty = 1s, poll-interval = 300ms
                processes { main-class = Shop, start-cache = true }
              }
            }
            """;

    /** Its extension would end any JVM that has not come through its main method. */
    private static final String SHOP = """
            public class Shop extends akka.actor.AbstractExtensionId<Shop> implements akka.actor.Extension, akka.actor.ExtensionIdProvider {
                static boolean hasRun;
                public static void premain(String options) {}
                public Shop lookup() { return this; }
                public Shop createExtension(akka.actor.ExtendedActorSystem system) {
                    if (!hasRun) Runtime.getRuntime().halt(9);
                    return this;
                }
                public static void main(String[] arguments) throws Exception {
                    hasRun = true;
                    System.out.println("process " + ProcessHandle.current().pid() + " has version %d");
                    io.swell.node.providers.PoolProgram.main(arguments);
                }
            }
            """;

    @TempDir
    private Path folder;

    private int calls;

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseSerialGC", "-XX:+UseZGC"})
    void aNodeHasTheCacheOnlyWhileThatAndEachJarAreUnchanged(String collector) throws IOException {
        Path shop = shop(1);
        try (ForkedJvm parent = ForkedJvm.of("Shop")
                .jvmFlags(
                        "-XX:-UseSerialGC",
                        collector,
                        "-Dlogback.configurationFile=" + folder.resolve("shop-1/log.xml"))
                .environment("XDG_CACHE_HOME", folder.resolve("cache").toString())
                .classPath(classPath(shop))
                .start("parent")) {
            Path cache =
                    Path.of(parent.awaitLine("start with an AOT cache", LONG).replaceFirst(".*file=", ""));
            assertThat(nextNodeMaps(parent, 1)).contains(cache.toString());

            Path next = shop(2);
            assertThat(next).hasSize(Files.size(shop));
            Path old = Files.copy(shop, folder.resolve("old"), StandardCopyOption.COPY_ATTRIBUTES);
            replaceUnnoticed(shop, next);
            assertThat(nextNodeMaps(parent, 2)).doesNotContain(".aot");

            replaceUnnoticed(shop, old);
            try (var file = new RandomAccessFile(cache.toFile(), "rw")) {
                file.seek(file.length() / 4);
                file.write(new byte[1 << 20]);
            }
            assertThat(nextNodeMaps(parent, 1)).doesNotContain(".aot");
            parent.closeInput();
            parent.awaitExit(LONG);
        }
    }

    @Test
    void aPreparedProgramWorksWithAnAgentOrWithoutItsCacheButNeverRunsOldCode() throws Exception {
        Path shop = shop(1);
        String classPath = classPath(shop);
        Path start = folder.resolve("start");
        try (ForkedJvm prepare = ForkedJvm.of(Prepare.class, start.toString())
                .classPath(classPath)
                .start("prepare")) {
            assertThat(prepare.awaitExit(LONG)).as(prepare.tail()).isZero();
        }
        String cache = start.resolve("cache.aot").toString();
        ForkedJvmCommand program = ForkedJvm.of("Shop")
                .jvmFlags(
                        "@" + start.resolve("options"),
                        "-Dlogback.configurationFile=" + folder.resolve("shop-1/log.xml"))
                .classPath(String.join(
                        File.pathSeparator,
                        JarsFirst.of(List.of(classPath.split(File.pathSeparator)))
                                .whole()));

        try (ForkedJvm parent = program.start("prepared")) {
            assertThat(nextNodeMaps(parent, 1)).contains(cache);
        }

        Path old = Files.copy(shop, folder.resolve("old"), StandardCopyOption.COPY_ATTRIBUTES);
        replaceUnnoticed(shop, shop(2));
        try (ForkedJvm parent = program.start("changed")) {
            assertThat(parent.awaitLine("has old code", LONG)).contains(shop.toString(), "io.swell.Prepare");
        }

        replaceUnnoticed(shop, old);
        Path away = Files.move(Path.of(cache), folder.resolve("away"));
        try (ForkedJvm parent = program.start("without-cache")) {
            assertThat(nextNodeMaps(parent, 1)).doesNotContain(".aot");
        }

        Files.move(away, Path.of(cache));
        try (ForkedJvm parent = program.jvmFlags("-javaagent:" + agent()).start("with-agent")) {
            assertThat(nextNodeMaps(parent, 1)).doesNotContain(".aot");
        }
    }

    private Path agent() throws IOException {
        Path manifest = Files.writeString(folder.resolve("manifest"), "Premain-Class: Shop\n");
        Path jar = folder.resolve("agent.jar");
        run("jar", "cfm", jar.toString(), manifest.toString());
        return jar;
    }

    private static void replaceUnnoticed(Path jar, Path next) throws IOException {
        Files.setLastModifiedTime(next, Files.getLastModifiedTime(jar));
        Files.move(next, jar, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Waits until that node has answered, with this version of the program, and has ended. */
    private String nextNodeMaps(ForkedJvm parent, int version) throws IOException {
        String call = "call " + ++calls;
        parent.send(call);
        long pid = Long.parseLong(parent.awaitLine(call + " answered by ", LONG).replaceFirst(".* ", ""));
        String maps = Files.readString(Path.of("/proc/" + pid + "/maps"));
        assertThat(parent.awaitLine("process " + pid + " has", LONG)).endsWith("version " + version);
        await().atMost(LONG).until(() -> ProcessHandle.of(pid).isEmpty());
        return maps;
    }

    private Path shop(int version) throws IOException {
        Path content = Files.createDirectory(folder.resolve("shop-" + version));
        Path source = Files.writeString(folder.resolve("Shop.java"), SHOP.formatted(version));
        run(
                "javac",
                "-proc:none",
                "-cp",
                ForkedJvmCommand.testsClassPath(),
                "-d",
                content.toString(),
                source.toString());
        Files.writeString(content.resolve("application.conf"), CONFIGURATION);
        Files.writeString(content.resolve("reference.conf"), "akka.library-extensions += Shop");
        Files.writeString(content.resolve("log.xml"), """
                <configuration>
                  <appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%msg%n</pattern></encoder></appender>
                  <root level="INFO"><appender-ref ref="out"/></root>
                </configuration>
                """);
        return jar(content);
    }

    /** With a folder in front, as in the tutorial. */
    private String classPath(Path shop) throws IOException {
        List<String> entries = new ArrayList<>(
                List.of(Files.createDirectory(folder.resolve("classes")).toString(), shop.toString()));
        for (String entry : ForkedJvmCommand.testsClassPath().split(File.pathSeparator, -1)) {
            if (!entry.isEmpty()) {
                entries.add(new File(entry).isDirectory() ? jar(Path.of(entry)).toString() : entry);
            }
        }
        return String.join(File.pathSeparator, entries);
    }

    private Path jar(Path content) throws IOException {
        Path jar = Files.createTempDirectory(folder, "jar").resolve("it.jar");
        run("jar", "c0f", jar.toString(), "-C", content.toString(), ".");
        return jar;
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}

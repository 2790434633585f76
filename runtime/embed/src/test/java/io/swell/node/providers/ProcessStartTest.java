package io.swell.node.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import io.swell.node.NodeMain;
import io.swell.node.membership.VersionCheck;
import io.swell.shared.config.SwellSettings;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a process of a pool takes over from its parent. */
class ProcessStartTest {

    @Test
    void hasTheApplicationsRolesIfItRunsTheApplication() {
        assertThat(rolesWith("main-class = Carts")).containsExactly("carts");
        assertThat(rolesWith("main-class = null")).isEmpty();
        assertThat(rolesWith("main-class = Carts, roles = [prices]")).containsExactly("prices");
        assertThatThrownBy(() -> rolesWith("roles = [controller]")).hasMessageContaining("without Swell's");
    }

    private static List<String> rolesWith(String settings) {
        return new ProcessesProvider(Pools.of("processes { " + settings + " }"))
                .roles(Pools.root("", "akka.cluster.roles += carts"));
    }

    @Test
    void hasTheParentsConfigurationWithoutItsPortsFilesRolesAndResources() {
        Config parent = Pools.root("resources.memory = 3GiB", """
                akka.extensions = ["akka.management.cluster.bootstrap.ClusterBootstrap", "com.acme.Tracing"]
                akka.remote.artery.bind.port = 2552
                swell.http.enabled = true
                swell { management.enabled = true, recorder.file = load.rec, replica-host.resources.gpu = 1 }
                acme.password = "two\\nlines ${ü}"
                """);
        Config own = ProcessConfig.differences(
                parent,
                new ProcessConfig.Identity("general", "general-1", List.of("carts")),
                SwellSettings.fromConfig(parent).nodePools().get(0).resources(),
                List.of("seed"));

        String line = new ProcessConfig("acme", "", List.of(), ProcessConfig.merge(parent, own), own, "").render();
        Config child = ProcessConfig.parse(line).whole();

        assertThat(line).hasLineCount(1);
        assertThat(child.getString("acme.password")).isEqualTo("two\nlines ${ü}");
        assertThat(child.getStringList("akka.extensions")).containsExactly("com.acme.Tracing");
        assertThat(child.getStringList("akka.cluster.roles"))
                .containsExactly("replica", "handle", "swell-process:general:general-1", "carts");
        assertThat(child.getInt("akka.remote.artery.canonical.port")).isZero();
        assertThat(child.getString("akka.remote.artery.bind.port")).isEmpty();
        assertThat(child.hasPath("swell.cluster.state-folder")).isFalse();
        assertThat(child.hasPath(VersionCheck.VERSION))
                .as("the version, which its own jars tell")
                .isFalse();
        SwellSettings settings = SwellSettings.fromConfig(NodeMain.withDefaults(child));
        assertThat(settings.management().enabled()).isFalse();
        assertThat(child.getBoolean("swell.http.enabled")).isFalse();
        assertThat(settings.recorder().file()).isEmpty();
        assertThat(settings.replicaHost().nodeId()).isEqualTo("general-1");
        assertThat(settings.replicaHost().resources().amounts())
                .containsOnlyKeys("cpu", "memory")
                .containsEntry("cpu", 2.0)
                .containsEntry("memory", 3.0 * (1 << 30));
    }

    @Test
    void offersTheParentsCpuIfItsPoolHasNoSize() {
        Config parent = Pools.root("resources.cpu = null", "swell.replica-host.resources { cpu = 0.75, gpu = 1 }");
        Config own = ProcessConfig.differences(
                parent,
                new ProcessConfig.Identity("general", "general-1", List.of()),
                SwellSettings.fromConfig(parent).nodePools().get(0).resources(),
                List.of("seed"));

        assertThat(SwellSettings.fromConfig(NodeMain.withDefaults(ProcessConfig.merge(parent, own)))
                        .replicaHost()
                        .resources()
                        .amounts())
                .containsOnlyKeys("cpu", "memory")
                .containsEntry("cpu", 0.75);
    }

    @Test
    void hasTheParentsOptionsExceptThoseThatOnlyOneProcessCanHave() {
        assertThat(JavaCommand.inherited(List.of(
                        "-Xmx1g",
                        "-agentlib:jdwp=transport=dt_socket,server=y,address=5005",
                        "-Dcom.sun.management.jmxremote.port=9010",
                        "-Dakka.remote.artery.canonical.port=2552",
                        "-Dconfig.file=./application.conf",
                        "-javaagent:opentelemetry.jar",
                        "-Dacme.region=north")))
                .containsExactly("-Xmx1g", "-javaagent:opentelemetry.jar", "-Dacme.region=north");
    }

    /** Prints some of its properties, in Base64. */
    public static final class Printer {
        public static void main(String[] arguments) {
            for (String key : List.of("odd", "first", "second")) {
                System.out.println(Base64.getEncoder()
                        .encodeToString(System.getProperty(key).getBytes(StandardCharsets.UTF_8)));
            }
        }
    }

    @Test
    void getsItsOptionsUnchangedFromAPrivateFile(@TempDir Path folder) throws Exception {
        String odd = "pass word #1 'a' \"b\" c:\\new\\\n\t@end\\";
        Path own = Files.writeString(folder.resolve("own"), "-Dfirst=file -Dsecond=file # a comment");
        OptionsFile options = OptionsFile.write(
                List.of("-XX:TieredStopAtLevel=1", "-Dfirst=before", "@" + own, "-Dsecond=after", "-Dodd=" + odd));
        try {
            List<String> command = JavaCommand.likeThisOne(Printer.class.getClassLoader(), List.of())
                    .words(options, Printer.class);
            Process jvm =
                    new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();

            assertThat(jvm.inputReader()
                            .lines()
                            .map(line -> new String(Base64.getDecoder().decode(line), StandardCharsets.UTF_8)))
                    .containsExactly(odd, "file", "after");
            assertThat(command).noneMatch(word -> word.startsWith("-D"));
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(options.path())))
                    .isEqualTo("rw-------");
        } finally {
            options.delete();
        }
    }

    @Test
    void hasTheJarsOfTheParentsClassLoaderAfterItsClassPath() throws IOException {
        Path jar = Path.of("my handlers.jar").toAbsolutePath();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
            assertThat(List.copyOf(JavaCommand.classPath(loader)))
                    .hasSizeGreaterThan(1)
                    .endsWith(jar.toString());
        }
    }
}

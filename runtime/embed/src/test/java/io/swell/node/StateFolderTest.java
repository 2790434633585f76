package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.management.ManagedNode;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Who can read the state folder. {@link StoredFoldersTest} starts nodes on old ones. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX file permissions; use WSL")
class StateFolderTest {

    @TempDir
    private Path folder;

    @Test
    void allThatANodeWritesIsPrivate() throws Exception {
        Path state = folder.resolve("state");
        int port = FreePorts.one();
        try (ManagedNode node = ManagedNode.start(
                "akka.remote.artery.canonical.port = " + port,
                "swell.cluster.state-folder = \"" + state + "\"",
                "swell.deployments.echo { handler = \"io.swell.node.SingleNodeTest$Echo\", resources.cpu = 0.1 }")) {
            node.await(
                    "/deployments/echo", it -> it.body().at("/observed/running").asInt() == 1);
            assertThat(node.order("/deployments/echo/pause", "").status()).isEqualTo(200);
        }

        assertThat(permissions(state)).isEqualTo("rwx------");
        try (Stream<Path> files = Files.list(state)) {
            assertThat(files)
                    .contains(state.resolve("node-" + port + ".state"))
                    .allSatisfy(
                            file -> assertThat(permissions(file)).as("%s", file).isEqualTo("rw-------"));
        }
    }

    @Test
    void restrictsOldFilesAndTheirFolder() throws IOException {
        List<Path> old = List.of(
                open("node-25520.state"), open("node-25521.state.damaged-2"), open("node-127.0.0.1-25520.replicas"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));

        StateFolder.restrict(folder);

        assertThat(old).allSatisfy(file -> assertThat(permissions(file)).isEqualTo("rw-------"));
        assertThat(permissions(folder)).isEqualTo("rwx------");
    }

    @Test
    void leavesOtherFilesAndTheirFolderAsTheyAre() throws IOException {
        Path state = open("node-25520.state");
        Path other = open("node-26.tar.gz");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));

        StateFolder.restrict(folder);

        assertThat(permissions(state)).isEqualTo("rw-------");
        assertThat(permissions(other)).isEqualTo("rw-rw-r--");
        assertThat(permissions(folder)).isEqualTo("rwxr-xr-x");
    }

    /** As Kubernetes prepares a volume for a pod's {@code fsGroup}. */
    @Test
    void leavesTheVolumeOfAGroupToIt() throws IOException {
        Path state = open("node-25520.state");
        Files.setAttribute(folder, "unix:mode", Integer.parseInt("2770", 8));

        StateFolder.restrict(folder);

        assertThat(permissions(state)).isEqualTo("rw-------");
        assertThat(permissions(folder)).isEqualTo("rwxrwx---");
    }

    private Path open(String name) throws IOException {
        return Files.setPosixFilePermissions(
                Files.createFile(folder.resolve(name)), PosixFilePermissions.fromString("rw-rw-r--"));
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}

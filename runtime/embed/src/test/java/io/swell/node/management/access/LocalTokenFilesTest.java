package io.swell.node.management.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a node saves its own token, and for which URLs it is found. Nothing here opens a connection. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX file permissions; use WSL")
class LocalTokenFilesTest {

    private static final InetSocketAddress ENDPOINT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 25580);
    private static final URI URL = URI.create("http://127.0.0.1:25580");
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";
    private static final String LATER = "fedcba9876543210fedcba9876543210";

    @TempDir
    private Path root;

    @Test
    void theTokenIsPrivateAndFoundByEitherNameOfItsAddress() throws IOException {
        Path file = in("home").write(ENDPOINT, TOKEN);

        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(in("home").find(URL)).contains(TOKEN);
        assertThat(in("home").find(URI.create("http://localhost:25580/"))).contains(TOKEN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://127.0.0.1:25581",
                "http://127.0.0.2:25580",
                "http://[::1]:25580",
                "http://127.0.0.1",
                "https://127.0.0.1:25580",
                "http://node7.invalid:25580",
                "http://127.0.0.1.invalid:25580"
            })
    void isFoundForNoOtherEndpoint(String url) throws IOException {
        in("home").write(ENDPOINT, TOKEN);

        assertThat(in("home").find(URI.create(url))).isEmpty();
    }

    @Test
    void machinesThatShareAHomeKeepTheirTokensApart() throws IOException {
        in("home").write(ENDPOINT, TOKEN);
        LocalTokenFiles ofOther = new LocalTokenFiles(List.of(root.resolve("home")), "other");
        assertThat(ofOther.find(URL)).isEmpty();

        ofOther.write(ENDPOINT, LATER);

        assertThat(in("home").find(URL)).contains(TOKEN);
    }

    @Test
    void takesTheNextFolderIfTheHomeCannotBeWritten() throws IOException {
        Files.createFile(root.resolve("home"));

        assertThat(in("home/tokens", "tmp").write(ENDPOINT, TOKEN)).hasParent(root.resolve("tmp"));
        assertThat(in("home/tokens", "tmp").find(URL)).contains(TOKEN);
        assertThatThrownBy(() -> in("home/tokens").write(ENDPOINT, TOKEN)).hasMessageContaining("home");
    }

    @Test
    void theLatestNodeCountsOverOneThatWasKilled() throws IOException {
        Files.setLastModifiedTime(in("home").write(ENDPOINT, TOKEN), FileTime.fromMillis(1_000));
        in("tmp").write(ENDPOINT, LATER);
        assertThat(in("home", "tmp").find(URL)).contains(LATER);

        in("tmp").write(ENDPOINT, TOKEN);

        assertThat(in("home", "tmp").find(URL)).contains(TOKEN);
    }

    @Test
    void usesNoFolderThatOthersCanChangeOrHaveLinked() throws IOException {
        Path folder = in("tmp").write(ENDPOINT, TOKEN).getParent();
        Files.createSymbolicLink(root.resolve("link"), folder);
        assertThat(in("link").find(URL)).isEmpty();

        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));

        assertThat(in("tmp").find(URL)).isEmpty();
        assertThatThrownBy(() -> in("tmp").write(ENDPOINT, TOKEN))
                .hasMessageEndingWith("must be a folder of this user alone");
    }

    @Test
    void aDeletedFileReturnsUntilTheNodeEnds() throws IOException {
        LocalToken token = new LocalToken(in("tmp"));
        token.publish(ENDPOINT);
        Files.delete(token.file().orElseThrow());

        token.touch();
        assertThat(in("tmp").find(URL).flatMap(token::find)).isPresent();

        token.close();
        token.touch();
        assertThat(in("tmp").find(URL)).isEmpty();
    }

    private LocalTokenFiles in(String... folders) {
        return new LocalTokenFiles(List.of(folders).stream().map(root::resolve).toList(), "node1");
    }
}

package io.swell.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.acme.manual.Accounts;
import com.acme.manual.Cropper;
import com.acme.manual.ModelServer;
import com.acme.manual.Store;
import io.swell.Swell;
import io.swell.testsupport.ManualPage;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the curl commands of the pages on HTTP against their programs, and expects the output that the pages show. */
class ManualCommandsIT {

    private static final String TOKEN = "s".repeat(32);
    private static final String TOKEN_FOR_ALL = "b".repeat(32);
    private static final Pattern COMMAND = Pattern.compile("(?ms)^\\$ (curl .*?)\n(.*?)^(?=\\$ |```)");

    @TempDir
    private static Path folder;

    private static Swell swell;

    @BeforeAll
    static void start() throws IOException {
        BufferedImage photo = new BufferedImage(200, 100, BufferedImage.TYPE_INT_RGB);
        photo.setRGB(0, 0, 0xff8000);
        ImageIO.write(photo, "png", folder.resolve("photo.png").toFile());
        Files.writeString(folder.resolve("notes.txt"), "no image");
        Path backup = Files.writeString(folder.resolve("backup"), "0123456789".repeat(100_000));
        Path tokens = Files.writeString(
                folder.resolve("tokens"), "caller shop " + TOKEN + " accounts\ncaller billing " + TOKEN_FOR_ALL);
        Files.setPosixFilePermissions(tokens, PosixFilePermissions.fromString("rw-------"));
        String config = """
                swell.http { token-file = "%s", passed-headers = [Accept-Language] }
                swell.deployments { accounts.http = true, shop.http = true }
                """.formatted(tokens);
        ManualPage files = new ManualPage("http-files.md");
        config += new ManualPage("http.md").configuration("orders")
                + files.configuration("images")
                + files.configuration("classifier");
        swell = Swell.node(TestNode.config(config))
                .service("orders", Store.Orders.class, replica -> new Store.TwoOrders())
                .service("images", Cropper.Images.class, replica -> Cropper::crop)
                .service("classifier", ModelServer.Classifier.class, ModelServer.BatchedClassifier::new)
                .service("accounts", Accounts.class, replica -> new Accounts() {})
                .service("shop", Cropper.Backups.class, replica -> new Cropper.OnDisk(backup))
                .start();
    }

    @AfterAll
    static void stop() {
        swell.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "http-files"})
    void eachCommandPrintsWhatItsPageShows(String page) throws Exception {
        String text = new ManualPage(page + ".md").text();
        List<MatchResult> commands = COMMAND.matcher(text).results().toList();

        assertThat(commands).isNotEmpty();
        for (MatchResult command : commands) {
            assertThat(withoutId(run(command.group(1)))).as(command.group(1)).isEqualTo(withoutId(command.group(2)));
        }
    }

    @Test
    void aFileOnDiskIsOneDownload() throws Exception {
        run("curl localhost:8000/shop/latest -X POST -OJ");

        assertThat(folder.resolve("backup.zip")).hasSameBinaryContentAs(folder.resolve("backup"));
    }

    /** The constraints' messages are in the JVM's language, so only their place is compared. */
    private static String withoutId(String output) {
        return output.replaceAll("\"requestId\":\"\\w+\"|(?<=is not valid: )[^\"]+", "")
                .strip();
    }

    private static String run(String command) throws Exception {
        String local = command.replaceAll(
                "localhost:8000|https://node1:8000", swell.http().orElseThrow().getAuthority());
        String token = command.contains("$TOKEN") ? "" : " --oauth2-bearer " + TOKEN_FOR_ALL;
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", local + token + " -sS -m 90 --noproxy '*'");
        shell.environment().put("TOKEN", TOKEN);
        Process curl =
                shell.directory(folder.toFile()).redirectErrorStream(true).start();
        String output = new String(curl.getInputStream().readAllBytes(), UTF_8);
        assertThat(curl.waitFor()).as(output).isZero();
        return output;
    }
}

package io.swell.http;

import static io.swell.http.TestNode.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.acme.Media;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.Swell;
import io.swell.node.management.access.LocalTokenFiles;
import io.swell.value.Blob;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files in and out, and what else an API needs. Values are copied as they are between nodes. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX file permissions; use WSL")
class FilesTest {

    public interface Front {
        String caller();
    }

    private static final String TOKEN = "t".repeat(32);
    private static final String OCTETS = "application/octet-stream";
    private static final String FORM = "multipart/form-data; boundary=b";
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** No text in any charset. */
    private static final byte[] IMAGE = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0, (byte) 0xff};

    @TempDir
    private static Path folder;

    private static Swell swell;

    @BeforeAll
    static void start() throws IOException {
        Path tokens = Files.writeString(folder.resolve("tokens"), "caller shop " + TOKEN);
        Files.setPosixFilePermissions(tokens, PosixFilePermissions.fromString("rw-------"));
        String config = """
                swell.values.copy-local = true
                swell.http { token-file = "%s", access-log = "%s", passed-headers = [Accept-Language] }
                swell.management { enabled = true, port = 0 }
                swell.deployments { shop.replicas = 3, front.http = true }
                """.formatted(tokens, folder.resolve("access.log"));
        swell = Swell.node(TestNode.config(config))
                .service("shop", Media.class, replica -> new Media() {})
                .service(
                        "front",
                        Front.class,
                        replica -> () -> swell.client("shop", Media.class).caller())
                .start();
    }

    @AfterAll
    static void stop() {
        swell.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "application/x-www-form-urlencoded", OCTETS, "image/png"})
    void aBodyThatIsNoJsonIsTheFile(String type) throws Exception {
        HttpResponse<byte[]> response = post("/shop/echo", type, IMAGE);

        assertThat(response.body()).isEqualTo(IMAGE);
        assertThat(header(response, "Content-Type")).isEqualTo(type.equals("image/png") ? type : OCTETS);
    }

    @Test
    void theUrlHasTheOtherArgumentsOfAFileThatIsTheBody() throws Exception {
        assertThat(text(post(
                        "/shop/job?width=20&tags=a&tags=%C3%A4+b&grey=true",
                        "image/png", IMAGE, "Content-Disposition", "attachment; filename=a.png")))
                .isEqualTo("\"Job[image=Blob[a.png, image/png, 8 bytes], width=20, tags=[a, ä b], grey=true]\"");
        assertThat(text(post("/shop/job?width=2&tags=[]&grey=true", "image/png", IMAGE)))
                .contains("\"status\":400", "request.width is not valid");
        assertThat(text(post("/shop/job?width=20&tags=[]&grey=true&widht=2", "image/png", IMAGE)))
                .contains("\"status\":400", "request.widht is not known");
        assertThat(text(post("/shop/describe", "image/png", IMAGE)))
                .contains("\"status\":415", "with the files image, mask");
    }

    @Test
    void aFormHasFilesBesideTextAndJson() throws Exception {
        assertThat(text(form(
                        "/shop/describe",
                        "name=image; filename=\"Größe;1.png\"",
                        "PNG",
                        "name=\"options\"",
                        "{\"width\": 3}",
                        "name=mask; filename=\"\"",
                        "")))
                .isEqualTo(
                        "\"Blob[Größe;1.png, application/octet-stream, 3 bytes] Options[width=3, title=Optional.empty] -1\"");
        assertThat(text(form(
                        "/shop/merge",
                        "name=pages; filename=1",
                        "a",
                        "name=title",
                        "42",
                        "name=pages; filename=2",
                        "")))
                .isEqualTo(
                        "\"42[Blob[1, application/octet-stream, 1 bytes], Blob[2, application/octet-stream, 0 bytes]]\"");
        assertThat(text(form("/shop/job", "name=image", "", "name=width", "10", "name=tags", "a", "name=grey", "on")))
                .contains("\"status\":400", "request.image");
        assertThat(text(form("/shop/bytes", "name=a", "1", "name=b", "2")))
                .contains("\"status\":400", "must be given once");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KOI8-R     | чай  | ''                   | text/plain; Charset="koi8-r"
            Shift_JIS  | 表示 | ; charset=Shift_JIS  | text/plain
            ISO-8859-1 | thé  | ; charset=ISO-8859-1 | ''
            UTF-8      | thé  | ; charset=ISO-8859-1 | text/plain; charset=UTF-8
            """)
    void textIsReadInTheCharsetOfItsPartOrForm(String charset, String title, String ofForm, String type)
            throws Exception {
        String part = "\r\n--b\r\nContent-Disposition: form-data; name=";
        String form = part + "pages[]; filename=1\r\nContent-Type: video/*\r\n\r\na" + part + "title\r\nContent-Type: "
                + type + "\r\n\r\n" + title + "\r\n--b--";

        assertThat(text(post(
                        "/shop/merge",
                        "multipart/form-data; boundary=b" + ofForm,
                        form.getBytes(Charset.forName(charset)))))
                .isEqualTo("\"" + title + "[Blob[1, video/*, 1 bytes]]\"");
    }

    @Test
    void aFormTakesArgumentsFromItsUrl() throws Exception {
        String url = "/shop/merge?title=th%C3%A9";
        assertThat(text(form(url, "name=pages", "a"))).startsWith("\"thé[Blob");
        assertThat(text(form(url, "name=pages", "a", "name=title", "tea"))).contains("must be given once");
    }

    @Test
    void textThatIsNotOfItsCharsetIsRefused() throws Exception {
        String part = "\r\n--b\r\nContent-Disposition: form-data; name=";
        String latin = part + "pages\r\n\r\na" + part + "title\r\n\r\nthé\r\n--b--";

        assertThat(text(post("/shop/merge", FORM, latin.getBytes(StandardCharsets.ISO_8859_1))))
                .contains("\"status\":400", "title must be text in UTF-8");
        assertThat(text(form("/shop/merge?title=th%E9", "name=pages", "a")))
                .contains("\"status\":400", "the query is not valid UTF-8");
    }

    @Test
    void aMissingFieldIsNamedWithoutTheRulesOfJson() throws Exception {
        assertThat(text(form("/shop/merge", "name=pages; filename=1", "a")))
                .contains("\"status\":400", "request.title is missing and must be sent as a field named title");
        assertThat(text(form("/shop/describe", "name=options", "{\"width\": \"wide\"}")))
                .contains("request.image is missing and must be sent as a file named image")
                .contains("request.options.width must be a whole number");
        assertThat(text(post("/shop/job?tags=a&grey=true", "image/png", IMAGE)))
                .contains("request.width is missing and must be sent as a field named width");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "filename=\"../a\"",
                "filename=\"..\\a\"",
                "filename=\"a%0Ab\"",
                "filename*=UTF-8''a%0D%0Ab",
                "filename=..",
                "filename=\"a\nb\""
            })
    void aFileNameWithAFolderOrALineBreakIsRefused(String name) throws Exception {
        assertThat(text(form("/shop/echo", "name=file; " + name, "a")))
                .contains("\"status\":400", "file name")
                .hasLineCount(1);
    }

    @Test
    void aFileNameStaysTextInJsonAndInHeaders() throws Exception {
        assertThat(text(json("/shop/echo", "{\"bytes\": \"\", \"fileName\": \"../a\"}")))
                .contains("\"status\":400", "file name");
        assertThat(text(json("/shop/echo", "{\"bytes\": \"\", \"mediaType\": \"a/b\\r\\nX: 1\"}")))
                .contains("\"status\":400", "media type");

        HttpResponse<byte[]> response = json("/shop/named", "\"ä\\\"; a=b\"");
        assertThat(header(response, "Content-Disposition"))
                .isEqualTo("attachment; filename=\"___ a=b\"; filename*=UTF-8''%C3%A4%22%3B%20a%3Db");
        assertThat(header(response, "Content-Security-Policy")).isEqualTo("sandbox");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bytes   | "YQ=="           | */*                               | "YQ=="
            bytes   | "YQ=="           | application/json, */*             | "YQ=="
            bytes   | "YQ=="           | application/octet-stream, */*     | a
            bytes   | "YQ=="           | application/pdf                   | a
            echo    | {"bytes":"YQ=="} | */*                               | a
            echo    | {"bytes":"YQ=="} | application/json, text/plain, */* | a
            echo    | {"bytes":"YQ=="} | application/json                  | {"bytes":"YQ==","mediaType":"application/octet-stream"}
            letters | null             | */*                               | "YQ==" "" "Yg=="
            letters | null             | application/json                  | "YQ==" "" "Yg=="
            letters | null             | application/octet-stream          | ab
            source  | null             | application/octet-stream          | ab
            """)
    void acceptChoosesBetweenBytesAndBase64(String method, String request, String accept, String expected)
            throws Exception {
        assertThat(text(json("/shop/" + method, request, "Accept", accept)).replace('\n', ' '))
                .isEqualTo(expected);
    }

    @Test
    void aStreamOfBlobsIsOneDownloadThatNeverLooksWholeIfItFails() throws Exception {
        HttpResponse<byte[]> whole = json("/shop/download", "[3]");
        assertThat(whole.body().length).isEqualTo(3 * 65_536);
        assertThat(whole.body()[2 * 65_536]).isEqualTo((byte) 2);
        assertThat(header(whole, "Content-Type")).isEqualTo("application/zip");
        assertThat(header(whole, "Content-Disposition")).contains("all.zip");

        assertThat(json("/shop/download", "[0]").body()).isEmpty();
        assertThat(text(json("/shop/download", "[0, true]"))).contains("\"status\":400", "that is no image");
        assertThatThrownBy(() -> json("/shop/download", "[3, true]")).hasCauseInstanceOf(IOException.class);
    }

    @Test
    void compressesJsonAndLinesForClientsThatAcceptIt() throws Exception {
        for (String call : List.of("render 2000", "render 200000", "download [2]")) {
            String path = "/shop/" + call.split(" ", 2)[0];
            String request = call.split(" ", 2)[1];
            HttpResponse<byte[]> plain =
                    json(path, request, "Accept", "application/json", "Accept-Encoding", "gzip;q=0, *");
            HttpResponse<byte[]> packed =
                    json(path, request, "Accept", "application/json", "Accept-Encoding", "br, gzip");

            assertThat(header(plain, "Content-Encoding")).isEmpty();
            assertThat(header(packed, "Content-Encoding")).isEqualTo("gzip");
            assertThat(new GZIPInputStream(new ByteArrayInputStream(packed.body())).readAllBytes())
                    .isEqualTo(plain.body());
        }
        assertThat(header(json("/shop/download", "[1]", "Accept-Encoding", "gzip"), "Content-Encoding"))
                .isEmpty();
    }

    @Test
    void theKeyOfAnUploadIsThatOfAJavaCallAtEachEntrance() throws Exception {
        eventually(() -> swell.status(Duration.ofSeconds(30)).toCompletableFuture().get().deployments().stream()
                .anyMatch(it -> it.running() == 3));
        Media java = swell.client("shop", Media.class);
        Set<String> reached = new HashSet<>();
        eventually(() -> {
            reached.add(java.replica(UUID.randomUUID().toString(), Blob.of(IMAGE)));
            return reached.size() == 3;
        });
        URI operators = swell.management()
                .orElseThrow()
                .toCompletableFuture()
                .get()
                .resolve("/deployments/shop/call?method=replica");
        for (String tenant : List.of("a", "b", "c", "d", "e", "f")) {
            String replica = java.replica(tenant, Blob.of(IMAGE));

            assertThat(text(post("/shop/replica?tenant=" + tenant, OCTETS, IMAGE)))
                    .contains(replica);
            assertThat(text(form(operators.toString(), "name=tenant", tenant, "name=file", "a")))
                    .contains(replica);
        }
    }

    @Test
    void aMethodSeesTheCallersNameAndChosenHeadersAlsoBehindAnotherDeployment() throws Exception {
        assertThat(text(json("/front/caller", "", "Accept-Language", "de", "baggage", "user=root", "X-User", "root")))
                .isEqualTo("\"shop {accept-language=de} {}\"");
        assertThat(swell.client("front", Front.class).caller()).isEqualTo("nobody {} {}");
    }

    @Test
    void theAccessLogHasOneLineForEachRequest() throws Exception {
        post("/shop/echo", OCTETS, IMAGE, "X-Request-Id", "logged-1");
        json("/shop/a%0Ab%1B%C2%9B", "", "X-Request-Id", "logged-2");
        Path log = folder.resolve("access.log");

        eventually(() -> Files.exists(log) && Files.readString(log).matches("(?s).*logged-2[^\n]*\n.*"));

        assertThat(Files.getPosixFilePermissions(log)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(Files.readAllLines(log))
                .anyMatch(line -> line.matches(
                        "\\{\"time\":\"[^\"]+Z\",\"request_time\":\\d+\\.\\d{6},\"remote_addr\":\"127.0.0.1\",\"remote_user\":\"shop\","
                                + "\"request_method\":\"POST\",\"uri\":\"/shop/echo\",\"status\":200,\"body_bytes_received\":8,\"body_bytes_sent\":8,"
                                + "\"request_id\":\"logged-1\",\"complete\":true}"))
                .anyMatch(line -> line.contains("\"uri\":\"/shop/a\\nb\\u001B\\u009B\",\"status\":404"));
    }

    @Test
    void eachCommandOfThePageWorks() throws Exception {
        String page =
                text(send(HttpRequest.newBuilder(swell.http().orElseThrow().resolve("/"))));
        List<String> commands = Pattern.compile("<pre>(.*)</pre>")
                .matcher(page)
                .results()
                .map(it -> it.group(1))
                .toList();
        assertThat(commands).hasSize(Media.class.getMethods().length + 1);

        ProcessBuilder shell = new ProcessBuilder(
                "bash",
                "-ec",
                String.join(
                        "\n",
                        commands.stream()
                                .map(it -> it + " --fail-with-body -sS --noproxy '*'")
                                .toList()));
        shell.environment()
                .putAll(Map.of(
                        "TOKEN",
                        TOKEN,
                        "FILE",
                        Files.write(folder.resolve("a b.png"), IMAGE).toString()));
        Process curl =
                shell.directory(folder.toFile()).redirectErrorStream(true).start();
        String output = new String(curl.getInputStream().readAllBytes(), UTF_8);

        assertThat(curl.waitFor()).as(output).isZero();
    }

    @Test
    void theDocumentDescribesFilesTokensAndHeaders() throws Exception {
        JsonNode document = new ObjectMapper()
                .readTree(send(HttpRequest.newBuilder(swell.http().orElseThrow().resolve("/openapi.json")))
                        .body());
        JsonNode job = document.at("/paths/~1shop~1job/post");

        assertThat(job.at("/requestBody/content").fieldNames())
                .toIterable()
                .containsExactly("multipart/form-data", "application/json", OCTETS);
        assertThat(job.at("/requestBody/content/multipart~1form-data/schema/properties/image/format")
                        .asText())
                .isEqualTo("binary");
        assertThat(job.at("/requestBody/content/multipart~1form-data/schema/properties/width/minimum")
                        .asInt())
                .isEqualTo(10);
        assertThat(job.get("parameters").toString())
                .contains("\"name\":\"width\",\"in\":\"query\"", "parameters/accept-language");
        assertThat(job.get("responses").fieldNames()).toIterable().contains("401", "403");
        assertThat(document.at("/paths/~1shop~1echo/post/responses/200/content").fieldNames())
                .toIterable()
                .containsExactly(OCTETS, "*/*", "application/json");
    }

    /** @param parts the parameters of each one's disposition, and then its content */
    private static HttpResponse<byte[]> form(String path, String... parts) throws Exception {
        StringBuilder form = new StringBuilder();
        for (int i = 0; i < parts.length; i += 2) {
            form.append("--b\r\nContent-Disposition: form-data; " + parts[i] + "\r\n\r\n" + parts[i + 1] + "\r\n");
        }
        return post(path, FORM, (form + "--b--\r\n").getBytes(UTF_8));
    }

    private static HttpResponse<byte[]> json(String path, String json, String... headers) throws Exception {
        return post(path, "application/json", json.getBytes(UTF_8), headers);
    }

    private static HttpResponse<byte[]> post(String path, String type, byte[] body, String... headers)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        swell.http().orElseThrow().resolve(path.replace("[]", "%5B%5D")))
                .POST(BodyPublishers.ofByteArray(body));
        if (!type.isEmpty()) {
            request.header("Content-Type", type);
        }
        return send(headers.length == 0 ? request : request.headers(headers));
    }

    private static HttpResponse<byte[]> send(HttpRequest.Builder request) throws Exception {
        URI url = request.build().uri();
        String token = url.getPort() == swell.http().orElseThrow().getPort()
                ? TOKEN
                : LocalTokenFiles.ofUser().find(url).orElseThrow();
        return HTTP.sendAsync(request.header("Authorization", "Bearer " + token).build(), BodyHandlers.ofByteArray())
                .get(90, SECONDS);
    }

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), UTF_8).strip();
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }
}

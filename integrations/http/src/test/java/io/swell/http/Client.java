package io.swell.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** One connection on which a test writes any bytes, at its own pace. */
final class Client implements AutoCloseable {

    record Response(int status, Map<String, String> headers, String body) {

        String header(String name) {
            return headers.getOrDefault(name, "");
        }

        JsonNode json() {
            try {
                return new ObjectMapper().readTree(body);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Asserts that it is a problem document of one line. */
        Response isProblem(int expected, String... details) {
            assertThat(status).as(body).isEqualTo(expected);
            assertThat(header("Content-Type")).isEqualTo("application/problem+json");
            assertThat(body).hasLineCount(1);
            assertThat(json().path("status").asInt()).isEqualTo(expected);
            assertThat(json().path("requestId").asText()).isEqualTo(header("X-Request-Id"));
            assertThat(json().path("detail").asText()).isNotEmpty();
            Arrays.stream(details).forEach(assertThat(json().path("detail").asText())::contains);
            return this;
        }

        /** Asserts that the call has succeeded. */
        JsonNode result() {
            assertThat(status).as(body).isEqualTo(200);
            return json();
        }
    }

    private final Socket socket = new Socket();
    private final InputStream in;

    Client(URI server) throws IOException {
        socket.setReceiveBufferSize(64 * 1_024);
        socket.setSoTimeout(90_000);
        socket.connect(new InetSocketAddress(server.getHost(), server.getPort()));
        in = new BufferedInputStream(socket.getInputStream());
    }

    static String head(String method, String path, String... headers) {
        boolean hasHost = Arrays.stream(headers).anyMatch(it -> it.startsWith("Host:"));
        return method + " " + path + " HTTP/1.1\r\n" + (hasHost ? "" : "Host: localhost\r\n")
                + String.join("", Arrays.stream(headers).map(it -> it + "\r\n").toList()) + "\r\n";
    }

    static String request(String path, String body, String... headers) {
        return headFor(path, body.getBytes(UTF_8).length, headers) + body;
    }

    static String headFor(String path, long length, String... headers) {
        String[] all = Arrays.copyOf(headers, headers.length + 1);
        all[headers.length] = "Content-Length: " + length;
        return head("POST", path, all);
    }

    Client send(String text) throws IOException {
        return send(text.getBytes(UTF_8));
    }

    Client send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    Response post(String path, String body, String... headers) throws IOException {
        return send(request(path, body, headers)).read();
    }

    Response readHead() throws IOException {
        int status = Integer.parseInt(line().substring(9, 12));
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line = line(); !line.isEmpty(); line = line()) {
            headers.put(
                    line.substring(0, line.indexOf(':')),
                    line.substring(line.indexOf(':') + 1).strip());
        }
        return new Response(status, headers, "");
    }

    Response read() throws IOException {
        Response head = readHead();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        if (!head.header("Content-Length").isEmpty()) {
            body.write(in.readNBytes(Integer.parseInt(head.header("Content-Length"))));
        } else if (head.header("Transfer-Encoding").isEmpty()) {
            in.transferTo(body);
        } else {
            for (byte[] chunk = chunk(); chunk.length > 0; chunk = chunk()) {
                body.write(chunk);
            }
        }
        return new Response(head.status(), head.headers(), body.toString(UTF_8));
    }

    /** Empty at the end of the response. */
    byte[] chunk() throws IOException {
        byte[] chunk = in.readNBytes(Integer.parseInt(line(), 16));
        line();
        return chunk;
    }

    /** All that arrives until the server closes the connection. */
    String rest() throws IOException {
        return new String(in.readAllBytes(), UTF_8);
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the server has closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

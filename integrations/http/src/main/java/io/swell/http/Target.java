package io.swell.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.swell.shared.id.DeploymentId;
import java.util.List;
import java.util.Map;

/**
 * The deployment and method that a request's path names.
 *
 * @param method empty for a handler, or for the only method of a service
 */
record Target(DeploymentId deployment, String method) {

    /** The decoded path, without a query and a last slash. Requests through a proxy may have a whole URL. */
    static String path(String uri) {
        try {
            String path = new QueryStringDecoder(
                            uri.startsWith("/") ? uri : uri.replaceFirst("^(?i)https?://[^/]*", ""))
                    .path();
            return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        } catch (IllegalArgumentException _) {
            throw Problem.refusal(400, "the path", "must have two hexadecimal digits after each %", uri);
        }
    }

    /** The parameters of the query, with a character for each byte. */
    static Map<String, List<String>> parameters(String uri) {
        try {
            return new QueryStringDecoder(uri, ISO_8859_1, true, Connection.LONGEST_LINE, true).parameters();
        } catch (IllegalArgumentException _) {
            throw Problem.refusal(400, "the query", "must have two hexadecimal digits after each %", uri);
        }
    }

    /** @throws Problem if no deployment can have this path */
    static Target of(String path) {
        String[] parts = path.split("/", 4);
        if (parts.length < 2 || parts.length > 3 || !parts[0].isEmpty()) {
            throw unknown(path);
        }
        try {
            return new Target(new DeploymentId(parts[1]), parts.length == 3 ? parts[2] : "");
        } catch (IllegalArgumentException _) {
            throw unknown(path);
        }
    }

    private static Problem unknown(String path) {
        return Problem.refusal(
                404, "the path", "must be /NAME or /NAME/METHOD of a deployment, as /openapi.json lists them", path);
    }
}

package io.swell.http;

import static io.netty.handler.codec.http.HttpHeaderNames.ACCESS_CONTROL_ALLOW_HEADERS;
import static io.netty.handler.codec.http.HttpHeaderNames.ACCESS_CONTROL_ALLOW_METHODS;
import static io.netty.handler.codec.http.HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN;
import static io.netty.handler.codec.http.HttpHeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS;
import static io.netty.handler.codec.http.HttpHeaderNames.ACCESS_CONTROL_MAX_AGE;
import static io.netty.handler.codec.http.HttpHeaderNames.ACCESS_CONTROL_REQUEST_HEADERS;
import static io.netty.handler.codec.http.HttpHeaderNames.AUTHORIZATION;
import static io.netty.handler.codec.http.HttpHeaderNames.HOST;
import static io.netty.handler.codec.http.HttpHeaderNames.ORIGIN;
import static io.netty.handler.codec.http.HttpHeaderNames.WWW_AUTHENTICATE;

import io.netty.handler.codec.http.HttpHeaders;
import io.swell.node.management.access.TokenFile;
import io.swell.shared.config.HttpSettings;
import io.swell.shared.config.ManagementSettings;
import java.util.List;
import java.util.Optional;

/**
 * Checks a request's token and its headers {@code Origin} and {@code Host}. The check of {@code Origin} stops web pages of other
 * sites from calling through a browser. The check of {@code Host} stops DNS rebinding.
 */
final class Guard {

    private static final String BEARER = "Bearer ";

    private final Optional<TokenFile> tokens;
    private final List<String> origins;
    private final boolean checksHost;

    /** @throws io.swell.shared.config.InvalidConfiguration if the token file cannot be used */
    Guard(HttpSettings settings) {
        this.tokens = settings.tokenFile().map(file -> TokenFile.open(file, TokenFile.Purpose.HTTP));
        this.origins = settings.allowedOrigins();
        this.checksHost = tokens.isEmpty() && !settings.isKnownToBeOpen();
    }

    boolean asksForTokens() {
        return tokens.isPresent();
    }

    /** @throws Problem if a page of a site that is not allowed has sent the request */
    void checkSite(HttpHeaders request) {
        String origin = request.get(ORIGIN);
        if (origin != null && !origins.contains(origin)) {
            throw Problem.refusal(403, "Origin", "must be in swell.http.allowed-origins", origin);
        }
        String host = request.get(HOST);
        if (checksHost && host != null && !ManagementSettings.isLoopback(withoutPort(host))) {
            throw Problem.refusal(
                    403,
                    "Host",
                    "must be localhost or 127.0.0.1, unless swell.http has a token-file or i-know-this-is-open",
                    host);
        }
    }

    private static String withoutPort(String host) {
        int colon = host.lastIndexOf(':');
        return colon > host.lastIndexOf(']') ? host.substring(0, colon) : host;
    }

    /** @throws Problem if a token is needed and the request has no valid one */
    void checkToken(HttpHeaders request) {
        if (tokens.isEmpty()) {
            return;
        }
        String given = request.get(AUTHORIZATION, "");
        if (!given.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            throw Problem.refusal(401, "a token is needed, as Authorization: Bearer TOKEN")
                    .with(WWW_AUTHENTICATE, "Bearer");
        }
        if (tokens.get().find(given.substring(BEARER.length()).strip()).isEmpty()) {
            throw Problem.refusal(401, "this token is not in swell.http.token-file")
                    .with(WWW_AUTHENTICATE, "Bearer error=\"invalid_token\"");
        }
    }

    /** Lets the page of an allowed site read the response (CORS). */
    void share(HttpHeaders request, HttpHeaders response) {
        String origin = request.get(ORIGIN);
        if (origin != null && origins.contains(origin)) {
            response.set(ACCESS_CONTROL_ALLOW_ORIGIN, origin)
                    .set(ACCESS_CONTROL_EXPOSE_HEADERS, "X-Request-Id, Retry-After");
        }
    }

    /** Answers a browser that asks whether its page may send a request. */
    static void allowPreflight(HttpHeaders request, HttpHeaders response) {
        response.set(ACCESS_CONTROL_ALLOW_METHODS, "GET, POST")
                .set(ACCESS_CONTROL_ALLOW_HEADERS, request.get(ACCESS_CONTROL_REQUEST_HEADERS, ""))
                .set(ACCESS_CONTROL_MAX_AGE, "600");
    }
}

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
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.swell.node.management.access.TokenFile;
import io.swell.node.management.access.Visitor;
import io.swell.shared.config.HttpSettings;
import io.swell.shared.config.ManagementSettings;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Checks a request's token and its headers {@code Origin} and {@code Host}. The check of {@code Origin} stops web pages of other
 * sites from calling through a browser. The check of {@code Host} stops DNS rebinding.
 */
final class Guard {

    /** The caller if the port needs no token. */
    static final Visitor ANYBODY = new Visitor(Visitor.Role.CALLER, "");

    private static final String BEARER = "Bearer ";
    private static final String BASIC = "Basic ";

    /** The characters of RFC 3986 for a host and its port, without those that a shell would interpret. */
    private static final Pattern HOST_NAME = Pattern.compile("[\\w.~%:\\[\\],-]{0,262}");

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

    /** @throws Problem if a page of a site that is not allowed has sent the request, or if it does not name one host */
    void checkSite(HttpRequest head) {
        HttpHeaders request = head.headers();
        List<String> hosts = request.getAll(HOST);
        if (hosts.isEmpty()
                ? head.protocolVersion().isKeepAliveDefault()
                : hosts.size() > 1 || !HOST_NAME.matcher(hosts.getFirst()).matches()) {
            throw Problem.refusal(
                    400, "Host", "must be one name or address", hosts.isEmpty() ? null : String.join(", ", hosts));
        }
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

    /**
     * The holder of the request's token.
     *
     * @throws Problem if a token is needed and the request has no valid one
     */
    Visitor callerOf(HttpHeaders request) {
        if (tokens.isEmpty()) {
            return ANYBODY;
        }
        String token = credentials(request, BEARER)
                .orElseThrow(() -> Problem.refusal(401, "a token is needed, as Authorization: Bearer TOKEN")
                        .with(WWW_AUTHENTICATE, "Bearer"));
        return tokens.get()
                .find(token)
                .orElseThrow(() -> Problem.refusal(401, "this token is not in swell.http.token-file")
                        .with(WWW_AUTHENTICATE, "Bearer error=\"invalid_token\""));
    }

    /**
     * The same for the descriptions of the methods, which also take the token as a password, since a browser can ask for that. Calls
     * do not: a browser would add the password to the requests of any page.
     */
    Visitor readerOf(HttpHeaders request, boolean asksBrowser) {
        try {
            return credentials(request, BASIC)
                    .map(Guard::password)
                    .flatMap(token -> tokens.flatMap(file -> file.find(token)))
                    .orElseGet(() -> callerOf(request));
        } catch (Problem noToken) {
            throw asksBrowser ? noToken.with(WWW_AUTHENTICATE, "Basic realm=\"Your token is the password\"") : noToken;
        }
    }

    private static Optional<String> credentials(HttpHeaders request, String scheme) {
        String given = request.get(AUTHORIZATION, "");
        return given.regionMatches(true, 0, scheme, 0, scheme.length())
                ? Optional.of(given.substring(scheme.length()).strip())
                : Optional.empty();
    }

    private static String password(String credentials) {
        try {
            String both = new String(Base64.getDecoder().decode(credentials), UTF_8);
            return both.substring(both.indexOf(':') + 1);
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    /** @throws Problem if the caller's token is limited to other deployments; it does not learn whether this one exists */
    static void checkDeployment(Visitor caller, Target target) {
        if (!caller.mayCall(target.deployment().name())) {
            throw Problem.refusal(
                            403, "this token may call only " + String.join(", ", new TreeSet<>(caller.deployments())))
                    .with(WWW_AUTHENTICATE, "Bearer error=\"insufficient_scope\"");
        }
    }

    /** Lets the page of an allowed site read the response (CORS). */
    void share(HttpHeaders request, HttpHeaders response) {
        String origin = request.get(ORIGIN);
        if (origin != null && origins.contains(origin)) {
            response.set(ACCESS_CONTROL_ALLOW_ORIGIN, origin)
                    .set(ACCESS_CONTROL_EXPOSE_HEADERS, "X-Request-Id, Retry-After, Content-Disposition");
        }
    }

    /** Answers a browser that asks whether its page may send a request. */
    static void allowPreflight(HttpHeaders request, HttpHeaders response) {
        response.set(ACCESS_CONTROL_ALLOW_METHODS, "GET, POST")
                .set(ACCESS_CONTROL_ALLOW_HEADERS, request.get(ACCESS_CONTROL_REQUEST_HEADERS, ""))
                .set(ACCESS_CONTROL_MAX_AGE, "600");
    }
}

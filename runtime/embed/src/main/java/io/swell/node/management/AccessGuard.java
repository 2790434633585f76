package io.swell.node.management;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.Authorization;
import akka.http.javadsl.model.headers.Cookie;
import akka.http.javadsl.model.headers.HttpCookiePair;
import akka.http.javadsl.model.headers.OAuth2BearerToken;
import akka.stream.javadsl.Flow;
import akka.util.ByteString;
import io.swell.node.management.access.TokenFile;
import io.swell.node.management.access.Visitor;
import java.util.Optional;

/**
 * Identifies the sender of a request by the token in its {@code Authorization} header or, from a browser, in its
 * cookie.
 */
final class AccessGuard {

    /** The cookie that {@link LoginPage} sets. */
    static final String COOKIE = "swell-token";

    private final Optional<TokenFile> tokens;

    /** @param tokens empty if requests need no token */
    AccessGuard(Optional<TokenFile> tokens) {
        this.tokens = tokens;
    }

    boolean asksForTokens() {
        return tokens.isPresent();
    }

    /**
     * The sender.
     *
     * @throws Refusal if a token is needed and the request has no valid one
     */
    Visitor visitor(HttpRequest request) {
        if (tokens.isEmpty()) {
            return Visitor.ANYBODY;
        }
        String token = token(request)
                .orElseThrow(() -> new Refusal(
                        StatusCodes.UNAUTHORIZED,
                        "a token is needed, as Authorization: Bearer TOKEN or with --token-file"));
        return find(token).orElseThrow(() -> new Refusal(StatusCodes.UNAUTHORIZED, "this token is not valid here"));
    }

    /** Ends a streamed response, such as server-sent events, when the request's token is no longer valid. */
    HttpResponse endWithToken(HttpRequest request, HttpResponse response) {
        Optional<String> token = token(request);
        return tokens.isEmpty() || !response.entity().isChunked()
                ? response
                : response.transformEntityDataBytes(Flow.of(ByteString.class)
                        .takeWhile(part -> token.flatMap(this::find).isPresent()));
    }

    /** The holder of the token; empty if it is not valid. */
    Optional<Visitor> find(String token) {
        return tokens.flatMap(file -> file.find(token));
    }

    private static Optional<String> token(HttpRequest request) {
        return bearer(request).or(() -> cookie(request));
    }

    private static Optional<String> bearer(HttpRequest request) {
        return request.getHeader(Authorization.class)
                .map(Authorization::credentials)
                .filter(OAuth2BearerToken.class::isInstance)
                .map(credentials -> ((OAuth2BearerToken) credentials).token());
    }

    private static Optional<String> cookie(HttpRequest request) {
        return request.getHeader(Cookie.class).flatMap(cookies -> {
            for (HttpCookiePair pair : cookies.getCookies()) {
                if (pair.name().equals(COOKIE)) {
                    return Optional.of(pair.value());
                }
            }
            return Optional.empty();
        });
    }
}

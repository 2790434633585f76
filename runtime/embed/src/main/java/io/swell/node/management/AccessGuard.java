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
import io.swell.node.management.access.LocalToken;
import io.swell.node.management.access.TokenFile;
import io.swell.node.management.access.Visitor;
import java.util.Optional;

/**
 * Identifies the sender of a request by the token in its {@code Authorization} header or, from a browser, in its
 * cookie, and refuses what the sender may not do.
 */
final class AccessGuard {

    /** The cookie that {@link LoginPage} sets. */
    static final String COOKIE = "swell-token";

    private final Optional<TokenFile> tokens;
    private final Optional<LocalToken> local;

    /**
     * With neither kind of token, everybody may do everything.
     *
     * @param tokens of which each request needs one
     * @param local which only changes and calls need
     */
    AccessGuard(Optional<TokenFile> tokens, Optional<LocalToken> local) {
        this.tokens = tokens;
        this.local = local;
    }

    /** Whether even reading needs a token. */
    boolean guardsReading() {
        return tokens.isPresent();
    }

    /** Whether changes need a token. */
    boolean guardsChanges() {
        return tokens.isPresent() || local.isPresent();
    }

    /**
     * The sender.
     *
     * @throws Refusal if reading needs a token and the request has no valid one
     */
    Visitor visitor(HttpRequest request) {
        if (!guardsChanges()) {
            return Visitor.ANYBODY;
        }
        Optional<Visitor> known = token(request).flatMap(this::find);
        if (known.isEmpty() && guardsReading()) {
            throw new Refusal(
                    StatusCodes.UNAUTHORIZED,
                    token(request).isEmpty()
                            ? "a token is needed, as Authorization: Bearer TOKEN or with --token-file"
                            : "this token is not valid here");
        }
        return known.orElse(Visitor.ANY_READER);
    }

    /**
     * Checks that the sender may give an order, and logs the attempt if not.
     *
     * @param subject for the audit log, such as {@code pool=general}
     * @param what such as {@code scale}
     * @throws Refusal if the sender may not
     */
    void requireOperator(HttpRequest request, Visitor visitor, String subject, String what) {
        if (visitor.mayOrder()) {
            return;
        }
        String action = CallRoutes.PATHS.contains(what) ? "call deployments" : "change anything";
        Refusal refusal = visitor.equals(Visitor.ANY_READER)
                ? new Refusal(StatusCodes.UNAUTHORIZED, "this node's token is needed to " + action + ". " + whereItIs())
                : new Refusal(StatusCodes.FORBIDDEN, visitor + " may not " + action + "; use an operator's token");
        AuditLog.orderedFor(request, visitor, subject, what, "", refusal.status());
        throw refusal;
    }

    private String whereItIs() {
        return local.flatMap(LocalToken::file)
                .map(file ->
                        "For the live page, open the link that `swell page` prints. Commands find the token if the node's user"
                                + " runs them on its machine; otherwise set SWELL_TOKEN to the content of " + file)
                .orElse("The node could not save it; set swell.management.token-file");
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
        return tokens.flatMap(file -> file.find(token)).or(() -> local.flatMap(own -> own.find(token)));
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

package io.swell.node.management;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The page where a person signs in with a token. A cookie keeps the token, since browsers send no {@code Authorization}
 * header for a page or server-sent events. Scripts cannot read the cookie, and requests from other sites do not have
 * it.
 *
 * <p>A node's own token is kept in the browser's local storage instead, and sent with changes alone. A cookie would also go to all other
 * ports of the machine, where programs of other users may listen. A link can have the token after {@code #}, which browsers send to
 * nobody.
 */
final class LoginPage {

    private static final String FIELD = "token=";
    private static final String PROBLEM = "{problem}";

    private final AccessGuard access;
    private final ActorSystem<?> system;
    private final String html = html();
    private final String policy = "default-src 'none'; style-src 'sha256-" + hashOf("style", html)
            + "'; script-src 'sha256-" + hashOf("script", html)
            + "'; connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    LoginPage(AccessGuard access, ActorSystem<?> system) {
        this.access = access;
        this.system = system;
    }

    /** Whether a browser requests a page, so that a form is a useful answer. */
    static boolean isFor(HttpRequest request) {
        return request.method().equals(HttpMethods.GET)
                && request.getHeader("Accept")
                        .filter(accepted -> accepted.value().contains("text/html"))
                        .isPresent();
    }

    /** Answers {@code GET /login}, {@code POST /login} and {@code POST /logout}. */
    CompletionStage<HttpResponse> answer(HttpRequest request) {
        if (request.method().equals(HttpMethods.GET)) {
            request.discardEntityBytes(system);
            return CompletableFuture.completedFuture(form(StatusCodes.OK, ""));
        }
        if (!request.method().equals(HttpMethods.POST)) {
            throw Refusal.onlyAllows(HttpMethods.POST, request.method());
        }
        return RequestBody.read(request, system)
                .thenApply(body -> request.getUri().path().equals("/logout")
                        ? redirect("/login", cookie(request, "") + "; Max-Age=0")
                        : login(request, body));
    }

    private HttpResponse login(HttpRequest request, String body) {
        String token = body.startsWith(FIELD) ? decoded(body.substring(FIELD.length())) : "";
        if (access.find(token).isEmpty()) {
            return form(StatusCodes.UNAUTHORIZED, "This token is not valid here.");
        }
        return access.guardsReading()
                ? redirect("/", cookie(request, token))
                : HttpResponse.create().withStatus(StatusCodes.NO_CONTENT);
    }

    /** @param problem a sentence; empty for none */
    HttpResponse form(StatusCode status, String problem) {
        return HttpResponse.create()
                .withStatus(status)
                .addHeader(RawHeader.create("Content-Security-Policy", policy))
                // With no-referrer, browsers would send the form with "Origin: null", which is refused.
                .addHeader(RawHeader.create("Referrer-Policy", "same-origin"))
                .withEntity(ContentTypes.TEXT_HTML_UTF8, html.replace(PROBLEM, problem));
    }

    private static HttpResponse redirect(String path, String cookie) {
        return HttpResponse.create()
                .withStatus(StatusCodes.SEE_OTHER)
                .addHeader(RawHeader.create("Location", path))
                .addHeader(RawHeader.create("Set-Cookie", cookie));
    }

    /** @param token valid, so that no character ends the cookie's value; or empty */
    private static String cookie(HttpRequest request, String token) {
        boolean isEncrypted = request.getHeader("X-Forwarded-Proto")
                .filter(protocol -> protocol.value().equals("https"))
                .isPresent();
        // Lax: a link in a chat or tracker opens the page without a new sign-in. No GET changes anything.
        return AccessGuard.COOKIE + "=" + token + "; Path=/; HttpOnly; SameSite=Lax" + (isEncrypted ? "; Secure" : "");
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8).strip();
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    private static String html() {
        try (InputStream in = Objects.requireNonNull(LoginPage.class.getResourceAsStream("login.html"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hashOf(String element, String html) {
        String content = html.split("</?" + element + ">", -1)[1];
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}

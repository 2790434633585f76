package io.swell.node.management;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.Host;
import akka.http.javadsl.model.headers.RawHeader;
import io.swell.shared.config.ManagementSettings;
import io.swell.shared.input.BadInput;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Refuses requests that pages of other sites send through a reader's browser, which can reach this endpoint while the
 * site cannot. The browser names the site in {@code Origin} if the request may change something. A site that lets its
 * own name resolve to this machine (DNS rebinding) is recognized by that name in {@code Host}.
 */
final class BrowserGuard {

    /** Other sites cannot embed a response, and browsers do not cache it. */
    private static final List<HttpHeader> HEADERS = List.of(
            RawHeader.create("Cross-Origin-Resource-Policy", "same-origin"),
            RawHeader.create("X-Content-Type-Options", "nosniff"),
            RawHeader.create("X-Frame-Options", "DENY"),
            RawHeader.create("Cache-Control", "no-store"));

    /**
     * Set by the page's scripts, since {@code Origin} does not match behind a proxy that changes {@code Host}, as nginx does by default.
     * For another site a browser sends it only after a CORS preflight, which this endpoint never allows.
     */
    private static final String OWN_PAGE = "X-Swell-Page";

    private final boolean checksHost;

    /**
     * A guard.
     *
     * @param checksHost whether {@code Host} must be a name of this machine. Not needed with a token file: browsers send the
     *     cookie only to the name that set it, and a proxy on this machine may pass on its own name
     */
    BrowserGuard(boolean checksHost) {
        this.checksHost = checksHost;
    }

    /**
     * Checks a request.
     *
     * @throws Refusal if a page of another site sent it
     */
    void check(HttpRequest request) {
        Optional<Host> host = request.getHeader(Host.class);
        request.getHeader("Origin")
                .map(origin -> origin.value())
                .filter(origin ->
                        !isOwn(origin, host) && request.getHeader(OWN_PAGE).isEmpty() && !isForScript(request))
                .ifPresent(origin -> {
                    throw refuse("Origin", "must be this endpoint: other sites may not use it", origin);
                });
        host.map(it -> it.host().address())
                .filter(name -> checksHost && !name.isEmpty() && !ManagementSettings.isLoopback(name))
                .ifPresent(name -> {
                    throw refuse("Host", "must be a name of this machine only, such as 127.0.0.1", name);
                });
    }

    /** Adds the headers that the response does not have yet. */
    static HttpResponse guarded(HttpResponse response) {
        return response.addHeaders(HEADERS.stream()
                .filter(header -> response.getHeader(header.name()).isEmpty())
                .toList());
    }

    /** Browsers request JavaScript modules with {@code Origin}, and a page cannot add a header. The files contain no data. */
    private static boolean isForScript(HttpRequest request) {
        return request.method().equals(HttpMethods.GET)
                && request.getUri().path().matches("/page/[\\w-]+\\.js");
    }

    private static boolean isOwn(String origin, Optional<Host> host) {
        return host.isPresent()
                && origin.toLowerCase(Locale.ROOT)
                        .replaceFirst("^https?://", "")
                        .equals(host.get().value().toLowerCase(Locale.ROOT));
    }

    private static Refusal refuse(String header, String rule, String value) {
        return new Refusal(StatusCodes.FORBIDDEN, BadInput.describe(header, rule, value));
    }
}

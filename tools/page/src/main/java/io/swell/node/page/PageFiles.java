package io.swell.node.page;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpCharsets;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.http.javadsl.model.headers.RawHeader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The files a browser needs for the page: resources of this package, and uPlot from its WebJar. It loads nothing else. */
final class PageFiles {

    private static final ContentType SCRIPT = MediaTypes.APPLICATION_JAVASCRIPT.toContentType(HttpCharsets.UTF_8);
    private static final ContentType STYLE = MediaTypes.TEXT_CSS.toContentType(HttpCharsets.UTF_8);
    private static final ContentType PICTURE = MediaTypes.IMAGE_SVG_XML.toContentType();

    /** Only what this endpoint serves may run or be asked, and no other site may put the page into a frame. */
    private static final List<HttpHeader> HEADERS = List.of(
            RawHeader.create(
                    "Content-Security-Policy",
                    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                            + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'"),
            RawHeader.create("X-Content-Type-Options", "nosniff"),
            RawHeader.create("Referrer-Policy", "no-referrer"),
            RawHeader.create("Cache-Control", "no-cache"));

    private PageFiles() {}

    /** The file of that name, if there is one. */
    static Optional<HttpResponse> response(String name) {
        if (!name.matches("[A-Za-z-]+\\.(html|js|css|svg)")) {
            return Optional.empty();
        }
        Optional<byte[]> content = switch (name) {
            case "uPlot.js" -> Optional.of(PlotLibrary.module().getBytes(StandardCharsets.UTF_8));
            case "uPlot.css" -> Optional.of(PlotLibrary.style().getBytes(StandardCharsets.UTF_8));
            default -> read(name);
        };
        return content.map(bytes -> HttpResponse.create().addHeaders(HEADERS).withEntity(type(name), bytes));
    }

    private static ContentType type(String name) {
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "js" -> SCRIPT;
            case "css" -> STYLE;
            case "svg" -> PICTURE;
            default -> ContentTypes.TEXT_HTML_UTF8;
        };
    }

    private static Optional<byte[]> read(String resource) {
        try (InputStream in = PageFiles.class.getResourceAsStream(resource)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

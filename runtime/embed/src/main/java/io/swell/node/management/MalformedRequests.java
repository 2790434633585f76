package io.swell.node.management;

import static io.swell.node.management.ManagementEndpoint.LOG;

import akka.event.LoggingAdapter;
import akka.http.ParsingErrorHandler;
import akka.http.javadsl.model.HttpResponse;
import akka.http.scaladsl.model.ErrorInfo;
import akka.http.scaladsl.model.StatusCode;
import akka.http.scaladsl.settings.ServerSettings;
import io.swell.shared.input.TraceLimit;

/** Answers malformed requests in JSON, like other refused ones. Only their number is logged; Akka would log each. */
public final class MalformedRequests extends ParsingErrorHandler {

    private static final TraceLimit WARNINGS = new TraceLimit();

    /** Called by Akka, for each connection. */
    public MalformedRequests() {}

    @Override
    public HttpResponse handle(StatusCode status, ErrorInfo error, LoggingAdapter log, ServerSettings settings) {
        synchronized (WARNINGS) {
            WARNINGS.next(System.nanoTime())
                    .ifPresent(leftOut ->
                            LOG.warn("management refused requests that are not HTTP requests={}", leftOut + 1));
        }
        return JsonResponses.error(status, error.summary());
    }
}

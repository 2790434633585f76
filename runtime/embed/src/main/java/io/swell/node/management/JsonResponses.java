package io.swell.node.management;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.node.management.view.ErrorView;
import io.swell.shared.text.Json;
import java.time.Duration;
import java.util.Optional;

/** Creates responses in JSON, one line each. */
public final class JsonResponses {

    private JsonResponses() {}

    public static HttpResponse ok(Record view) {
        return of(StatusCodes.OK, view);
    }

    /** The result of a command, with the field {@code warning} if the command is not saved. */
    static HttpResponse done(Record view, String warning) {
        ObjectNode fields = Json.MAPPER.valueToTree(view);
        return of(StatusCodes.OK, warning.isEmpty() ? fields : fields.put("warning", warning));
    }

    /**
     * An earlier answer, with its age in the header {@code Age} and the field {@code secondsOld}.
     *
     * @param absence for the field {@code withoutController}
     */
    static HttpResponse old(Record view, Duration age, Optional<String> absence) {
        ObjectNode fields = Json.MAPPER.valueToTree(view);
        absence.ifPresent(words -> fields.put("withoutController", words));
        return of(StatusCodes.OK, fields.put("secondsOld", age.toSeconds()))
                .addHeader(RawHeader.create("Age", Long.toString(age.toSeconds())));
    }

    static HttpResponse error(StatusCode status, String sentence) {
        return of(status, new ErrorView(sentence));
    }

    private static HttpResponse of(StatusCode status, Object view) {
        try {
            return HttpResponse.create()
                    .withStatus(status)
                    .withEntity(ContentTypes.APPLICATION_JSON, Json.MAPPER.writeValueAsString(view) + "\n");
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a view is always JSON", e);
        }
    }
}

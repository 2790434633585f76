package io.swell.node.management;

import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.japi.pf.PFBuilder;
import akka.stream.javadsl.JavaFlowSupport;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.swell.handle.RequestFailure;
import io.swell.service.outside.JsonStream;
import io.swell.service.outside.OutsideReply;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.service.BinaryKind;
import io.swell.shared.protocol.service.SplitJson;
import io.swell.shared.text.Failures;
import org.jspecify.annotations.Nullable;

/** The JSON with which the operators' endpoint answers a call: one line, or one for each element of a stream. */
final class CallAnswers {

    /** Older versions of the library have another name for it. */
    private static final StatusCode UNPROCESSABLE_CONTENT = StatusCodes.get(422);

    /** @param stream null unless the lines follow */
    record CallAnswer(
            StatusCode status, String json, @Nullable JsonStream stream) {

        CallAnswer(StatusCode status, String json) {
            this(status, json, null);
        }

        ByteString line() {
            return CallAnswers.line(json);
        }

        /** A stream ends with a line that has {@code end} or {@code error}, so a reader notices if it is cut off. */
        Source<ByteString, ?> lines() {
            if (stream == null) {
                return Source.single(line());
            }
            return JavaFlowSupport.Source.fromPublisher(
                            stream.read(element -> valueOf("element", element), InStream::new))
                    .concat(Source.single("{\"end\":true}"))
                    .recover(new PFBuilder<Throwable, String>()
                            .matchAny(CallAnswers::failed)
                            .build())
                    .map(CallAnswers::line);
        }
    }

    /** An exception of a stream that is an answer. */
    @SuppressWarnings("serial") // never serialized
    private static final class InStream extends RuntimeException {
        private final String json;

        InStream(JsonCall.Reply reply) {
            super(null, null, false, false);
            this.json = threw(OutsideReply.ExpectedException.in(reply));
        }
    }

    private CallAnswers() {}

    static CallAnswer of(OutsideReply reply, boolean isExample) {
        return switch (reply) {
            case OutsideReply.Result result ->
                new CallAnswer(StatusCodes.OK, isExample ? result.value().json() : valueOf("response", result.value()));
            case JsonStream stream -> new CallAnswer(StatusCodes.OK, "", stream);
            case OutsideReply.ExpectedException thrown -> new CallAnswer(UNPROCESSABLE_CONTENT, threw(thrown));
            case OutsideReply.WrongInput wrong ->
                new CallAnswer(StatusCodes.BAD_REQUEST, error(wrong.why()).toString());
            case OutsideReply.NoSuchMethod unknown ->
                new CallAnswer(StatusCodes.BAD_REQUEST, error(unknown.why()).toString());
        };
    }

    static String failed(Throwable failure) {
        if (failure instanceof InStream thrown) {
            return thrown.json;
        }
        ObjectNode error = error(Failures.message(failure));
        return (failure instanceof RequestFailure call
                        ? error.put("kind", call.kind().name())
                        : error)
                .toString();
    }

    private static String valueOf(String field, SplitJson value) {
        return "{\"" + field + "\":" + value.json() + (value.kind() == BinaryKind.NONE ? "}" : ",\"isFile\":true}");
    }

    private static String threw(OutsideReply.ExpectedException thrown) {
        return error(thrown.type() + ": " + thrown.message())
                .put("exception", thrown.type())
                .putRawValue("fields", new RawValue(thrown.fields()))
                .toString();
    }

    static ObjectNode error(String sentence) {
        return JsonNodeFactory.instance.objectNode().put("error", sentence);
    }

    private static ByteString line(String json) {
        return ByteString.fromString(json + "\n");
    }
}

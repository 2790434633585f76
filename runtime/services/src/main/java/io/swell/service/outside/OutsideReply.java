package io.swell.service.outside;

import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.service.SplitJson;

/** What a replica has answered to a call from outside. */
public sealed interface OutsideReply
        permits OutsideReply.Result,
                OutsideReply.ExpectedException,
                OutsideReply.WrongInput,
                OutsideReply.NoSuchMethod,
                JsonStream {

    record Result(SplitJson value) implements OutsideReply {}

    /**
     * An exception that is an answer.
     *
     * @param type the simple name of its class
     * @param fields a JSON object
     */
    record ExpectedException(String type, String message, String fields, int status) implements OutsideReply {

        public static ExpectedException in(JsonCall.Reply reply) {
            int status = reply.status() == 0 ? JsonCall.Reply.DEFAULT_STATUS : reply.status();
            return new ExpectedException(reply.thrown(), reply.refusal(), reply.json(), status);
        }
    }

    /** The request does not fit the method, which has not run. */
    record WrongInput(int status, String why) implements OutsideReply {}

    /** No replica that was tried has the method. */
    record NoSuchMethod(String why) implements OutsideReply {}
}

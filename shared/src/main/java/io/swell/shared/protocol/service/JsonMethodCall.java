package io.swell.shared.protocol.service;

import io.swell.shared.protocol.JsonCall;
import java.util.regex.Pattern;

/** A {@link JsonCall} for one method, answered with a {@link JsonCall.Reply}. */
public record JsonMethodCall(String method, JsonCall call) implements MethodCall, Declinable {

    /** The rule for names, as error messages state it. Names appear in logs and spans. */
    public static final String RULE = "must be named with 1 to 128 letters, digits, _ or $";

    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_$]{1,128}");

    public static boolean isName(String method) {
        return NAME.matcher(method).matches();
    }

    @Override
    public boolean isDeclinedBy(Object response) {
        return call.isDeclinedBy(response);
    }

    /** The request for a method; the call itself if the name is empty. */
    public static Object of(String method, JsonCall call) {
        return method.isEmpty() ? call : new JsonMethodCall(method, call);
    }
}

package io.swell.node.management;

import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.OrderAnswer;
import java.util.Optional;

/** A refused request, with the reason for its sender. */
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // never serialized
    private final StatusCode status;

    @SuppressWarnings("serial") // never serialized
    private final Optional<HttpMethod> allowed;

    public Refusal(StatusCode status, String sentence) {
        this(status, sentence, Optional.empty());
    }

    private Refusal(StatusCode status, String sentence, Optional<HttpMethod> allowed) {
        super(sentence, null, false, false);
        this.status = status;
        this.allowed = allowed;
    }

    public static Refusal onlyAllows(HttpMethod allowed, HttpMethod used) {
        return new Refusal(
                StatusCodes.METHOD_NOT_ALLOWED,
                BadInput.describe("method", "must be " + allowed.value(), used.value()),
                Optional.of(allowed));
    }

    public static Refusal badRequest(String key, String rule, Object value) {
        return new Refusal(StatusCodes.BAD_REQUEST, BadInput.describe(key, rule, value));
    }

    public static Refusal notDeployed(DeploymentId deployment) {
        return new Refusal(
                StatusCodes.NOT_FOUND, OrderAnswer.notDeployed(deployment).objection());
    }

    StatusCode status() {
        return status;
    }

    /** The allowed method, if the request had another. */
    Optional<HttpMethod> allowed() {
        return allowed;
    }

    String sentence() {
        return String.valueOf(getMessage());
    }
}

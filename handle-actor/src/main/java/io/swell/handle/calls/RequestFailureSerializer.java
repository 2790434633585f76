package io.swell.handle.calls;

import akka.actor.ExtendedActorSystem;
import akka.serialization.SerializerWithStringManifest;
import akka.serialization.jackson.JacksonObjectMapperProvider;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.handle.RequestFailure;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.jackson.JacksonParts;
import io.swell.shared.protocol.RequestOutcome.Cancelled;
import io.swell.shared.protocol.RequestOutcome.Expired;
import io.swell.shared.protocol.RequestOutcome.Failure;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import io.swell.shared.protocol.RequestOutcome.Rejected;
import io.swell.shared.protocol.RequestOutcome.ReplicaDied;
import io.swell.shared.protocol.service.Thrown;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Lets a {@link RequestFailure} reach a {@code replyTo} on another node, as the error of a {@code StatusReply}. The manifest is its kind.
 * Its cause arrives as a stand-in, so that no name in a message loads a class.
 */
final class RequestFailureSerializer extends SerializerWithStringManifest {

    private static final int IDENTIFIER = 7304;

    private final ExtendedActorSystem system;

    RequestFailureSerializer(ExtendedActorSystem system) {
        this.system = system;
    }

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object message) {
        return ((RequestFailure) message).kind().name();
    }

    @Override
    public byte[] toBinary(Object message) {
        RequestFailure failure = (RequestFailure) message;
        try {
            return mapper().writeValueAsBytes(fieldsOf(failure.failure()).put("requestId", failure.requestId()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ObjectNode fieldsOf(Failure failure) {
        ObjectNode out = mapper().createObjectNode().put("begun", failure.begun());
        switch (failure) {
            case Rejected it -> {
                out.put("deployment", it.deployment().name())
                        .put("why", it.why())
                        .put("limit", it.maxQueuedRequests());
                it.retryAfter().ifPresent(time -> out.put("time", time.toString()));
            }
            case Expired it -> {
                out.put("deployment", it.deployment().name()).put("why", it.why());
                out.put("time", it.timeout().toString());
            }
            case Cancelled it -> out.put("deployment", it.deployment().name());
            case ReplicaDied it -> {
                out.put("deployment", it.replica().deployment().name());
                out.put("replica", it.replica().suffix());
            }
            case NotRunning it -> out.put("deployment", it.deployment().name()).put("why", it.why());
            case HandlerFailed it -> {
                out.put("deployment", it.deployment().name())
                        .put("why", it.error())
                        .put("errorType", it.errorType());
                it.cause().ifPresent(cause -> out.putPOJO("cause", describe(cause)));
            }
        }
        return out;
    }

    private static Thrown describe(Throwable cause) {
        Thrown thrown = cause instanceof Thrown.StandIn standIn ? standIn.thrown() : Thrown.of(cause);
        return new Thrown(thrown.classes(), thrown.message(), thrown.frames(), thrown.cause());
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        try {
            JsonNode in = mapper().readTree(bytes);
            return new RequestFailure(
                    failureOf(RequestFailure.Kind.valueOf(manifest), in),
                    in.path("requestId").asText());
        } catch (IOException | RuntimeException e) {
            throw new NotSerializableException("a RequestFailure cannot be read: " + e.getMessage());
        }
    }

    private Failure failureOf(RequestFailure.Kind kind, JsonNode in) {
        DeploymentId deployment = new DeploymentId(in.path("deployment").asText());
        String why = in.path("why").asText();
        boolean begun = in.path("begun").asBoolean();
        Optional<Duration> time = Optional.ofNullable(in.get("time")).map(it -> Duration.parse(it.asText()));
        Optional<Throwable> cause = Optional.ofNullable(in.get("cause"))
                .map(it -> mapper().convertValue(it, Thrown.class).standIn());
        return switch (kind) {
            case QUEUE_FULL -> new Rejected(deployment, in.path("limit").asInt(), why, time);
            case TIMEOUT -> new Expired(deployment, time.orElseThrow(), begun, why);
            case CANCELLED -> new Cancelled(deployment, begun);
            case REPLICA_LOST ->
                new ReplicaDied(new ReplicaId(deployment, in.path("replica").asText()));
            case NOT_RUNNING -> new NotRunning(deployment, why, begun);
            case HANDLER_FAILED ->
                new HandlerFailed(deployment, in.path("errorType").asText(), why, cause);
        };
    }

    private ObjectMapper mapper() {
        return JacksonObjectMapperProvider.get(system).getOrCreate("swell-cbor", Optional.of(JacksonParts.cbor()));
    }
}

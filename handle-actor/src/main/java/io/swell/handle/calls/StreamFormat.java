package io.swell.handle.calls;

import io.swell.handle.RequestFailure;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.RequestOutcome.ReplicaDied;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.StreamCall.Opened;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.transport.StreamReader;
import java.io.NotSerializableException;
import org.jspecify.annotations.Nullable;

/** Converts a stream's failure into the exception that its call would have thrown, and tells interceptors how the stream ended. */
public final class StreamFormat<T> implements StreamReader.Format<T> {

    /** What differs between the streams of handlers and those of services. */
    public interface Content<T> {
        T element(TypedValue element) throws NotSerializableException;

        /** The error for a failure, or else for a response that is no part of a stream. */
        Throwable error(@Nullable Object response, @Nullable Throwable failure);
    }

    private final DeploymentId deployment;
    private final String requestId;
    private final Content<T> content;
    private final @Nullable InterceptedCall intercepted;

    public StreamFormat(
            DeploymentId deployment, String requestId, Content<T> content, @Nullable InterceptedCall intercepted) {
        this.deployment = deployment;
        this.requestId = requestId;
        this.content = content;
        this.intercepted = intercepted;
    }

    @Override
    public T element(TypedValue element) throws NotSerializableException {
        return content.element(element);
    }

    @Override
    public Throwable failed(RequestFailed failure) {
        HandlerFailed why = new HandlerFailed(
                deployment,
                failure.errorType(),
                failure.message(),
                failure.thrown().map(Thrown::standIn));
        return instead(null, new RequestFailure(why, requestId));
    }

    @Override
    public Throwable lost(Opened stream) {
        return instead(
                null, new RequestFailure(new ReplicaDied(new ReplicaId(deployment, stream.replica())), requestId));
    }

    @Override
    public Throwable instead(@Nullable Object response, @Nullable Throwable failure) {
        if (intercepted != null) {
            intercepted.end(failure);
        }
        return content.error(response, failure);
    }

    @Override
    public void ended(boolean isComplete) {
        if (intercepted != null) {
            intercepted.endStream(isComplete);
        }
    }
}

package io.swell.node.management;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import io.swell.shared.config.SwellSettings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Further routes of the endpoint, such as a page: found with {@link java.util.ServiceLoader} and started with the
 * endpoint.
 */
public interface ManagementPart {

    /** Starts the part in this process. */
    Answers start(ActorSystem<?> system, SwellSettings settings, ControllerClient controller);

    /**
     * The routes of the part. Requests from pages of other sites are refused before. Viewers may use all routes, so
     * they must not change anything.
     */
    interface Answers {

        /**
         * Answers a request; the answer may fail with a {@link Refusal}. Empty if the part does not have this path.
         *
         * @param path its segments: a and b for {@code /a/b}, one empty segment for {@code /}
         */
        Optional<CompletionStage<HttpResponse>> answer(HttpRequest request, List<String> path);
    }
}

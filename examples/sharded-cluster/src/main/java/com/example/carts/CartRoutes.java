package com.example.carts;

import static akka.http.javadsl.server.Directives.complete;
import static akka.http.javadsl.server.Directives.onComplete;
import static akka.http.javadsl.server.Directives.path;
import static akka.http.javadsl.server.Directives.post;
import static akka.http.javadsl.server.PathMatchers.segment;

import akka.actor.typed.ActorSystem;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Serves {@code POST /carts/ID/ITEM}. */
final class CartRoutes {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    static void serve(ActorSystem<?> system) {
        Config config = system.settings().config();
        Route route = post(
                () -> path(segment("carts").slash(segment()).slash(segment()), (id, item) -> add(system, id, item)));
        Http.get(system)
                .newServerAt(config.getString("carts.host"), config.getInt("carts.port"))
                .bind(route)
                .whenComplete((binding, failure) -> {
                    if (failure == null) {
                        binding.addToCoordinatedShutdown(TIMEOUT, system);
                    } else {
                        system.log().error("Cannot open the port", failure);
                        system.terminate();
                    }
                });
    }

    private static Route add(ActorSystem<?> system, String id, String item) {
        CompletionStage<Cart.Total> total = ClusterSharding.get(system)
                .entityRefFor(Cart.TYPE, id)
                .ask(replyTo -> new Cart.Add(item, replyTo), TIMEOUT);
        return onComplete(
                total,
                result -> result.isSuccess()
                        ? complete(result.get().cents() + " cents\n")
                        : complete(StatusCodes.GATEWAY_TIMEOUT, "the cart did not answer\n"));
    }
}

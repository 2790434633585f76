package io.swell.node.management;

import akka.NotUsed;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.KillSwitches;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Source;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Limits the number of idle connections: a further one closes the connection that has been idle longest. */
final class IdleConnections {

    /** Time for the first request of a connection. */
    static final Duration FIRST_REQUEST_TIMEOUT = Duration.ofSeconds(5);

    static final int MOST_IDLE = 64;

    private final Function<HttpRequest, CompletionStage<HttpResponse>> answer;
    private final Set<Connection> idle = new LinkedHashSet<>();

    private static final class Connection {
        private final SharedKillSwitch end = KillSwitches.shared("management-connection");
        private boolean hasEnded;
    }

    /** @param answer to each request; never fails */
    IdleConnections(Function<HttpRequest, CompletionStage<HttpResponse>> answer) {
        this.answer = answer;
    }

    /** The flow of a new connection. */
    Flow<HttpRequest, HttpResponse, NotUsed> open(Duration firstRequestTimeout) {
        Connection connection = new Connection();
        becomesIdle(connection);
        return Flow.of(HttpRequest.class)
                .via(connection.end.flow())
                .initialTimeout(firstRequestTimeout)
                .recoverWithRetries(1, TimeoutException.class, Source::empty) // closes, logs nothing
                .<HttpResponse>mapAsync(1, request -> {
                    becomesBusy(connection);
                    return answer.apply(request).whenComplete((response, failure) -> becomesIdle(connection));
                })
                .watchTermination((notUsed, ended) -> {
                    ended.whenComplete((done, failure) -> ends(connection));
                    return notUsed;
                });
    }

    private synchronized void becomesIdle(Connection connection) {
        if (connection.hasEnded) {
            return;
        }
        idle.add(connection);
        if (idle.size() > MOST_IDLE) {
            Iterator<Connection> longest = idle.iterator();
            longest.next().end.shutdown();
            longest.remove();
        }
    }

    private synchronized void becomesBusy(Connection connection) {
        idle.remove(connection);
    }

    private synchronized void ends(Connection connection) {
        connection.hasEnded = true;
        idle.remove(connection);
    }
}

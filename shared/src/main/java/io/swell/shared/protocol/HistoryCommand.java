package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.ServiceTimes;
import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.ReplayHistory;
import java.util.List;

/** Everything a {@code HistoryActor} accepts. */
@InternalApi
public sealed interface HistoryCommand {

    /** Name of the actor, a system actor of every process that may host the controller. */
    String ACTOR_NAME = "swell-history";

    /**
     * Requests the last hour of deployments, or a part of it.
     *
     * @param deployments no more than fit into an answer; empty for all
     * @param after only deployments after this name, if all are requested
     * @param stepMillis length of the steps, a multiple of two seconds; {@link #AS_KEPT} for two parts, the second with
     *     the last minutes in finer steps
     * @param steps number of steps up to now; several start at multiples of their length, a single one ends now
     */
    record GetHistory(
            List<DeploymentId> deployments, String after, int stepMillis, int steps, ActorRef<HistoryAnswer> replyTo)
            implements HistoryCommand, WireMessage {

        /** The steps as they are stored. */
        public static final int AS_KEPT = 0;

        /** In place of the number of steps, with {@link #AS_KEPT}. */
        private static final int WITH_REPLAY = -1;

        /** Requests the steps as they are stored, and the {@link ReplayHistory}. */
        public static GetHistory forReplay(DeploymentId deployment, ActorRef<HistoryAnswer> replyTo) {
            return new GetHistory(List.of(deployment), "", AS_KEPT, WITH_REPLAY, replyTo);
        }

        public boolean wantsReplay() {
            return stepMillis == AS_KEPT && steps == WITH_REPLAY;
        }
    }

    /**
     * History from another process.
     *
     * @param copies from the controller's process, in case the controller fails over to this one
     * @param replays likewise
     * @param served from a process that calls deployments
     */
    record KeepCopy(
            List<DeploymentHistory> copies,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<ReplayHistory> replays,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<Served> served)
            implements HistoryCommand, WireMessage {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES) // without it, Jackson 2.13 and 2.14 ignore nulls = AS_EMPTY
        public KeepCopy {}
    }

    /** Service times of the requests that ended in one process within the last {@code millis}. */
    record Served(long millis, List<ServiceTimes> deployments) {}

    /** Messages of the process itself. They never leave the JVM. */
    non-sealed interface Local extends HistoryCommand {}
}

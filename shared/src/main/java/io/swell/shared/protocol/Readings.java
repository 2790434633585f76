package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.load.EdgeUse;
import io.swell.shared.load.ErrorCounts;
import io.swell.shared.load.HoldUp;
import io.swell.shared.load.PoolReading;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.load.Unexplained;
import io.swell.shared.protocol.ControllerCommand.HostMetrics;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import java.util.List;

/**
 * What a process reports beside its load, in the same message.
 *
 * @param offers those that are new or have changed; the others hold for as long as the process reports
 * @param servers readings since the last report, oldest first
 * @param host the latest round of the replica host's metrics, if it is new
 * @param canaries the latest counts of each
 * @param unexplained requests since the last report
 * @param pools the latest reading of each deployment, if it is new
 * @param edges those that have had calls since the last report
 * @param errors since the last report
 * @param holdUps since the last report
 * @param routers since the last report
 */
@InternalApi
public record Readings(
        List<BacklogOffer> offers,
        List<ServerUse> servers,
        List<HostMetrics> host,
        List<CanaryReading> canaries,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Unexplained> unexplained,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<PoolReading> pools,

        @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<EdgeUse> edges,

        @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<ErrorCounts> errors,

        @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<HoldUp> holdUps,

        @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<RouterNeeds> routers)
        implements WireMessage {

    public static final Readings NONE = new Readings(
            List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
            List.of());

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public Readings {}

    /** With nothing but hold-ups. */
    public static Readings of(List<HoldUp> holdUps) {
        return new Readings(
                List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), holdUps,
                List.of());
    }
}

package io.swell.shared.protocol.routes;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.shared.config.BatchConfig;
import io.swell.shared.config.RoutingConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.jackson.JacksonParts;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.routes.ReplicaPlace.Located;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * One deployment's part of a routing update, in CBOR, encoded once for all processes. The update contains the paths for
 * the numbers of parents.
 */
public final class RoutesPiece {

    private static final ObjectMapper CBOR =
            new ObjectMapper(JacksonParts.cbor()).enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    /**
     * A decoded piece.
     *
     * @param warming the rows of the added replicas that warm up; a third CBOR value if there are any
     */
    record Content(RoutesColumns columns, RoutingLimits limits, BitSet warming) {}

    /**
     * A second CBOR value after the columns, left out if it is the default and the last. Older nodes would refuse further columns.
     *
     * @param hedgePercentile 0 for none
     * @param batchSize 0 for none
     * @param mostBusyActors 0 for no limit; nodes of 0.11 ignore it, and {@code atMaximum}
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Trailer(
            boolean idempotent,
            double retryBudget,
            int hedgePercentile,
            boolean avoidOutliers,
            int batchSize,
            long batchWaitNanos,
            boolean http,
            boolean statelessBroadcasts,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int mostBusyActors,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean atMaximum,
            BroadcastHold hold) {

        static Trailer of(RoutingLimits limits) {
            RoutingConfig routing = limits.routing();
            return new Trailer(
                    routing.idempotent(),
                    routing.retryBudget(),
                    routing.hedgePercentile().orElse(0),
                    routing.avoidOutliers(),
                    routing.batch().maxSize().orElse(0),
                    routing.batch().maxWait().toNanos(),
                    routing.http(),
                    routing.statelessBroadcasts(),
                    limits.mostBusyActors(),
                    limits.atMaximum(),
                    limits.hold());
        }

        RoutingConfig routing() {
            return new RoutingConfig(
                    idempotent,
                    retryBudget,
                    hedgePercentile == 0 ? OptionalInt.empty() : OptionalInt.of(hedgePercentile),
                    avoidOutliers,
                    batchSize == 0
                            ? BatchConfig.DEFAULT
                            : new BatchConfig(Optional.of(batchSize), Duration.ofNanos(batchWaitNanos)),
                    http,
                    statelessBroadcasts);
        }
    }

    private final byte[] cbor;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    RoutesPiece(byte[] cbor) {
        this.cbor = cbor;
    }

    /**
     * Encodes a piece.
     *
     * @param complete whether {@code added} is the whole list; otherwise {@code added} and {@code removed} are changes
     */
    public static RoutesPiece of(
            DeploymentId deployment,
            Availability availability,
            String detail,
            RoutingLimits limits,
            boolean complete,
            List<Located> added,
            List<ReplicaId> removed) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            CBOR.writeValue(
                    bytes, RoutesColumns.of(deployment, availability, detail, limits, complete, added, removed));
            BitSet warming = new BitSet();
            for (int row = 0; row < added.size(); row++) {
                warming.set(row, added.get(row).warming());
            }
            if (!limits.routing().equals(RoutingConfig.DEFAULT)
                    || limits.mostBusyActors() > 0
                    || limits.atMaximum()
                    || limits.hold() != BroadcastHold.NONE
                    || !warming.isEmpty()) {
                CBOR.writeValue(bytes, Trailer.of(limits));
            }
            if (!warming.isEmpty()) {
                CBOR.writeValue(bytes, warming.toByteArray());
            }
            return new RoutesPiece(bytes.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException("routes of " + deployment + " cannot be encoded", e);
        }
    }

    /** Its size in an update, without the paths of parents. */
    public int bytes() {
        return cbor.length;
    }

    /** Decodes it, or throws an {@link IllegalArgumentException} if it is damaged. */
    public Content content() {
        try (JsonParser values = CBOR.createParser(cbor)) {
            RoutesColumns columns = CBOR.readValue(values, RoutesColumns.class);
            Trailer trailer = values.nextToken() == null ? null : CBOR.readValue(values, Trailer.class);
            return new Content(
                    columns,
                    trailer == null
                            ? columns.limits(RoutingConfig.DEFAULT)
                            : columns.limits(trailer.routing())
                                    .withMostBusyActors(trailer.mostBusyActors())
                                    .withAtMaximum(trailer.atMaximum())
                                    .withHold(trailer.hold()),
                    values.nextToken() == null ? new BitSet() : BitSet.valueOf(values.getBinaryValue()));
        } catch (IOException e) {
            throw new IllegalArgumentException("routes cannot be read", e);
        }
    }

    @JsonValue
    byte[] toWire() {
        return cbor;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RoutesPiece piece && Arrays.equals(cbor, piece.cbor);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(cbor);
    }

    @Override
    public String toString() {
        return "routes of " + content().columns().deployment() + ", " + cbor.length + " bytes";
    }
}

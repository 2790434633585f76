package io.swell.node;

import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.node.checks.ScalaBuilds;
import io.swell.node.libraries.LibraryVersions;
import io.swell.node.providers.PreparedStart;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.jackson.JacksonParts;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.DirectoryCommand.RoutingUpdate;
import io.swell.shared.protocol.NotableRequests;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.WireMessage;
import io.swell.shared.protocol.routes.RoutesPiece;
import io.swell.shared.protocol.routes.RoutesReader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out whether the libraries on the class path can write and read messages. A service that declares Akka or Jackson itself
 * may bring versions that cannot, and then its calls would time out without a cause.
 *
 * <p>{@code swell doctor} calls this class in the jars of a service, which may have another version of Swell. So it must keep its name.
 */
@InternalApi
public final class Libraries {

    private Libraries() {}

    /**
     * Writes and reads messages that need all of what Swell uses.
     *
     * @throws IllegalStateException if that fails; names the versions there are and those that Swell needs
     */
    public static void requireWorking(ActorSystem<?> system) {
        PreparedStart.requireCurrent();
        ScalaBuilds.requireOne();
        LibraryVersions.require(system.settings().config());
        require(system, () -> {
            roundTrip(system, NotableRequests.NONE);
            RoutesPiece piece = RoutesPiece.of(
                    new DeploymentId("sample"),
                    Availability.DEPLOYED,
                    "",
                    new RoutingLimits(1, 1, Optional.empty()),
                    true,
                    List.of(),
                    List.of());
            var update = new RoutingUpdate(Term.NONE, 1, true, List.of(), List.of(piece));
            return new RoutesReader(ActorRefResolver.get(system)).read((RoutingUpdate) roundTrip(system, update));
        });
    }

    /** Runs something that works only with the right libraries. */
    static void require(ActorSystem<?> system, Callable<?> sample) {
        try {
            sample.call();
        } catch (Exception | LinkageError e) {
            throw new IllegalStateException(
                    "the class path has Akka " + system.settings().config().getString("akka.version") + ", Jackson "
                            + jackson() + " and Scala " + scala.util.Properties.versionNumberString()
                            + ", with which Swell cannot write or read its messages; it needs Jackson 2.13 or newer, with all"
                            + " modules in one version: import jackson-bom, or io.swell:swell-bom, which sets all versions",
                    e);
        }
    }

    private static Object roundTrip(ActorSystem<?> system, WireMessage message) {
        Serialization serialization = SerializationExtension.get(system);
        Serializer serializer = serialization.findSerializerFor(message);
        return serialization
                .deserialize(
                        serialization.serialize(message).get(),
                        serializer.identifier(),
                        Serializers.manifestFor(serializer, message))
                .get();
    }

    /** Its version; several if its parts differ. */
    private static String jackson() {
        return Stream.of(
                        new JsonFactory().version(),
                        new ObjectMapper().version(),
                        JacksonParts.cbor().version())
                .map(Object::toString)
                .distinct()
                .collect(Collectors.joining(" with "));
    }
}

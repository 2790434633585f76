package io.swell.shared.transport;

import akka.actor.typed.ActorSystem;
import akka.serialization.jackson.JacksonObjectMapperProvider;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.shared.jackson.JacksonParts;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.PusherCommand;
import java.util.List;
import java.util.Optional;

/**
 * Builds Jackson's codecs for the messages by which a new host gets its first replica. Artery would otherwise build them on the thread
 * that also carries the heartbeats.
 */
public final class HostCodecs {

    private static final List<Class<?>> MESSAGES = List.of(
            HostCommand.IntroduceController.class,
            ControllerCommand.HostReport.class,
            HostCommand.ReportReceived.class,
            PusherCommand.ReportAcknowledged.class,
            HostCommand.StartReplica.class,
            ControllerCommand.HostMetrics.class,
            DirectoryCommand.RoutingUpdate.class,
            HandleCommand.PaceChanged.class);

    private HostCodecs() {}

    /** Blocks for some tenths of a second. */
    public static void build(ActorSystem<?> system) {
        ObjectMapper mapper =
                JacksonObjectMapperProvider.get(system).getOrCreate("swell-cbor", Optional.of(JacksonParts.cbor()));
        for (Class<?> message : MESSAGES) {
            mapper.readerFor(message);
            mapper.writerFor(message);
        }
    }
}

package io.swell.shared.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRefResolver;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.routes.ReplicaPlace;
import io.swell.shared.protocol.routes.ReplicaPlace.Parent;
import io.swell.shared.protocol.routes.RoutesReader;
import io.swell.shared.protocol.service.BinaryKind;
import io.swell.shared.protocol.service.SplitJson;
import java.io.NotSerializableException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Every message between JVMs arrives as it was sent, with the serialization that a node has by default. */
class WireRoundTripTest {

    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final Serialization SERIALIZATION = SerializationExtension.get(KIT.system());
    private static final List<WireMessage> SAMPLES = samples();

    private static final List<Class<?>> PROTOCOLS = List.of(
            TransferMessage.class,
            ControllerCommand.class,
            DirectoryCommand.class,
            HandleCommand.class,
            HistoryCommand.class,
            HostCommand.class,
            LargeMessage.class,
            PusherCommand.class,
            ReplicaCommand.class,
            RequestsCommand.class,
            SeedCommand.class);

    private static List<WireMessage> samples() {
        try {
            return new WireSamples(KIT, SERIALIZATION).all();
        } catch (NotSerializableException e) {
            throw new AssertionError(e);
        }
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void everyMessageArrivesAsItWasSent() throws Exception {
        for (WireMessage sample : SAMPLES) {
            assertThat(Spelled.out(roundTrip(sample))).isEqualTo(Spelled.out(sample));
        }
    }

    @Test
    void thereIsASampleOfEveryMessage() {
        Set<Class<?>> messages = PROTOCOLS.stream()
                .flatMap(protocol -> Stream.of(protocol.getPermittedSubclasses()))
                .filter(WireMessage.class::isAssignableFrom)
                .collect(Collectors.toSet());
        messages.add(StatusPage.class);
        messages.add(OrderAnswer.class);
        messages.add(ChangeAnswer.class);
        messages.add(IntervalAnswer.class);
        messages.add(PoolAnswer.class);
        messages.add(DeploymentAnswer.class);
        messages.add(HostsAnswer.class);
        messages.add(RemovedAnswer.class);
        messages.add(ConfigurationAnswer.class);
        messages.add(HistoryAnswer.class);
        messages.add(NotableRequests.class);
        messages.add(GetEntityTypes.class);
        messages.add(EntityTypes.class);

        assertThat(SAMPLES.stream().map(Object::getClass)).containsExactlyInAnyOrderElementsOf(messages);
    }

    @Test
    void otherMessagesAreLocalOrEntryPoints() {
        Set<Class<?>> others = PROTOCOLS.stream()
                .flatMap(protocol -> Stream.of(protocol.getPermittedSubclasses()))
                .filter(type -> !WireMessage.class.isAssignableFrom(type))
                .collect(Collectors.toSet());

        assertThat(others)
                .containsExactlyInAnyOrder(
                        ControllerCommand.Local.class,
                        DirectoryCommand.Local.class,
                        HandleCommand.Local.class,
                        HandleCommand.Call.class,
                        HistoryCommand.Local.class,
                        HandleCommand.Cancel.class,
                        HostCommand.Local.class,
                        PusherCommand.Local.class,
                        ReplicaCommand.Local.class,
                        RequestsCommand.Local.class,
                        SeedCommand.Local.class);
    }

    @Test
    void onlyTheComponentsOfARecordAreSent() throws Exception {
        ObjectMapper cbor = new CBORMapper();
        for (WireMessage sample : cborSamples()) {
            JsonNode tree = cbor.readTree(SERIALIZATION.serialize(sample).get());
            assertThat(tree.fieldNames()).toIterable().containsExactlyElementsOf(names(sample.getClass()));
        }
    }

    @Test
    void aMessageWithoutARequiredPartIsRefusedInsteadOfFilledWithNull() throws Exception {
        ObjectMapper cbor = new CBORMapper();
        int refused = 0;
        for (WireMessage sample : cborSamples()) {
            Serializer serializer = serializer(sample);
            for (RecordComponent component : sample.getClass().getRecordComponents()) {
                if (component.getType().isPrimitive()
                        || component.getType() == Optional.class
                        || component.getAccessor().isAnnotationPresent(JsonSetter.class)) {
                    continue;
                }
                ObjectNode tree = (ObjectNode)
                        cbor.readTree(SERIALIZATION.serialize(sample).get());
                assertThat(tree.remove(component.getName())).isNotNull();
                byte[] bytes = cbor.writeValueAsBytes(tree);
                String manifest = Serializers.manifestFor(serializer, sample);

                assertThat(SERIALIZATION
                                .deserialize(bytes, serializer.identifier(), manifest)
                                .isFailure())
                        .as("%s without %s fails", manifest, component.getName())
                        .isTrue();
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(cborSamples().size());
    }

    /** All but those that have serializers of their own. */
    private static List<WireMessage> cborSamples() {
        return SAMPLES.stream()
                .filter(sample ->
                        !(sample instanceof ControllerCommand.PushMetrics || sample instanceof LargeMessage.WithFiles))
                .toList();
    }

    @Test
    void filesTravelBesideTheirMessageAndCountForItsSize() throws Exception {
        List<byte[]> files = List.of(
                "a".repeat(100_000).getBytes(UTF_8),
                new byte[] {1},
                "b".repeat(70_000).getBytes(UTF_8));
        Payload sent = Payload.of(JsonCall.Reply.of(new SplitJson("[]", files, BinaryKind.NONE, "", "")))
                .encode(SERIALIZATION);
        var completed = new HandleCommand.RequestCompleted(1, sent, false, false);
        var large = new LargeMessage.WithFiles(new LargeMessage.Response(
                completed, KIT.createTestProbe(HandleCommand.class).getRef()));

        assertThat(sent.toWire().attachments()).hasSize(2);
        assertThat(sent.encodedSize()).isBetween(170_000, 171_000);
        var unpacked = (LargeMessage.Response) ((LargeMessage.WithFiles) roundTrip(large)).message();
        for (var arrived : List.of(unpacked.completed(), (HandleCommand.RequestCompleted) roundTrip(completed))) {
            var reply = (JsonCall.Reply) arrived.response().decode(SERIALIZATION);
            assertThat(Objects.requireNonNull(reply.value()).binaries()).containsExactlyElementsOf(files);
        }
        byte[] cutOff = Arrays.copyOf(SERIALIZATION.serialize(large).get(), 50_000);
        assertThatThrownBy(() -> SERIALIZATION
                        .deserialize(cutOff, serializer(large).identifier(), "response")
                        .get())
                .hasMessageContaining("cut off");
    }

    @Test
    void aDesiredNumberOfNaNSurvives() throws Exception {
        StatusPage page = (StatusPage) roundTrip(new StatusPage(WireSamples.status(), StatusPage.Cursor.START, true));

        assertThat(page.status().deployments())
                .extracting(DeploymentStatus::desired)
                .singleElement()
                .isEqualTo(Double.NaN);
    }

    @Test
    void routesOfADeploymentWithoutAnSloSurvive() throws Exception {
        WireSamples samples = new WireSamples(KIT, SERIALIZATION);
        ActorRefResolver resolver = ActorRefResolver.get(KIT.system());
        ReplicaPlace place = ReplicaPlace.of(
                WireSamples.REPLICA, resolver.toSerializationFormat(samples.replica), path -> new Parent(1, path));
        var update = new DirectoryCommand.RoutingUpdate(
                WireSamples.TERM, 1, true, List.of(place.parent()), List.of(WireSamples.routes(place)));

        var arrived = (DirectoryCommand.RoutingUpdate) roundTrip(update);

        assertThat(arrived).isEqualTo(update);
        assertThat(new RoutesReader(resolver).read(arrived)).singleElement().satisfies(routes -> {
            assertThat(routes.limits().sloWait()).isEqualTo(Optional.empty());
            assertThat(routes.added().get(0).ref()).isEqualTo(samples.replica);
        });
    }

    @Test
    void actorReferencesStillReachTheirActor() throws Exception {
        var probe = KIT.createTestProbe(PusherCommand.class);
        var push = (ControllerCommand.PushMetrics) roundTrip(new ControllerCommand.PushMetrics(
                WireSamples.report(),
                probe.getRef(),
                KIT.createTestProbe(DirectoryCommand.class).getRef(),
                Readings.NONE));

        var answer = new PusherCommand.SnapshotNeeded(Term.NONE, 1, java.time.Duration.ofSeconds(1));
        push.pusher().tell(answer);

        probe.expectMessage(answer);
    }

    @Test
    void aMessageWithoutTheMarkerInterfaceCannotBeSent() {
        record Unmarked(String text) implements ControllerCommand.Local {}
        record UnmarkedButJavaSerializable(String text) implements ControllerCommand.Local, java.io.Serializable {}
        enum Timer implements HandleCommand.Local {
            DUE
        }
        List<Object> unmarked = List.of(
                new Unmarked("x"),
                new UnmarkedButJavaSerializable("x"),
                Timer.DUE,
                new RequestOutcome.Completed("x"),
                WireSamples.ECHO);

        for (Object message : unmarked) {
            assertThat(SERIALIZATION.serialize(message).isFailure())
                    .as("%s is refused", message.getClass())
                    .isTrue();
        }
    }

    @Test
    void anUnencodedPayloadCannotBeSent() {
        var execute = new HandleCommand.RequestCompleted(1, Payload.of("still an object"), false, false);

        assertThatThrownBy(() -> SERIALIZATION.serialize(execute).get())
                .hasStackTraceContaining("must be encoded before it leaves its JVM");
    }

    @Test
    void onlyWireMessagesAreDeserialized() {
        Serializer cbor = serializer(SAMPLES.get(0));

        assertThat(SERIALIZATION
                        .deserialize(new byte[] {(byte) 0xa0}, cbor.identifier(), "java.util.HashMap")
                        .isFailure())
                .isTrue();
    }

    private static Object roundTrip(WireMessage message) throws Exception {
        Serializer serializer = serializer(message);
        byte[] bytes = SERIALIZATION.serialize(message).get();
        return SERIALIZATION
                .deserialize(bytes, serializer.identifier(), Serializers.manifestFor(serializer, message))
                .get();
    }

    private static Serializer serializer(WireMessage message) {
        return SERIALIZATION.findSerializerFor(message);
    }

    private static List<String> names(Class<?> type) {
        return Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
    }
}

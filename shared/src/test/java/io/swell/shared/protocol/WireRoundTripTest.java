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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** Parts that version 0.1 does not send. */
    private static final Map<Class<?>, List<String>> NEWER = Map.ofEntries(
            Map.entry(ControllerCommand.HostMetrics.class, List.of("use")),
            Map.entry(PusherCommand.ReportAcknowledged.class, List.of("takesReadings", "backlogs")),
            Map.entry(HistoryAnswer.class, List.of("replays")),
            Map.entry(HistoryCommand.KeepCopy.class, List.of("replays", "served")),
            Map.entry(HandleCommand.RequestCompleted.class, List.of("inLine", "streaming", "nodeLoad", "receipt")),
            Map.entry(HandleCommand.RequestFailed.class, List.of("inLine", "crashed", "thrown")),
            Map.entry(HandleCommand.RequestRefused.class, List.of("inLine")),
            Map.entry(
                    ReplicaCommand.Execute.class,
                    List.of(
                            "waitedMicros",
                            "nextWaitedMicros",
                            "callId",
                            "traceparent",
                            "tracestate",
                            "baggage",
                            "callerName",
                            "callerHeaders",
                            "method",
                            "callers",
                            "cycle",
                            "repeated",
                            "priority",
                            "routed",
                            "thread")),
            Map.entry(ReplicaCommand.Abandon.class, List.of("superseded")),
            Map.entry(NotableRequests.class, List.of("waits", "counts")),
            Map.entry(ControllerCommand.HostReport.class, List.of("node", "handlers")),
            Map.entry(HostCommand.DrainReplica.class, List.of("withoutDeadline", "awaitsCalls", "reason")),
            Map.entry(ChangeAnswer.class, List.of("storage", "warning")),
            Map.entry(OrderAnswer.class, List.of("warning")),
            Map.entry(IntervalAnswer.class, List.of("warning")),
            Map.entry(PoolAnswer.class, List.of("warning")),
            Map.entry(SeedCommand.AskCluster.class, List.of("founded", "standing")),
            Map.entry(SeedCommand.TellCluster.class, List.of("founded", "standing")));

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
    void namesOnTheWireAreThoseThatOtherVersionsKnow() {
        List<String> names = SAMPLES.stream()
                .map(sample -> Serializers.manifestFor(serializer(sample), sample) + names(sample.getClass()))
                .toList();

        // Renaming any of these breaks communication between old and new nodes during a rolling update.
        String prefix = "io.swell.shared.protocol.";
        assertThat(names)
                .containsExactly(
                        "report[report, pusher, directory, readings]",
                        prefix + "ControllerCommand$SayGoodbye[process, sequence]",
                        prefix + "ControllerCommand$TermRefused[highest]",
                        prefix
                                + "ControllerCommand$HostReport[process, base, sequence, part, parts, resources,"
                                + " leaving, replicas, removed, host, node, handlers]",
                        prefix + "ControllerCommand$HostMetrics[process, sequence, part, parts, metrics, use]",
                        prefix + "ControllerCommand$GetStatus[replyTo, from, decisions]",
                        prefix + "ControllerCommand$GetDeployment[deployment, replyTo]",
                        prefix + "ControllerCommand$GetConfiguration[deployment, replyTo]",
                        prefix + "ControllerCommand$FindRemoved[deployments, replyTo]",
                        prefix + "RemovedAnswer[deployments]",
                        prefix + "ControllerCommand$GetHosts[after, replyTo]",
                        prefix + "ControllerCommand$PauseScaling[deployment, duration, replyTo]",
                        prefix + "ControllerCommand$ResumeScaling[deployment, replyTo]",
                        prefix + "ControllerCommand$ScaleByHand[deployment, replicas, duration, replyTo]",
                        prefix
                                + "ControllerCommand$ChangeDeployment[deployment, configuration, version, dryRun,"
                                + " canaryShare, canaryMillis, replyTo]",
                        prefix + "ControllerCommand$SetReportInterval[interval, dryRun, replyTo]",
                        prefix + "ControllerCommand$ChangePool[pool, settings, revision, dryRun, replyTo]",
                        prefix + "ControllerCommand$OrderNodes[action, name, replyTo]",
                        prefix + "PoolAnswer[result, objection, revision, differences, present, providerHash, warning]",
                        prefix + "IntervalAnswer[before, objection, warning]",
                        prefix + "OrderAnswer[deployment, outcome, target, objection, warning]",
                        prefix
                                + "ChangeAnswer[deployment, outcome, version, differences, replacesReplicas, unable, present, objection, storage, warning]",
                        prefix + "ControllerCommand$HandlersChecked[process, problems]",
                        prefix + "DirectoryCommand$TryReplicas[term, deployment, version, share, replicas, controller]",
                        prefix + "HostCommand$CheckHandlers[term, handlers]",
                        prefix + "DirectoryCommand$RoutingUpdate[term, version, complete, parents, pieces]",
                        prefix
                                + "HandleCommand$RequestCompleted[requestId, response, inLine, streaming, waitedMicros, nodeLoad, receipt]",
                        prefix + "HandleCommand$PaceChanged[replica, pace]",
                        prefix + "HandleCommand$KeepMessages[type, why]",
                        prefix
                                + "HandleCommand$RequestFailed[requestId, errorType, message, inLine, crashed, thrown, waitedMicros]",
                        prefix + "HandleCommand$RequestRefused[requestId, replica, draining, inLine, kept, missing]",
                        prefix + "HandleCommand$SlotOffered[replica, othersWait]",
                        prefix + "TransferMessage$TakeOver[deployment, timeoutNanos, handle, receipts, replyTo]",
                        prefix + "TransferMessage$TakeOverAnswer[stays, taker]",
                        prefix + "TransferMessage$PiecesTaken[lastId, endedId]",
                        prefix + "HandleCommand$RequestUnknown[requestId, streamFailed, setAside]",
                        prefix + "HostCommand$IntroduceController[term, controller]",
                        prefix
                                + "HostCommand$StartReplica[term, replica, spec, measuredSlots, usualCallMicros, jobsPerCore]",
                        prefix + "HostCommand$DrainReplica[term, replica, withoutDeadline, awaitsCalls, reason]",
                        prefix + "HostCommand$SealHost[term, staysReady, reopens]",
                        prefix + "HostCommand$StopReplica[term, replica]",
                        prefix + "HostCommand$ReconfigureReplica[term, replica, version, handlerConfig]",
                        prefix + "HostCommand$CountRequests[term, deployment]",
                        prefix + "HostCommand$SetSlots[term, deployment, slots]",
                        prefix + "HostCommand$SetJobsPerCore[term, deployment, jobsPerCore]",
                        prefix + "HostCommand$ReportReceived[term, sequence]",
                        prefix
                                + "PusherCommand$ReportAcknowledged[term, sequence, nextInterval, takesNewNumbers, takesReadings, backlogs]",
                        prefix + "PusherCommand$SnapshotNeeded[term, sequence, nextInterval]",
                        prefix
                                + "ReplicaCommand$Execute[requestId, request, remaining, replyTo, waitedMicros,"
                                + " nextWaitedMicros, callId, traceparent, tracestate, method, callers, cycle, repeated, priority,"
                                + " baggage, callerName, callerHeaders, routed, thread, readsPace]",
                        prefix + "ReplicaCommand$Inquire[requestId, replyTo]",
                        prefix + "ReplicaCommand$Abandon[requestId, replyTo, superseded]",
                        prefix + "SeedCommand$AskCluster[asker, members, replyTo, founded, standing]",
                        prefix + "SeedCommand$TellCluster[answerer, members, founded, standing, isStranger]",
                        prefix + "SeedCommand$TellRemoved[removed]",
                        prefix + "ReplicaCommand$DeclineSlot[handle]",
                        prefix + "LargeMessage$Request[execute, replica]",
                        prefix + "LargeMessage$Response[completed, handle]",
                        prefix + "LargeMessage$Offer[id, sizes, sender]",
                        prefix + "LargeMessage$Fetch[id, from, to, receiver]",
                        prefix + "LargeMessage$Piece[id, offset, bytes]",
                        prefix + "LargeMessage$RequestEnvelope[id, request]",
                        prefix + "LargeMessage$ResponseEnvelope[id, response]",
                        prefix + "LargeMessage$ReplyEnvelope[id, manifest]",
                        prefix + "LargeMessage$Declined[id, why]",
                        prefix + "LargeMessage$Withdrawn[id]",
                        "response[message]",
                        prefix + "StatusPage[status, next, last]",
                        prefix + "DeploymentAnswer[found]",
                        prefix + "ConfigurationAnswer[configuration]",
                        prefix + "HostsAnswer[hosts, last]",
                        prefix + "HistoryCommand$GetHistory[deployments, after, stepMillis, steps, replyTo]",
                        prefix + "HistoryCommand$KeepCopy[copies, replays, served]",
                        prefix + "HistoryAnswer[knownMillis, sinceMillis, watchedMillis, found, last, replays]",
                        prefix + "GetEntityTypes[replyTo]",
                        prefix + "EntityTypes[coordinators, regions]",
                        prefix + "RequestsCommand$GetRequests[deployment, replyTo]",
                        prefix + "NotableRequests[slowest, failed, waits, counts]");
    }

    @Test
    void namesInsideReportsAndAcknowledgementsAreThoseThatOtherVersionsKnow() {
        assertThat(Stream.of(
                                BacklogOffer.class,
                                ControllerCommand.ServerUse.class,
                                ControllerCommand.CanaryCounts.class,
                                BacklogCommand.ReadBacklog.class)
                        .map(type -> String.join(", ", names(type))))
                .containsExactly(
                        "deployment, scaleTarget, leaving, reading, replicas, listener, jobs",
                        "deployment, process, hasReplica, utilization, fullest, running, queued, cpu, progress, startSeconds, sizeUnknown, early",
                        "directory, deployment, version, tried, others",
                        "term, handlerConfig, begun, takesOver, size, goalMillis, slots, elsewhere");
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
                        || NEWER.getOrDefault(sample.getClass(), List.of()).contains(component.getName())) {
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

    /** Nodes of version 0.1 and newer ones work side by side while a cluster is updated. */
    @Test
    void messagesOfOlderVersionsAreReadWithoutTheNewerParts() throws Exception {
        ObjectMapper cbor = new CBORMapper();
        int read = 0;
        for (WireMessage sample : cborSamples()) {
            List<String> parts = NEWER.getOrDefault(sample.getClass(), List.of());
            ObjectNode tree =
                    (ObjectNode) cbor.readTree(SERIALIZATION.serialize(sample).get());
            tree.remove(parts);
            Object arrived = SERIALIZATION
                    .deserialize(
                            cbor.writeValueAsBytes(tree),
                            serializer(sample).identifier(),
                            Serializers.manifestFor(serializer(sample), sample))
                    .get();
            for (RecordComponent component : sample.getClass().getRecordComponents()) {
                if (parts.contains(component.getName())) {
                    assertThat(String.valueOf(component.getAccessor().invoke(arrived)))
                            .as("%s of %s", component.getName(), sample)
                            .isIn("0", "false", "", "[]", "{}", "Optional.empty");
                    read++;
                }
            }
        }
        assertThat(read).isEqualTo(NEWER.values().stream().mapToInt(List::size).sum());
    }

    @ParameterizedTest
    @CsvSource({
        "ages, Optional.empty",
        "jobs, Optional.empty",
        "elsewhere, Optional.empty",
        "goals, Optional.empty",
        "unmeasured, Optional.empty",
        "goalMillis, 0",
        "sizeUnknown, false",
        "oldestJobSeconds, OptionalLong.empty"
    })
    void nestedPartsThatOlderVersionsLackAreReadAsEmpty(String part, String empty) throws Exception {
        ObjectMapper cbor = new CBORMapper();
        List<Object> arrived = new ArrayList<>();
        List<WireMessage> samples = new ArrayList<>(cborSamples());
        SAMPLES.stream()
                .filter(ControllerCommand.PushMetrics.class::isInstance)
                .forEach(push -> samples.add(((ControllerCommand.PushMetrics) push).readings()));
        for (WireMessage sample : samples) {
            JsonNode tree = cbor.readTree(SERIALIZATION.serialize(sample).get());
            List<JsonNode> owners = tree.findParents(part);
            owners.forEach(owner -> ((ObjectNode) owner).remove(part));
            if (!owners.isEmpty()) {
                String manifest = Serializers.manifestFor(serializer(sample), sample);
                arrived.add(SERIALIZATION
                        .deserialize(
                                cbor.writeValueAsBytes(tree), serializer(sample).identifier(), manifest)
                        .get());
            }
        }
        assertThat(arrived.toString()).contains(part + "=" + empty);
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

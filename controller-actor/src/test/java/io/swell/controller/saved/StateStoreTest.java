package io.swell.controller.saved;

import static io.swell.controller.ControllerFixture.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AddressFromURIString;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.typed.ActorRef;
import akka.cluster.UniqueAddress;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.LWWMapKey;
import akka.cluster.ddata.SelfUniqueAddress;
import akka.cluster.ddata.typed.javadsl.Replicator;
import io.swell.controller.ControllerFixture;
import io.swell.controller.saved.file.EntryTime;
import io.swell.controller.saved.file.SavedEntry;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.controller.saved.file.StateFile;
import io.swell.shared.protocol.ChangeAnswer;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import io.swell.shared.protocol.ControllerCommand.ScaleByHand;
import io.swell.shared.protocol.ControllerCommand.SetReportInterval;
import io.swell.shared.protocol.HostCommand.IntroduceController;
import io.swell.shared.protocol.IntervalAnswer;
import io.swell.shared.protocol.OrderAnswer;
import io.swell.shared.protocol.Term;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All nodes of a cluster stop and start again; here there is only one. */
class StateStoreTest {

    private static final String SCALED = "scaled manually";
    private static final String SLOW_DISK = "disk has not written it within 2 s";
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    private final int port = FreePorts.one();

    @Test
    void ordersAndTargetsSurviveARestartOfAllNodes() throws IOException {
        Term term;
        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller = cluster.start();
            term = cluster.introduced(controller);
            scale(cluster, controller, 3);
        }
        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller = cluster.start();
            assertThat(cluster.introduced(controller).number()).isGreaterThan(term.number());

            assertThat(cluster.status(controller).deployments().get(0)).satisfies(echo -> {
                assertThat(echo.target()).isEqualTo(3);
                assertThat(echo.reason()).contains(SCALED);
            });
        }
    }

    @Test
    void aConfirmedCommandIsOnDisk() {
        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller = cluster.start();
            cluster.introduced(controller);

            untilSaved(() -> scale(cluster, controller, 3));
            assertThat(file()).content().contains(":scale:3:");
            untilSaved(() -> reportFaster(cluster, controller));
            assertThat(file()).content().contains("applied metrics-pusher.interval ");
            untilSaved(() -> remove(cluster, controller));
            assertThat(file()).content().contains("applied echo ");
        }
    }

    @Test
    void aDiskThatHangsHoldsUpNeitherACommandNorTheNextController() {
        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller = cluster.start();
            cluster.introduced(controller);
            SavedState disk = ControllerData.get(cluster.kit.system()).saved().orElseThrow();
            synchronized (disk) { // each write needs this lock
                assertThat(scale(cluster, controller, 1)).contains(SLOW_DISK);
                cluster.expectStart();
                cluster.kit.stop(controller);
                cluster.introduced(cluster.start());
                cluster.expectStart();
            }
        }
        assertThat(file()).content().contains(":scale:1:");
    }

    /** The node that starts first may have old state; nodes that join later bring the latest. */
    @Test
    void aControllerWithOldStateContinuesWithTheLatestOfAllNodes() throws IOException {
        StateFile.write(
                file(),
                Stream.of(
                        new SavedEntry(Kind.TERM, "controller", 3, "3:1"),
                        new SavedEntry(Kind.TARGET, "echo", (3L << 32) + 5, "3:1:1")),
                List.of());
        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller = cluster.start();
            long number = cluster.introduced(controller).number();
            cluster.expectStart();

            put(
                    cluster,
                    LWWMapKey.<String, String>create(Kind.TARGET.key("echo")),
                    "echo",
                    number + ":7:3:scale:3:" + Long.MAX_VALUE,
                    (number << 32) + 1);
            String kept = number + ":7"; // the same number, which another node has taken and kept
            put(
                    cluster,
                    TermAcquisition.KEY,
                    "controller",
                    kept,
                    TermAcquisition.parse(kept).number());

            assertThat(cluster.expectHost(IntroduceController.class).term().number())
                    .isGreaterThan(number);
            assertThat(cluster.status(controller).deployments().get(0).target()).isEqualTo(3);
        }
    }

    /** The node was away when an operator gave the latest order and applied the latest configuration. It starts first, again and again. */
    @Test
    void whatOperatorsDidLaterOnOtherNodesCountsAfterAnyNumberOfStarts() throws IOException {
        long yesterday = System.currentTimeMillis() - Duration.ofDays(1).toMillis();
        StateFile.write(
                file(),
                Stream.of(
                        new SavedEntry(Kind.TERM, "controller", 3, "3:1"),
                        new SavedEntry(
                                Kind.TARGET,
                                "echo",
                                EntryTime.ofCommand(0, yesterday),
                                "3:1:2:scale:2:" + Long.MAX_VALUE)),
                List.of());
        for (int i = 0; i < 3; i++) {
            try (ControllerFixture cluster = start()) {
                ActorRef<ControllerCommand> controller = cluster.start();
                cluster.introduced(controller);
                cluster.expectStart();
                assertThat(cluster.status(controller).deployments().get(0).target())
                        .isEqualTo(2);
            }
        }
        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller = cluster.start();
            cluster.introduced(controller);
            cluster.expectStart();
            cluster.expectStart();

            LoggingTestKit.info("Another node has newer").expect(cluster.kit.system(), () -> {
                put(
                        cluster,
                        LWWMapKey.<String, String>create(Kind.TARGET.key("echo")),
                        "echo",
                        "5:7:1:scale:1:" + Long.MAX_VALUE,
                        EntryTime.ofCommand(0, yesterday + 1));
                return null;
            });
            assertThat(cluster.expectHost(IntroduceController.class).term().number())
                    .isGreaterThan(5);
            assertThat(cluster.status(controller).deployments().get(0).target()).isEqualTo(1);

            AppliedDeployment removal = new AppliedDeployment(
                    new Term(5, 7),
                    4,
                    yesterday,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    AppliedStatus.Trial.NONE,
                    "");
            LoggingTestKit.info("Another node has newer applied configurations").expect(cluster.kit.system(), () -> {
                put(
                        cluster,
                        LWWMapKey.<String, String>create(Kind.APPLIED.key("echo")),
                        "echo",
                        removal.text(),
                        EntryTime.ofCommand(0, yesterday));
                return null;
            });
            cluster.expectHost(IntroduceController.class);
            assertThat(cluster.status(controller).deployments()).isEmpty();
        }
    }

    /** The first node has lost its disk and starts with term 1 again; another node still has the state of term 1. */
    @Test
    void aControllerWithoutStateContinuesWithThatOfAnotherNode() {
        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller = cluster.start();
            assertThat(cluster.introduced(controller).number()).isEqualTo(1);

            Key<LWWMap<String, String>> targets = LWWMapKey.<String, String>create(Kind.TARGET.key("echo"));
            put(cluster, targets, "echo", "1:7:3:scale:3:" + Long.MAX_VALUE, (1L << 32) + 1);
            put(
                    cluster,
                    TermAcquisition.KEY,
                    "controller",
                    "1:7",
                    TermAcquisition.parse("1:7").number());

            assertThat(cluster.expectHost(IntroduceController.class).term().number())
                    .isGreaterThan(1);
            assertThat(cluster.status(controller).deployments().get(0).target()).isEqualTo(3);
        }
    }

    @Test
    void aDamagedFileIsSetAsideAndTheClusterStartsFromItsConfiguration() throws IOException {
        Files.writeString(file(), "swell-state 1\nterm controller 57 57:1\nchecksum 00000000\n");

        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller = LoggingTestKit.warn("applied configurations are damaged")
                    .withMessageRegex("Repeat swell apply")
                    .expect(cluster.kit.system(), cluster::start);
            assertThat(cluster.introduced(controller).number()).isEqualTo(1);
            assertThat(cluster.status(controller).deployments().get(0).target()).isZero();
            cluster.host.awaitAssert(
                    PATIENCE, () -> assertThat(file()).content().contains("target echo "));
        }
        assertThat(folder.resolve(file().getFileName() + ".damaged")).exists();
        assertThat(StateFile.read(file(), unreadable -> {}))
                .extracting(SavedEntry::kind)
                .contains(Kind.TERM, Kind.TARGET);
    }

    @Test
    void aFileOfALaterVersionIsKeptAndNotCalledDamaged() throws IOException {
        Files.writeString(file(), "swell-state 2\n");

        try (ControllerFixture cluster = start()) {
            cluster.introduced(LoggingTestKit.warn("applied configurations are of a later version")
                    .expect(cluster.kit.system(), cluster::start));
        }
        assertThat(folder.resolve(file().getFileName() + ".unread")).hasContent("swell-state 2");
    }

    /** The node's cluster gives up in favour of another one, which the node joins after a restart. */
    @Test
    void discardedStateIsSetAsideAndNothingMoreIsSaved() throws IOException {
        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller = cluster.start();
            cluster.introduced(controller);
            scale(cluster, controller, 3);
        }
        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller = cluster.start();
            cluster.introduced(controller);
            SavedState.discard(cluster.kit.system());
            SavedState.discard(cluster.kit.system());
            scale(cluster, controller, 2);
        }
        assertThat(file()).doesNotExist();
        assertThat(folder.resolve(file().getFileName() + ".discarded"))
                .content()
                .contains(":scale:3:");
    }

    /** A later version wrote the file; then the nodes were downgraded. */
    @Test
    void skipsEntriesThatItCannotReadAndTakesTheOthers() throws IOException {
        String later = "{\"since\":\"version 9\"}";
        StateFile.write(
                file(),
                Stream.of(
                        new SavedEntry(Kind.TERM, "controller", 3, "3:1"),
                        new SavedEntry(Kind.TARGET, "echo", (3L << 32) + 5, "3:1:2"),
                        new SavedEntry(Kind.TARGET, "added", (3L << 32) + 5, "3:1:2:boost:9"),
                        new SavedEntry(Kind.APPLIED, "added", (3L << 32) + 5, later),
                        new SavedEntry(Kind.POLICY, "Not a name", (3L << 32) + 5, later)),
                List.of());
        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller = LoggingTestKit.warn(
                            "Ignored saved targets that this version of Swell cannot read. Upgrade this node to use them. entries=1 first=[added]")
                    .expect(
                            cluster.kit.system(),
                            () -> LoggingTestKit.warn(
                                            "Ignored saved applied configurations that this version of Swell cannot read. Upgrade this node to use them. entries=1 first=[added]")
                                    .expect(cluster.kit.system(), cluster::start));
            assertThat(cluster.introduced(controller).number()).isGreaterThan(3);
            assertThat(cluster.status(controller).deployments().get(0).target()).isEqualTo(2);
        }
    }

    @Test
    void theClusterWorksEvenIfItsStateCannotBeSaved() throws IOException {
        Path notAFolder = Files.createFile(folder.resolve("file"));
        try (ControllerFixture cluster = start(notAFolder)) {
            ActorRef<ControllerCommand> controller =
                    LoggingTestKit.warn("Cannot save").expect(cluster.kit.system(), cluster::start);
            cluster.introduced(controller);

            assertThat(List.of(
                            scale(cluster, controller, 2),
                            reportFaster(cluster, controller),
                            reportFaster(cluster, controller)))
                    .allSatisfy(warning -> assertThat(warning).contains("in force, but a restart may lose it"));
            assertThat(cluster.status(controller).deployments().get(0).target()).isEqualTo(2);
            assertThat(remove(cluster, controller)).contains("a restart may lose it");
            assertThat(cluster.status(controller).deployments()).isEmpty();

            Files.delete(notAFolder);
            untilSaved(() -> remove(cluster, controller));
            assertThat(notAFolder.resolve(file().getFileName())).content().contains("applied echo ");
        }
    }

    /** As after a wrong {@code chown}: the node starts without its state, and has it again once the file can be read. */
    @Test
    void aFileThatCannotBeReadIsSetAsideAndReadLater() throws IOException {
        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller = cluster.start();
            cluster.introduced(controller);
            scale(cluster, controller, 3);
        }
        Path unreadable = folder.resolve(file().getFileName() + ".unread");
        byte[] saved = Files.readAllBytes(file());
        Files.delete(file());
        Files.createDirectory(file()); // cannot be read as a file, also by root
        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller =
                    LoggingTestKit.warn("movedTo=" + unreadable).expect(cluster.kit.system(), cluster::start);
            cluster.introduced(controller);
            assertThat(cluster.status(controller).deployments().get(0).target()).isZero();
        }
        assertThat(unreadable).isDirectory();
        Files.delete(unreadable);
        Files.write(unreadable, saved);
        try (ControllerFixture cluster = start()) {
            ActorRef<ControllerCommand> controller = cluster.start();
            cluster.introduced(controller);
            assertThat(cluster.status(controller).deployments().get(0).target()).isEqualTo(3);
        }
        assertThat(unreadable).doesNotExist();
        assertThat(file()).content().contains(":scale:3:");
    }

    private ControllerFixture start() {
        return start(folder);
    }

    private ControllerFixture start(Path stateFolder) {
        return new ControllerFixture("""
                akka.remote.artery.canonical.port = %d
                swell.cluster.state-folder = "%s"
                """.formatted(port, stateFolder));
    }

    /** Merges an entry as gossip delivers it, from a node whose entries lose if timestamps are equal. */
    private static void put(
            ControllerFixture cluster, Key<LWWMap<String, String>> key, String name, String text, long time) {
        SelfUniqueAddress other =
                new SelfUniqueAddress(new UniqueAddress(AddressFromURIString.parse("akka://swell@127.0.0.2:1"), 7L));
        LWWMap<String, String> others = LWWMap.<String, String>create().put(other, name, text, (before, its) -> time);
        ControllerData.get(cluster.kit.system())
                .replicator()
                .tell(new Replicator.Update<>(
                        key,
                        LWWMap.empty(),
                        Replicator.writeLocal(),
                        cluster.kit.system().ignoreRef(),
                        map -> map.merge(others)));
    }

    private Path file() {
        return folder.resolve("node-" + port + ".state");
    }

    /** Returns the warning, as do the next two. */
    private static String scale(ControllerFixture cluster, ActorRef<ControllerCommand> controller, int replicas) {
        var answers = cluster.kit.createTestProbe(OrderAnswer.class);
        controller.tell(new ScaleByHand(ECHO, replicas, Duration.ZERO, answers.getRef()));
        OrderAnswer answer = answers.receiveMessage(PATIENCE);
        assertThat(answer.target()).isEqualTo(replicas);
        return answer.warning();
    }

    private static String reportFaster(ControllerFixture cluster, ActorRef<ControllerCommand> controller) {
        var answers = cluster.kit.createTestProbe(IntervalAnswer.class);
        controller.tell(new SetReportInterval(Duration.ofMillis(500), false, answers.getRef()));
        return answers.receiveMessage(PATIENCE).warning();
    }

    private static String remove(ControllerFixture cluster, ActorRef<ControllerCommand> controller) {
        var answers = cluster.kit.createTestProbe(ChangeAnswer.class);
        controller.tell(
                new ChangeDeployment(ECHO, ChangeDeployment.NONE, ChangeDeployment.ANY, false, 0, 0, answers.getRef()));
        ChangeAnswer answer = answers.receiveMessage(PATIENCE);
        assertThat(answer.outcome()).isEqualTo(ChangeAnswer.Outcome.REMOVED);
        return answer.warning();
    }

    /** As an operator would, since the disk of a busy machine may really be slow. */
    private static void untilSaved(Supplier<String> command) {
        assertThat(Stream.generate(command)
                        .limit(10)
                        .filter(warning -> !warning.contains(SLOW_DISK))
                        .findFirst())
                .contains("");
    }
}

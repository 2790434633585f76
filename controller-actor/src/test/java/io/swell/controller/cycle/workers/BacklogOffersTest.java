package io.swell.controller.cycle.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.serialization.SerializationExtension;
import io.swell.controller.BareController;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.BacklogChanges;
import io.swell.shared.protocol.BacklogCommand;
import io.swell.shared.protocol.BacklogOffer;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ControllerCommand.BacklogReading;
import io.swell.shared.protocol.ControllerCommand.WorkerHealth;
import io.swell.shared.protocol.JobTally;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.protocol.Readings;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.WireMessage;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.report.PendingReadings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Both ends of the exchange of offers and commands, in virtual time. */
class BacklogOffersTest {
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final long SECOND = 1_000_000;
    private static final int FRAME_BYTES = 256 * 1_024;

    private final ControllerState state = BareController.state(KIT);
    private final List<DeploymentId> workers = new ArrayList<>();
    private final Node first = new Node(1);
    private final Node second = new Node(2);
    private BacklogOffers offers = new BacklogOffers(state, (id, target) -> {});
    private Term term = state.term();
    private BooleanSupplier isLost = () -> false;
    private long now;
    private int entries;

    private final class Node {
        final ProcessId process;
        final PendingReadings readings = new PendingReadings();
        final Set<String> reads = new HashSet<>();
        long sequence;
        long base;
        long dead;
        boolean hangs;
        Optional<JobTally> jobs = Optional.of(JobTally.NONE);
        Optional<JobTally> elsewhere = Optional.empty();
        long goalMillis;

        Node(int number) {
            process = new ProcessId("node:" + number, number);
        }

        void report() {
            if (!hangs) {
                workers.forEach(id -> readings.note(offer(id), 1_000 * now));
            }
            MetricsReport report = new MetricsReport(
                    process, ++sequence, base, 0, 1, now, Term.NONE, 0, false, 0, new String[0], PackedLoad.EMPTY);
            Readings sent = readings.collect(report, tooLarge -> {}, 1_000 * now);
            entries += sent.offers().size();
            if (arrives(sent)) {
                offers.take(process, sent.offers(), now);
                var ack = new PusherCommand.ReportAcknowledged(
                        term, sequence, Duration.ofSeconds(1), offers.answer(report));
                if (arrives(ack)) {
                    base = sequence;
                    readings.acknowledged(ack);
                    ack.backlogs().ifPresent(this::obey);
                }
            }
        }

        BacklogOffer offer(DeploymentId id) {
            var reading = new BacklogReading(
                    "", 8, 0, BacklogCommand.NO_SIZE, List.of(), "", dead, "", "", 0, Optional.empty());
            return new BacklogOffer(
                    id,
                    false,
                    false,
                    Optional.of(reading).filter(any -> reads.contains(id.name())),
                    new WorkerHealth(1, 0, ""),
                    Optional.empty(),
                    jobs);
        }

        void obey(BacklogChanges changes) {
            entries++;
            changes.read().values().forEach(command -> elsewhere = command.elsewhere());
            changes.standBy().forEach(name -> goalMillis = changes.goalMillisOf(name));
            reads.addAll(changes.read().keySet());
            changes.standBy().forEach(reads::remove);
        }
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void moreWorkersThanFitAFrameGetReadersAndThenCostNothing() {
        deploy(1_500);
        run(10, first, second);
        requireOneReaderEach();

        entries = 0;
        run(10, first, second);
        assertThat(entries).isZero();
    }

    @Test
    void aSilentReaderIsReplacedInTheFifthRoundAndStandsByWhenItReturns() {
        deploy(3);
        run(3, first, second);
        run(4, second);
        assertThat(second.reads).isEmpty();
        run(1, second);
        assertThat(second.reads).hasSize(3);
        run(1, first, second);
        assertThat(first.reads).isEmpty();
    }

    @Test
    void theReaderGetsTheTallyOfOthersAndTheyGetTheGoal() {
        deploy(1);
        run(3, first, second);
        assertThat(second.goalMillis).isEqualTo(30_000);

        first.jobs = Optional.of(new JobTally(5, JobTally.Timestamps.PRESENT, 1, 31, "", ""));
        second.jobs = Optional.of(new JobTally(20, JobTally.Timestamps.PRESENT, 7, 40, "", ""));
        run(2, first, second);
        assertThat(first.elsewhere).isEqualTo(second.jobs);

        second.jobs = Optional.empty();
        run(2, first, second);
        assertThat(first.elsewhere).hasValue(JobTally.UNKNOWN.withLate(7));
        run(6, first);
        assertThat(first.elsewhere).hasValue(JobTally.NONE.withLate(7));
    }

    @Test
    void aReaderThatHangsIsReplacedThoughItsProcessReports() {
        deploy(1);
        run(3, first, second);
        first.hangs = true;
        run(5, first, second);
        assertThat(second.reads).hasSize(1);
    }

    @Test
    void aWorkerThatIsDeployedLongAfterItsOfferGetsAReader() {
        workers.add(new DeploymentId("w0"));
        run(200, first);
        assertThat(first.reads).isEmpty();
        deploy(1);
        run(1, first);
        assertThat(first.reads).containsExactly("w0");
    }

    @Test
    void bothEndsAgreeAfterLostMessagesAndFailOvers() {
        deploy(3);
        for (int seed = 0; seed < 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            isLost = random::nextBoolean;
            for (int step = 0; step < 20; step++) {
                first.dead = random.nextInt(2);
                second.dead = first.dead;
                if (random.nextInt(15) == 0) {
                    term = new Term(term.number() + 1, 1);
                    offers = new BacklogOffers(state, (id, target) -> {});
                }
                run(1, first, second);
            }
            isLost = () -> false;
            run(3, first, second);
            assertThatCode(this::requireOneReaderEach).as("seed %d", seed).doesNotThrowAnyException();
        }
    }

    private void requireOneReaderEach() {
        for (DeploymentId id : workers) {
            assertThat(first.reads.contains(id.name())).isNotEqualTo(second.reads.contains(id.name()));
            assertThat(state.autoscaler().of(id).queue().deadJobs()).hasValue(first.dead);
        }
    }

    private boolean arrives(WireMessage message) {
        assertThat(SerializationExtension.get(KIT.system()).serialize(message).get().length)
                .isLessThan(FRAME_BYTES);
        return !isLost.getAsBoolean();
    }

    private void deploy(int count) {
        for (int i = 0; i < count; i++) {
            DeploymentConfig config =
                    DeploymentText.read(new DeploymentId("w" + i), "{\"autoscaling\":{\"slo\":{\"wait\":\"30s\"}}}");
            state.specs().put(config, new AppliedStatus(1, 0, AppliedStatus.Trial.NONE, ""));
            state.autoscaler().deploy(config, now);
            workers.add(config.id());
        }
    }

    private void run(int seconds, Node... nodes) {
        for (int i = 0; i < seconds; i++) {
            offers.check(now + SECOND / 2);
            now += SECOND;
            List.of(nodes).forEach(Node::report);
        }
    }
}

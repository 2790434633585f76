package io.swell.handle.routing;

import static io.swell.shared.load.LoadCounters.ARRIVALS;
import static io.swell.shared.load.LoadCounters.COMPLETIONS;
import static io.swell.shared.load.LoadCounters.FAILURES;
import static io.swell.shared.load.LoadCounters.REJECTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.choice.CallHistory;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.config.BatchConfig;
import io.swell.shared.config.RoutingConfig;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.probes.NodeState;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Cancelled;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.protocol.RequestOutcome.Expired;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import io.swell.shared.protocol.RequestOutcome.Rejected;
import io.swell.shared.protocol.RequestOutcome.ReplicaDied;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Answers, streams, refusals, deadlines, hedges, cut links and ends of replicas come in random order and repeatedly. Still
 * every caller is answered once, every slot is released once, only idempotent requests run twice, and the meter agrees at
 * every step.
 */
class OngoingRequestsPropertyTest {

    private static final int STEPS = 4_000;
    private static final int MAX_ONGOING = 3;
    private static final int MAX_QUEUED = 8;
    private static final long TICK = 10_000_000;

    private final DrivenHandle handle = new DrivenHandle() {
        @Override
        public Optional<RequestOutcome.Failure> execute(Attempt attempt, long waitedNanos, long nextWaitedNanos) {
            return transport.nextInt(50) == 0 ? Optional.of(new HandlerFailed(Loads.ECHO, "T", "m")) : sent(attempt);
        }
    };
    private final RandomGenerator transport = new SplittableRandom(1);
    private final LoadMeter meter = handle.meter;
    private final OngoingRequests ongoing = handle.ongoing;
    private final CallHistory history = new CallHistory();
    private RunningReplicas table = Loads.table(MAX_ONGOING, List.of());

    /** By call, the attempts that were sent and neither refused nor declined. */
    private final Map<Object, Set<Long>> runs = new HashMap<>();

    private final List<ReplicaLoad> replicas = new ArrayList<>(Loads.replicas(4));
    private final List<List<RequestOutcome>> answersByRequest = new ArrayList<>();
    /** Every id ever used, so that answers also come twice, late and from replicas that ended. */
    private final List<Long> ids = new ArrayList<>();

    private final List<Call> requests = new ArrayList<>();
    private int replicasMade = 4;
    private int refusals;
    private long now;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {101, 102, 103, 104, 105, 106, 107, 108})
    void everyRequestEndsOnceAndTheCountsAgreeAtEveryStep(long seed) {
        RandomGenerator chance = new SplittableRandom(seed);
        for (int step = 0; step < STEPS; step++) {
            now += chance.nextInt(4) * TICK;
            table = new RunningReplicas(
                    1,
                    Availability.DEPLOYED,
                    "",
                    new RoutingLimits(
                            MAX_ONGOING,
                            MAX_QUEUED,
                            Optional.empty(),
                            new RoutingConfig(
                                    false,
                                    0.2,
                                    OptionalInt.of(50),
                                    true,
                                    BatchConfig.DEFAULT,
                                    /* http= */ false,
                                    /* statelessBroadcasts= */ false)),
                    replicas,
                    table.line(),
                    history,
                    null);
            handle.route(table, now);
            step(chance);
            checkCounts("seed " + seed + " step " + step);
        }
        ongoing.failAll(begun -> new NotRunning(Loads.ECHO, "over", begun), now);
        checkCounts("seed " + seed + " at the end");
        LoadSnapshot end = meter.read(now * 1_000);
        assertThat(end.ongoing()).isZero();
        assertThat(ongoing.hasStreams()).isFalse();
        assertThat(handle.memory.used()).isZero();
        assertThat(end.get(ARRIVALS)).isEqualTo(answersByRequest.size());
        assertThat(answersByRequest).allSatisfy(answers -> assertThat(answers).hasSize(1));
        assertThat(replicas)
                .allSatisfy(replica -> assertThat(replica.reserved()).isZero());
        runs.forEach((call, ofCall) -> {
            if (isRetryable(answersByRequest.get((int) call).get(0))) {
                assertThat(ofCall).as("runs of retryable call %s", call).isEmpty();
            }
        });
        checkThatEveryOutcomeOccurred();
    }

    /** A random run in which nearly every request fails, or none, would test little. */
    private void checkThatEveryOutcomeOccurred() {
        Map<Class<?>, Long> outcomes = answersByRequest.stream()
                .collect(Collectors.groupingBy(answers -> answers.get(0).getClass(), Collectors.counting()));
        assertThat(outcomes)
                .containsOnlyKeys(
                        Cancelled.class,
                        Completed.class,
                        Expired.class,
                        HandlerFailed.class,
                        NotRunning.class,
                        Rejected.class,
                        ReplicaDied.class);
        assertThat(outcomes.get(Completed.class)).isGreaterThan(answersByRequest.size() / 10L);
        assertThat(refusals).isGreaterThan(STEPS / 100);
        assertThat(handle.events)
                .contains(
                        CallEvent.HEDGE,
                        CallEvent.RETRY_REPLICA_LOST,
                        CallEvent.RETRY_UNREACHABLE,
                        CallEvent.RETRY_TRY_AGAIN);
    }

    private void step(RandomGenerator chance) {
        switch (chance.nextInt(18)) {
            case 0, 1, 2, 3, 4, 5 -> arrive(chance);
            case 6, 7, 8, 9, 10, 11, 12, 13 -> answer(anyId(chance), chance);
            case 14 -> refuse(anyId(chance));
            case 15 -> {
                replicas.get(chance.nextInt(replicas.size()))
                        .setNodeState(
                                chance.nextInt(4) > 0
                                        ? NodeState.REACHABLE
                                        : chance.nextBoolean() ? NodeState.SILENT : NodeState.UNREACHABLE);
                ongoing.retryUnreachable(now);
            }
            default -> rare(chance);
        }
    }

    private void rare(RandomGenerator chance) {
        switch (chance.nextInt(9)) {
            case 0, 1, 2 -> {
                ReplicaLoad dead = replicas.remove(chance.nextInt(replicas.size()));
                ongoing.replicaEnded(dead.replica(), now);
                assertThat(dead.reserved()).isZero();
                replicas.add(Loads.replica(replicasMade++));
            }
            case 3, 4 -> ongoing.failWaiting(new NotRunning(Loads.ECHO, "unhealthy"), now);
            case 5 ->
                requests.stream()
                        .skip(Math.max(0, requests.size() - 1 - chance.nextInt(12)))
                        .findFirst()
                        .ifPresent(call -> handle.dispatcher.cancel(call, now));
            case 6 -> handle.complete(anyId(chance), "stream", true, now);
            default -> handle.replies.unknown(new RequestUnknown(anyId(chance), chance.nextBoolean()), now);
        }
    }

    private void arrive(RandomGenerator chance) {
        List<RequestOutcome> answers = new ArrayList<>();
        answersByRequest.add(answers);
        Call request = new Call(
                requests.size(),
                CallContext.NONE,
                CallChain.NONE.withPriority(chance.nextInt(-1, 2)),
                chance.nextBoolean(),
                answers::add,
                now,
                (1 + chance.nextInt(100)) * TICK);
        requests.add(request);
        handle.dispatcher.call(request, now);
    }

    /** Some messages wait for their connection, and can be taken back. */
    private Optional<RequestOutcome.Failure> sent(Attempt attempt) {
        long id = attempt.id();
        ids.add(id);
        Set<Long> ofCall = runs.computeIfAbsent(attempt.call().content(), call -> new HashSet<>());
        ofCall.add(id);
        assertThat(ofCall).hasSizeLessThanOrEqualTo(attempt.call().isIdempotent() ? 3 : 1);
        boolean waits = transport.nextInt(10) == 0;
        attempt.travels(() -> waits && ofCall.remove(id));
        return Optional.empty();
    }

    private void answer(long id, RandomGenerator chance) {
        switch (chance.nextInt(8)) {
            case 0 -> handle.fail(id, "T", now);
            case 1 -> {
                didNotRun(id);
                handle.fail(id, HandlerFailed.TRY_AGAIN, now);
            }
            case 2 ->
                handle.replies.failed(
                        new RequestFailed(
                                id,
                                chance.nextInt(20) == 0 ? HandlerFailed.REPLICA_STOPPED : "T",
                                "m",
                                false,
                                true,
                                Optional.empty()),
                        now);
            default -> handle.complete(id, "done", false, now);
        }
    }

    private void refuse(long id) {
        didNotRun(id);
        refusals += handle.refuse(id, now) ? 1 : 0;
    }

    private void didNotRun(long id) {
        if (ongoing.attempts.find(id) != null) {
            runs.values().forEach(ofCall -> ofCall.remove(id));
        }
    }

    private static boolean isRetryable(RequestOutcome outcome) {
        return outcome instanceof RequestOutcome.Failure failure && !failure.begun();
    }

    /** Mostly the id of a recent request, sometimes of one that ended long ago. */
    private long anyId(RandomGenerator chance) {
        if (ids.isEmpty()) {
            return 0;
        }
        int back = chance.nextInt(8) == 0 ? chance.nextInt(ids.size()) : Math.min(ids.size() - 1, chance.nextInt(12));
        return ids.get(ids.size() - 1 - back);
    }

    private void checkCounts(String when) {
        LoadSnapshot load = meter.read(now);
        int reserved = replicas.stream().mapToInt(ReplicaLoad::reserved).sum();
        assertThat(load.running()).as("running, %s", when).isEqualTo(reserved);
        assertThat(load.queued()).as("queued, %s", when).isNotNegative();
        assertThat(load.queued()).as("waiting, %s", when).isGreaterThanOrEqualTo(ongoing.hasWaiting() ? 1 : 0);
        assertThat(load.get(ARRIVALS) - load.get(COMPLETIONS) - load.get(FAILURES) - load.get(REJECTIONS))
                .as("calls that have not ended, %s", when)
                .isBetween((long) ongoing.unanswered(), (long) load.ongoing());
        long unanswered = answersByRequest.stream().filter(List::isEmpty).count();
        assertThat(ongoing.unanswered()).as("unanswered, %s", when).isEqualTo((int) unanswered);
        assertThat(handle.dispatcher.nextDue().isPresent()).as("due, %s", when).isEqualTo(load.ongoing() > 0);
    }
}

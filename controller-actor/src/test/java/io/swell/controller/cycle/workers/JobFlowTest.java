package io.swell.controller.cycle.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.cycle.workers.JobFlow.Load;
import io.swell.controller.cycle.workers.JobFlow.Verdict;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.ListenerState;
import io.swell.shared.protocol.ControllerCommand.WorkerHealth;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class JobFlowTest {

    private static final ProcessId A = ProcessId.of("a", 1);
    private static final ProcessId B = ProcessId.of("b", 2);

    private static final Verdict HEALTHY = new Verdict("", false);
    private static final Load MOVING = new Load(3, 100, 2, 0);
    private static final long SECOND = 1_000_000;

    private final JobFlow flow = new JobFlow();

    @Test
    void replicasThatCannotTakeAreStalledUntilTheyCan() {
        flow.heard(A, new WorkerHealth(0, 2, "read-only"), Optional.empty());
        assertThat(flow.judge(MOVING, "", 0)).isEqualTo(new Verdict("read-only", true));

        flow.heard(A, new WorkerHealth(2, 0, ""), Optional.empty());
        assertThat(flow.judge(MOVING, "", SECOND)).isEqualTo(HEALTHY);
    }

    @Test
    void oneNodeThatCannotTakeDoesNotKeepTheOthersFromScalingAndIsForgottenWhenItIsGone() {
        flow.heard(A, new WorkerHealth(0, 1, "refused"), Optional.empty());
        flow.heard(B, new WorkerHealth(2, 0, ""), Optional.empty());

        assertThat(flow.judge(MOVING, "", 4 * SECOND)).isEqualTo(new Verdict("refused by 1 of 3 replicas", false));
        flow.forget(A);
        assertThat(flow.judge(MOVING, "", 5 * SECOND)).isEqualTo(HEALTHY);
    }

    @Test
    void aStuckPartitionIsReportedAndLimitsNothing() {
        assertThat(flow.judge(MOVING, "t-0 is stuck", 0)).isEqualTo(new Verdict("t-0 is stuck", false));
    }

    @Test
    void jobsThatWaitBesideIdleReplicasForAMinuteAreAStall() {
        Load still = new Load(2, 5, 0, 7);
        flow.judge(still, "", 0);
        assertThat(flow.judge(still, "", 59 * SECOND)).isEqualTo(HEALTHY);

        assertThat(flow.judge(still, "", 60 * SECOND))
                .isEqualTo(new Verdict("jobs wait, but no replica has begun one for 60 s", true));
        assertThat(flow.judge(new Load(2, 4, 0, 8), "", 61 * SECOND)).isEqualTo(HEALTHY);
    }

    /** Jobs of no time to hours; bursts and pauses; slow starts from zero; queues that can use fewer slots than there are. */
    @Test
    void healthyLoadsOfManyShapesAreNeverDegraded() {
        for (long seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            JobFlow judged = new JobFlow();
            int longest = new int[] {0, 1, 30, 7_200}[random.nextInt(4)];
            double burstChance = new double[] {0.002, 0.05, 1}[random.nextInt(3)];
            int largestBurst = new int[] {1, 10, 100_000}[random.nextInt(3)];
            int slots = random.nextInt(1, 20);
            int startSeconds = random.nextInt(300);
            int joinSeconds = random.nextInt(50);
            Queue<Integer> ends = new PriorityQueue<>();
            int waiting = 0;
            int wantedSince = -1;
            long ended = 0;
            for (int now = 0; now < 2_000; now++) {
                waiting += random.nextDouble() < burstChance ? random.nextInt(largestBurst) + 1 : 0;
                wantedSince = waiting + ends.size() == 0 ? -1 : wantedSince < 0 ? now : wantedSince;
                int upFor = wantedSince < 0 ? -1 : now - wantedSince - startSeconds;
                for (; upFor >= joinSeconds && waiting > 0 && ends.size() < slots; waiting--) {
                    ends.add(now + random.nextInt(longest + 1));
                }
                for (; !ends.isEmpty() && ends.element() <= now; ended++) {
                    ends.remove();
                }
                Load load = new Load(upFor < 0 ? 0 : 1, waiting, ends.size(), ended);
                Verdict verdict = judged.judge(load, "", now * SECOND);
                if (!verdict.equals(HEALTHY)) {
                    throw new AssertionError("seed " + seed + " at " + now + " s: " + verdict);
                }
            }
        }
    }

    @Test
    void aStoppedListenerGetsNoReplicasAndIsAProblemOnlyWhileJobsWait() {
        flow.heard(A, new WorkerHealth(1, 0, ""), Optional.of(new ListenerState(true, "")));
        assertThat(flow.judge(new JobFlow.Load(1, 0, 0, 0), "", 0)).isEqualTo(new JobFlow.Verdict("", true));
        assertThat(flow.traits("", 0).isStopped()).isTrue();

        flow.heard(B, WorkerHealth.NONE, Optional.of(new ListenerState(false, "it holds jobs")));
        JobFlow.Verdict verdict = flow.judge(new JobFlow.Load(1, 9, 0, 0), "", 0);
        assertThat(verdict.isStalled()).isTrue();
        assertThat(verdict.problem()).contains("the application has stopped");
        assertThat(flow.traits("", 0).isStopped()).isFalse();
        assertThat(flow.traits("", 0).needsReplica()).isEqualTo("it holds jobs");
    }
}

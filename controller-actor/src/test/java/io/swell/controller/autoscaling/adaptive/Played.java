package io.swell.controller.autoscaling.adaptive;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;

/** A deployment sized by {@link AdaptiveSizing} under random arrivals, in steps of a fiftieth of a second. */
final class Played {

    private static final double STEP = 0.02;
    private static final int STEPS_PER_INTERVAL = 25;

    final List<Integer> targets = new ArrayList<>();
    AdaptiveSizing sizing;
    int arrived;
    int late;
    int starts;
    double replicaSeconds;

    private final double promisedSeconds;
    private final int slots;
    private final double coldStart;
    private final Random random;
    private final Deque<Double> waiting = new ArrayDeque<>();
    private final PriorityQueue<Double> ends = new PriorityQueue<>();
    private final Deque<Double> readyAt = new ArrayDeque<>();
    private Facts facts;
    private int running;
    private double now;
    private double runningSum;
    private int came;
    private int ended;
    private int lateBefore;

    Played(double promisedSeconds, double promisedShare, int slots, int warm, double coldStart, long seed) {
        this.promisedSeconds = promisedSeconds;
        this.slots = slots;
        this.running = warm;
        this.facts = Facts.ofSlots(slots);
        this.coldStart = coldStart;
        this.random = new Random(seed);
        this.sizing = new AdaptiveSizing(promisedSeconds, promisedShare, slots, 100, warm);
    }

    /** Each replica is a node. */
    Played onWholeNodes() {
        facts = SampleFacts.ofReplicas(facts.account(), 0, coldStart, false, false);
        return this;
    }

    /** Continues with this load. Requests take one second on average; the sizing gets an interval every half second. */
    Played play(double seconds, DoubleUnaryOperator ratePerSecond) {
        long steps = Math.round(seconds / STEP);
        for (long i = 1; i <= steps; i++) {
            step(ratePerSecond.applyAsDouble(now));
            if (i % STEPS_PER_INTERVAL == 0) {
                evaluate();
            }
        }
        return this;
    }

    private void step(double rate) {
        now += STEP;
        while (!ends.isEmpty() && ends.peek() <= now) {
            ends.poll();
            ended++;
        }
        while (!readyAt.isEmpty() && readyAt.peekFirst() <= now) {
            readyAt.pollFirst();
            running++;
            facts = facts.nodeStartSeconds() > 0
                    ? facts
                    : SampleFacts.ofReplicas(facts.account(), coldStart, 0, false, false);
        }
        for (double left = rate * STEP - random.nextExponential(); left > 0; left -= random.nextExponential()) {
            waiting.add(now);
            came++;
            arrived++;
        }
        while (!waiting.isEmpty() && ends.size() < running * slots) {
            late += now - waiting.poll() > promisedSeconds ? 1 : 0;
            ends.add(now - Math.log(1 - random.nextDouble()));
        }
        runningSum += ends.size();
        replicaSeconds += STEP * (running + readyAt.size());
    }

    private void evaluate() {
        int target = sizing.observe(
                new Interval(
                        STEPS_PER_INTERVAL * STEP,
                        came,
                        ended,
                        late - lateBefore,
                        waiting.size(),
                        runningSum / STEPS_PER_INTERVAL,
                        runningSum / STEPS_PER_INTERVAL / slots,
                        slots,
                        running,
                        !readyAt.isEmpty(),
                        Interval.Pace.USUAL),
                facts);
        lateBefore = late;
        runningSum = 0;
        came = 0;
        ended = 0;
        targets.add(target);
        while (running + readyAt.size() < target) {
            readyAt.addLast(now + coldStart);
            starts++;
        }
        while (running + readyAt.size() > target && !readyAt.isEmpty()) {
            readyAt.pollLast();
        }
        running = Math.min(running, target);
    }

    int target() {
        return targets.get(targets.size() - 1);
    }

    double lateShare() {
        return late / (double) Math.max(1, arrived);
    }

    double meanReplicas() {
        return replicaSeconds / now;
    }
}

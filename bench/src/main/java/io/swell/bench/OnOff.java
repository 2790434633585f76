package io.swell.bench;

import io.swell.bench.Rig.Measured;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the CPU time that a load costs a JVM, by switching the load on and off and comparing with an idle JVM. The load can be
 * switched on and off.
 *
 * <p>An idle node uses some 50 ms of CPU time per second. Two idle nodes, or one node at two times, differ by more than
 * the cost to be measured. But the difference between the JVM and a reference JVM that is always idle hardly changes.
 * It is measured in blocks with the load off, on, off, and so on. The cost is how much it grows:
 *
 * <pre>
 *   cost = (JVM - reference) while on  -  mean of (JVM - reference) while off before and after
 * </pre>
 *
 * <p>This cancels load that both JVMs have, a constant difference between them, and a steady drift of that difference.
 * {@link #noise} shows the error that remains: the same formula applied to three off blocks.
 */
public final class OnOff {

    /**
     * CPU time per second in one block, in microseconds.
     *
     * @param micros of the JVM whose cost is measured
     * @param otherMicros of a second JVM, which has the load in other blocks
     * @param referenceMicros of the JVM that is always idle
     */
    public record Block(double micros, double otherMicros, double referenceMicros) {

        /** Measures the cost of the controller; the second JVM is that of the sink. */
        public static Block ofController(Measured measured) {
            return new Block(
                    measured.perSecond(measured.controllerMicros()),
                    measured.perSecond(measured.idleMicros()),
                    measured.perSecond(measured.peerMicros()));
        }

        /** The same block for measuring the cost of the second JVM. */
        Block swapped() {
            return new Block(otherMicros, micros, referenceMicros);
        }

        private double difference() {
            return micros - referenceMicros;
        }
    }

    private final List<Block> offs = new ArrayList<>();

    public void addOff(Block off) {
        offs.add(off);
    }

    public int offs() {
        return offs.size();
    }

    /**
     * Cost of the load in the block {@code on}, in microseconds of CPU time per second.
     *
     * @param before index of the off block before it; the next off block came after it
     * @param swapped whether the second JVM had the load
     */
    public double cost(Block on, int before, boolean swapped) {
        return turned(on, swapped).difference()
                - (turned(offs.get(before), swapped).difference()
                                + turned(offs.get(before + 1), swapped).difference())
                        / 2;
    }

    /** The error of this method: the cost calculated for each off block as if the load were on. */
    public Samples noise() {
        Samples noise = new Samples();
        for (int i = 1; i + 1 < offs.size(); i++) {
            noise.add(offs.get(i).difference()
                    - (offs.get(i - 1).difference() + offs.get(i + 1).difference()) / 2);
        }
        return noise;
    }

    /** CPU time of the JVM without the load. */
    public Samples idle() {
        Samples idle = new Samples();
        offs.forEach(off -> idle.add(off.micros()));
        return idle;
    }

    private static Block turned(Block block, boolean swapped) {
        return swapped ? block.swapped() : block;
    }
}

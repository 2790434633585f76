package io.swell.controller.autoscaling.adaptive;

import java.nio.ByteBuffer;

/** Tracks the largest value within a sliding period, which it stores as six parts. */
final class Peak {

    private static final int PARTS = 6;

    private final double partSeconds;
    private final float[] parts = new float[PARTS];
    private double partAge;

    Peak(double seconds) {
        this.partSeconds = seconds / PARTS;
    }

    void observe(double value, double seconds) {
        partAge += seconds;
        for (int ended = 0; partAge >= partSeconds && ended < PARTS; ended++) {
            partAge -= partSeconds;
            System.arraycopy(parts, 0, parts, 1, PARTS - 1);
            parts[0] = 0;
        }
        partAge = Math.min(partAge, partSeconds);
        parts[0] = Math.max(parts[0], (float) value);
    }

    double highest() {
        float highest = 0;
        for (float part : parts) {
            highest = Math.max(highest, part);
        }
        return highest;
    }

    void save(ByteBuffer out) {
        for (float part : parts) {
            out.putFloat(part);
        }
    }

    void restore(ByteBuffer in) {
        for (int i = 0; i < PARTS; i++) {
            parts[i] = in.getFloat();
        }
    }
}

package io.swell.replica.pace;

/** The mean of about the latest samples. The first one counts only until there is another, since it includes the loading of classes. */
final class Mean {

    private final int memory;
    private int samples;
    private double value;

    /** @param memory in samples */
    Mean(int memory) {
        this.memory = memory;
    }

    void add(double sample) {
        value += (sample - value) / Math.max(1, samples);
        value = value < 1e-12 ? 0 : value; // subnormal numbers are slow
        samples = Math.min(memory, samples + 1);
    }

    /** 0 without a sample. */
    double value() {
        return value;
    }

    /** At most its memory. */
    int samples() {
        return samples;
    }

    Mean copy() {
        Mean copy = new Mean(memory);
        copy.samples = samples;
        copy.value = value;
        return copy;
    }
}

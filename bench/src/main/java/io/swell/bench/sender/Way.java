package io.swell.bench.sender;

import java.util.Arrays;

/** How emulated processes report the load of their handles. */
public enum Way {
    /** One message per handle. */
    PER_HANDLE("per-handle"),

    /** All handles of a process in one message, as columns. */
    GROUPED_COLUMNAR("grouped-columnar"),

    /** Swell's own reports. */
    SWELL("swell");

    private final String label;

    Way(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    static Way of(String label) {
        return Arrays.stream(values())
                .filter(way -> way.label.equals(label))
                .findFirst()
                .orElseThrow();
    }
}

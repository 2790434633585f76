package io.swell.bench.slots;

import java.util.List;
import java.util.Locale;

/** The kinds of code that {@link RealSlots} runs, each with its load. The rates are low, so that all that waits fits on two CPUs together. */
enum RealCode {
    BLOCKING(15, 0.001, 1, 200),
    ASYNCHRONOUS(15, 0.001, 1, 200),
    STREAM(4, 0.002, 4, 200),

    /** Each replica has a pool of ten connections. */
    POSTGRES(25, 0.0005, 0.5, 10),

    COMPUTING(22, 0.05, 0, 1);

    static final int CONNECTIONS = 10;

    /** Calls per second, which arrive at random. */
    final double rate;

    /** Of a call; an estimate for the simulation, except for code that computes. */
    final double cpuSeconds;

    final double waitSeconds;
    private final int byHand;

    RealCode(double rate, double cpuSeconds, double waitSeconds, int byHand) {
        this.rate = rate;
        this.cpuSeconds = cpuSeconds;
        this.waitSeconds = waitSeconds;
        this.byHand = byHand;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The values of {@code max-ongoing-requests} that are compared. */
    List<String> settings() {
        return List.of("auto", "5", Integer.toString(byHand));
    }

    String deployment(String setting) {
        return word() + "-" + setting;
    }

    /** Each deployment may have two replicas, as if it were alone on a node of two CPUs. */
    static String configuration() {
        StringBuilder text = new StringBuilder("""
                swell.management.enabled = false
                swell.replica-host.resources.cpu = 30
                akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
                """);
        for (RealCode code : values()) {
            code.settings()
                    .forEach(setting -> text.append(
                            "swell.deployments.%s { max-ongoing-requests = %s, autoscaling { max-replicas = 2, slo.wait = 500ms } }%n"
                                    .formatted(code.deployment(setting), setting)));
        }
        return text.toString();
    }
}

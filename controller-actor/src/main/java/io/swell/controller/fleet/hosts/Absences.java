package io.swell.controller.fleet.hosts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Marks a host as {@link Host#isAbsent absent} once it has been unreachable for 10 s. The cluster keeps a silent member for much longer, so
 * that a pause ends no JVM; its replicas cannot wait for that. Time is counted in ticks, so a pause of the controller itself is one tick.
 */
public final class Absences {

    private static final long TICK_MICROS = 1_000_000;
    private static final int TICKS = 10;

    /** @param passed ticks since the first, which comes in the next cycle */
    private record Countdown(int passed, long tickMicros) {}

    private final Map<Host, Countdown> countdowns = new LinkedHashMap<>();

    /** To be called when the host's reachability has changed. */
    public void observe(Host host, long now) {
        if (host.isReachable()) {
            forget(host);
            host.setAbsent(false);
        } else {
            countdowns.put(host, new Countdown(0, now));
        }
    }

    public void forget(Host host) {
        countdowns.remove(host);
    }

    /** Returns the hosts that have just become absent. */
    public List<Host> advance(long now) {
        List<Host> absent = new ArrayList<>();
        countdowns.replaceAll((host, countdown) -> {
            if (now < countdown.tickMicros()) {
                return countdown;
            }
            if (countdown.passed() == TICKS) {
                host.setAbsent(true);
                absent.add(host);
            }
            // A cycle that is a little late does not delay the following ticks.
            boolean keepsBeat = now - countdown.tickMicros() <= TICK_MICROS / 4;
            return new Countdown(countdown.passed() + 1, (keepsBeat ? countdown.tickMicros() : now) + TICK_MICROS);
        });
        absent.forEach(this::forget);
        return absent;
    }

    public long dueMicros() {
        return countdowns.values().stream()
                .mapToLong(Countdown::tickMicros)
                .min()
                .orElse(Micros.NEVER);
    }
}

package io.swell.shared.config;

import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings for the load reports of a process.
 *
 * @param interval between reports, unless the controller sets another
 * @param ackTimeout a report counts as lost if it is not acknowledged by then
 * @param urgentInterval least time between two urgent reports
 * @param urgentGrowthFactor a report is urgent if a deployment's load has grown by this factor since the last one
 * @param maxPartBytes a larger report is split
 */
@InternalApi
public record MetricsPusherSettings(
        Duration interval, Duration ackTimeout, Duration urgentInterval, double urgentGrowthFactor, int maxPartBytes) {

    private static final int SMALLEST_PART = 4 * 1024;
    /** Below the largest frame of Artery, 256 KiB, with room for its envelope. */
    private static final int LARGEST_PART = 192 * 1024;

    public MetricsPusherSettings {
        new Require()
                .timer("interval", interval)
                .timer("ack-timeout", ackTimeout)
                .timer("urgent-interval", urgentInterval)
                .aboveOne("urgent-growth-factor", urgentGrowthFactor)
                .that(
                        maxPartBytes >= SMALLEST_PART && maxPartBytes <= LARGEST_PART,
                        "max-part-bytes",
                        "must be from 4KiB to 192KiB",
                        maxPartBytes)
                .orThrow();
    }

    /** Reads the content of {@code swell.metrics-pusher}. */
    static Optional<MetricsPusherSettings> read(ConfigSection section) {
        return section.build(() -> new MetricsPusherSettings(
                section.duration("interval"),
                section.duration("ack-timeout"),
                section.duration("urgent-interval"),
                section.number("urgent-growth-factor"),
                section.read("max-part-bytes", ValueType.MEMORY_SIZE).intValue()));
    }
}

package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.columns.PackedLoad;

/**
 * The load of all handles of one process.
 *
 * <p>Deployment names are sent once and then replaced by numbers: {@code names[i]} is the name of number {@code
 * firstName + i} in this process's dictionary. A part names every number it uses that the controller has not
 * acknowledged. A snapshot starts a new dictionary.
 *
 * @param process that reports
 * @param sequence grows by one with every report of the process, whether it arrives or not; starts at 1
 * @param baseSequence the acknowledged report on which this one builds: rows are left out if their extrapolation from
 *     there is still right. {@link #SNAPSHOT} for none: the report replaces everything known of the process
 * @param part number of this part, from 0; each can be applied alone
 * @param parts number of parts
 * @param processMicros the process's monotonic time at which the meters were read; only differences mean anything
 * @param routingTerm term of the last routing update the process applied
 * @param routingVersion version of that update, 0 for none
 * @param urgent whether it was sent before the interval was over
 * @param firstName number of the first name in {@code names}
 */
@InternalApi
public record MetricsReport(
        ProcessId process,
        long sequence,
        long baseSequence,
        int part,
        int parts,
        long processMicros,
        Term routingTerm,
        long routingVersion,
        boolean urgent,
        int firstName,
        String[] names,
        PackedLoad load) {

    /** The base of a report that needs none. */
    public static final long SNAPSHOT = 0;

    /** Most parts; limits the memory that a broken sender can use. */
    private static final int MOST_PARTS = 100_000;

    public MetricsReport {
        if (sequence < 1 || baseSequence < 0 || baseSequence >= sequence) {
            throw new IllegalArgumentException(
                    "sequence must be at least 1 and above its base, was: " + sequence + " on base " + baseSequence);
        }
        if (parts < 1 || part < 0 || part >= parts) {
            throw new IllegalArgumentException("part must be below parts, was: " + part + " of " + parts);
        }
        if (parts > MOST_PARTS) {
            throw new IllegalArgumentException("parts must be at most " + MOST_PARTS + ", was: " + parts);
        }
        if (firstName < 0) {
            throw new IllegalArgumentException("first name must be at least 0, was: " + firstName);
        }
    }

    @JsonIgnore
    public boolean isSnapshot() {
        return baseSequence == SNAPSHOT;
    }

    /** Whether it only shows that the process is alive. */
    @JsonIgnore
    public boolean isHeartbeat() {
        return load.rows() == 0 && names.length == 0;
    }
}

package io.swell.kafka;

import io.swell.shared.text.ShortText;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * Writes into the metadata of a Kafka commit why a partition's next record keeps failing or hangs. That is how the process that reads
 * the lag learns of it.
 */
final class StuckNote {

    private static final String PREFIX = "swell-stuck/1 ";

    /** Brokers allow 4,096 bytes by default. */
    private static final int LONGEST = 200;

    private StuckNote() {}

    /** A commit with a note, or without if {@code why} is empty. */
    static OffsetAndMetadata at(long offset, String why) {
        return new OffsetAndMetadata(offset, why.isEmpty() ? "" : PREFIX + ShortText.of(why, LONGEST));
    }

    /** The note of a commit; empty for none. */
    static String in(OffsetAndMetadata commit) {
        return commit.metadata().startsWith(PREFIX) ? commit.metadata().substring(PREFIX.length()) : "";
    }
}

package io.swell.controller.status.history;

import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.ReplayHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Histories that fit into one message. */
final class HistoryPage {

    /** Far below Artery's frame of 256 KiB. */
    private static final int MOST_BYTES = 96 * 1_024;

    private static final int BYTES_PER_AMOUNT = 5;
    private static final int BYTES_PER_DEPLOYMENT = 130;

    /** A start with the names of its fields is as long as this many numbers. */
    private static final int NUMBERS_PER_START = 6;

    private final List<DeploymentHistory> found = new ArrayList<>();
    private final List<ReplayHistory> replays = new ArrayList<>();
    private int bytes;
    private boolean isFull;

    /** Adds them if they fit; the first ones always do. */
    boolean add(List<DeploymentHistory> parts, Optional<ReplayHistory> replay) {
        bytes += replay.map(HistoryPage::mostBytes).orElse(0);
        for (DeploymentHistory part : parts) {
            bytes += BYTES_PER_DEPLOYMENT + BYTES_PER_AMOUNT * part.steps() * DeploymentHistory.Measure.COUNT;
        }
        isFull = bytes > MOST_BYTES && !found.isEmpty();
        if (!isFull) {
            found.addAll(parts);
            replay.ifPresent(replays::add);
        }
        return !isFull;
    }

    boolean isFull() {
        return isFull;
    }

    List<DeploymentHistory> found() {
        return found;
    }

    List<ReplayHistory> replays() {
        return replays;
    }

    private static int mostBytes(ReplayHistory replay) {
        int numbers = replay.arrivals().length
                + 2 * replay.ends().length
                + replay.serviceWeights().length
                + NUMBERS_PER_START * replay.starts().size();
        return 2 * BYTES_PER_DEPLOYMENT + BYTES_PER_AMOUNT * numbers;
    }
}

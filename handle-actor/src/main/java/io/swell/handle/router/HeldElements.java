package io.swell.handle.router;

import io.swell.handle.queue.WaitingMemory;
import io.swell.handle.size.RequestSize;

/** Limits the elements that one stage holds, by the size of its latest messages and results. Of small ones it measures a sample. */
final class HeldElements {

    /** In order, all results wait behind a slow one. So many let the other actors go on meanwhile. */
    private static final int MOST = 2_048;

    /** Half of what a deployment's waiting messages may take. */
    private static final int HEAP_DIVISOR = 8;

    /** It is odd, so that messages and results both get their turn. */
    private static final int SAMPLE_GAP = 63;

    /** The largest size is forgotten by this part with each measurement. */
    private static final int FADING = 64;

    private final long mostBytes = Runtime.getRuntime().maxMemory() / HEAP_DIVISOR;
    private long largestBytes;
    private long seen;

    void note(Object messageOrResult) {
        if (seen++ < SAMPLE_GAP || seen % SAMPLE_GAP == 0 || most() < MOST) {
            WaitingMemory.Size size = RequestSize.atAGlance(messageOrResult);
            long bytes = size.bytes();
            for (WaitingMemory.Part part : size.largeParts()) {
                bytes += part.bytes();
            }
            largestBytes = Math.max(bytes, largestBytes - largestBytes / FADING);
        }
    }

    int most() {
        return largestBytes * MOST <= mostBytes ? MOST : (int) Math.max(1, mostBytes / largestBytes);
    }
}

package io.swell.shared.transport;

import com.typesafe.config.Config;

/**
 * The sizes of the frames of Akka's remoting, in bytes: those of one process, or those that two can both use. A process resets the
 * connection on which a longer frame than its own arrives.
 *
 * @param large 0 without the connection for large messages
 */
record Frames(long ordinary, long large) {

    /** Bytes of a frame for everything but the payload: recipient, class names, field names. */
    static final long OVERHEAD = 4_096;

    /** What every process takes. Classic remoting refuses a lower setting, and Artery one below 32 KiB. */
    static final Frames SMALLEST = new Frames(32_000, 0);

    /** Begins the name of the actor by which a process tells its sizes. */
    static final String SIGN = "swell-frames-";

    /** Artery's default for an ordinary frame. */
    private static final long USUAL = 256 * 1_024;

    private static final String ARTERY = "akka.remote.artery.";

    static Frames of(Config config) {
        if (!config.hasPath(ARTERY + "advanced.maximum-frame-size")) {
            return SMALLEST; // there is no remoting
        }
        if (config.hasPath(ARTERY + "enabled") && !config.getBoolean(ARTERY + "enabled")) {
            long classic = config.getStringList("akka.remote.classic.enabled-transports").stream()
                    .map(transport -> transport + ".maximum-frame-size")
                    .mapToLong(key -> config.hasPath(key) ? config.getBytes(key) : SMALLEST.ordinary)
                    .min()
                    .orElse(SMALLEST.ordinary);
            return new Frames(classic, 0);
        }
        boolean hasLarge =
                config.getStringList(ARTERY + "large-message-destinations").contains(PayloadChannel.PATH);
        return new Frames(
                config.getBytes(ARTERY + "advanced.maximum-frame-size"),
                hasLarge ? config.getBytes(ARTERY + "advanced.maximum-large-frame-size") : 0);
    }

    /** The name of an actor that tells these sizes. */
    String sign() {
        return SIGN + ordinary + "-" + large;
    }

    /** What can be used with the process that has this {@link #sign}. */
    Frames sharedWith(String sign) {
        String[] sizes = sign.substring(SIGN.length()).split("-", -1);
        return new Frames(Math.min(ordinary, Long.parseLong(sizes[0])), Math.min(large, Long.parseLong(sizes[1])));
    }

    /** What is assumed of a process that does not answer, or in which Swell has not started yet. */
    Frames sharedWithSilent() {
        return new Frames(Math.min(ordinary, USUAL), 0);
    }

    boolean hasLarge() {
        return large > 0;
    }

    /** The longest payload of an ordinary frame. */
    long ordinaryPayload() {
        return ordinary - OVERHEAD;
    }

    boolean fitsOrdinary(long payload) {
        return payload <= ordinaryPayload();
    }

    boolean fitsLarge(long payload) {
        return payload <= large - OVERHEAD;
    }
}

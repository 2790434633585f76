package io.swell.controller.autoscaling.adaptive;

import java.util.Locale;

/**
 * Why a deployment has needed a number of actors.
 *
 * @param wanted actors, without any limit
 * @param waiting messages that have no actor; 0 if the actors are for the usual load
 * @param busy actors, on average
 * @param messageSeconds for which a message keeps an actor busy; 0 if that is not known
 * @param stop why it gets fewer than it wants
 */
record ActorReason(int wanted, int waiting, double busy, double messageSeconds, Stop stop) {

    static final ActorReason NONE = new ActorReason(1, 0, 0, 0, Stop.NONE);

    enum Stop {
        NONE(""),
        UNMEASURED(", and their CPU use is not measured yet"),
        PROCESSORS(", but more actors would find no CPU"),
        HEAP(", but the heap has no room for more messages at a time"),
        ROOM(", but no more actors fit on the nodes"),
        THROUGHPUT(", but the throughput does not justify more actors yet"),
        CALLEE(", but more actors would only wait for the deployment that they call"),
        FAILURES(", but most actors fail"),
        REFUSALS(", but messages fail if more actors are busy"),
        SLOWNESS(", but less gets done if more actors are busy");

        final String words;

        Stop(String words) {
            this.words = words;
        }
    }

    /** Such as "340 messages wait, of 200 ms each". */
    String words(boolean isPast) {
        String ofTime = messageSeconds > 0 ? " of " + time(messageSeconds) : "";
        if (waiting > 0) {
            return String.format(Locale.ROOT, "%,d", waiting)
                    + (waiting == 1 ? " message " : " messages ")
                    + (isPast ? "waited" : waiting == 1 ? "waits" : "wait")
                    + (ofTime.isEmpty() ? "" : "," + ofTime + (waiting == 1 ? "" : " each"));
        }
        if (busy >= 0.05) {
            return "messages" + ofTime + (isPast ? " kept " : " keep ") + String.format(Locale.ROOT, "%.1f", busy)
                    + " actors busy";
        }
        return isPast ? "no message waited" : "no message waits";
    }

    static String time(double seconds) {
        if (seconds >= 1) {
            return String.format(Locale.ROOT, seconds < 10 ? "%.1f s" : "%.0f s", seconds);
        }
        return seconds >= 0.001 ? Math.round(1e3 * seconds) + " ms" : "under 1 ms";
    }
}

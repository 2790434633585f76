package io.swell.outages;

import java.util.List;
import java.util.SplittableRandom;

/**
 * The settings of Artery in which the nodes of an {@link Outage} may differ. The group router's messages get through with each.
 *
 * @param hasLarge whether Swell has a connection for large values
 * @param queue Artery's limit on the messages that wait for an ordinary connection
 */
record Remoting(int frameKib, boolean hasLarge, int outboundLanes, int queue) {

    private static final List<Integer> FRAMES_KIB = List.of(128, 256, 1_024);
    private static final int AKKAS_QUEUE = 3_072;

    /** As the include leaves or sets them. */
    static Remoting of(Outage.Include include) {
        return new Remoting(256, include == Outage.Include.NODE, 1, AKKAS_QUEUE);
    }

    static Remoting draw(SplittableRandom random) {
        return new Remoting(
                FRAMES_KIB.get(random.nextInt(FRAMES_KIB.size())),
                random.nextBoolean(),
                random.nextInt(3) == 0 ? 2 : 1,
                random.nextBoolean() ? AKKAS_QUEUE : 4 * AKKAS_QUEUE);
    }

    /** @param ofControl paths that need the large connection in any case */
    String settings(List<String> ofControl) {
        return """
               akka.remote.artery.large-message-destinations = [%s%s]
               akka.remote.artery.advanced {
                 maximum-frame-size = %d KiB, outbound-lanes = %d, outbound-message-queue-size = %d
                 maximum-large-frame-size = 8200 KiB, large-buffer-pool-size = 4, buffer-pool-size = 32, inbound-lanes = 1
               }
               """.formatted(
                hasLarge ? "\"/system/swell-large-messages\", " : "",
                String.join(", ", ofControl.stream().map("\"%s\""::formatted).toList()),
                frameKib,
                outboundLanes,
                queue);
    }

    @Override
    public String toString() {
        return frameKib + "k" + (hasLarge ? "+large" : "") + (outboundLanes > 1 ? "+lanes" : "")
                + (queue > AKKAS_QUEUE ? "+queue" : "");
    }
}

package io.swell.testsupport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Ports of the loopback interface that were free a moment ago. They are below those that operating systems assign, so that no
 * other socket gets one while its node starts or restarts.
 */
public final class FreePorts {

    private static final int FIRST = 10_000;
    private static final int COUNT = 15_000;

    /** Random at first, since several JVMs may run tests. */
    private static int next = ThreadLocalRandom.current().nextInt(COUNT);

    private FreePorts() {}

    /** Another one with each call. */
    public static synchronized int one() {
        for (int tried = 0; tried < COUNT; tried++) {
            try (ServerSocket socket = new ServerSocket(FIRST + next++ % COUNT, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (IOException taken) {
                // Tries the next one.
            }
        }
        throw new IllegalStateException("no port from " + FIRST + " on is free");
    }

    public static List<Integer> several(int count) {
        return Stream.generate(FreePorts::one).limit(count).toList();
    }
}

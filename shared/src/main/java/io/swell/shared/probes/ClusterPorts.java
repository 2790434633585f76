package io.swell.shared.probes;

import akka.actor.Address;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;

/** Tries the port of another node. */
public final class ClusterPorts {

    private static final int CONNECT_MILLIS = 1_000;

    private ClusterPorts() {}

    /**
     * Opens a connection and closes it. Blocks for up to a second.
     *
     * @return false if the node's machine has refused it
     * @throws IOException if that machine does not answer
     */
    public static boolean accepts(Address node) throws IOException {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(
                    new InetSocketAddress(
                            node.getHost().orElseThrow(), node.getPort().orElseThrow()),
                    CONNECT_MILLIS);
            return true;
        } catch (ConnectException refused) {
            return false;
        }
    }
}

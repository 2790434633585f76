package io.swell.node.remoting;

import akka.remote.RemoteTransportException;
import com.typesafe.config.Config;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;

/** Checks the port for other nodes before Akka opens it. Akka reports a taken one in three stack traces, without the key. */
public final class ClusterPort {

    private static final String ARTERY = "akka.remote.artery.";

    private ClusterPort() {}

    /** @throws RemoteTransportException as Akka would a moment later, but in one line */
    static void require(Config config) {
        problem(config).ifPresent(problem -> {
            RemoteTransportException refusal = new RemoteTransportException(problem, null);
            refusal.setStackTrace(new StackTraceElement[0]);
            throw refusal;
        });
    }

    /** Why a node with this configuration cannot listen on this machine, and what to do; empty if it can. */
    public static Optional<String> problem(Config config) {
        String hostKey = keyOf(config, "hostname");
        String portKey = keyOf(config, "port");
        String host = config.getString(hostKey);
        int port = config.getInt(portKey);
        if (port < 0 || port > 65_535) {
            return Optional.of(portKey + " must be from 0 to 65535, was: " + port);
        }
        if (!config.getString(ARTERY + "transport").endsWith("tcp") || !isRefused(host, port)) {
            return Optional.empty();
        }
        return Optional.of(
                isRefused(host, 0)
                        ? hostKey + " must be an address of this machine, was: " + host
                        : "cannot listen at " + host + ":" + port + ": end the process that has this port, or set "
                                + portKey + " to another one (0 takes any free port)");
    }

    /** The host name or address at which the node listens. */
    public static String host(Config config) {
        return config.getString(keyOf(config, "hostname"));
    }

    /** Whether the operating system refuses to open this TCP port. */
    public static boolean isRefused(String host, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            // Akka has names for this machine's own address, such as <getHostAddress>.
            InetAddress address = host.startsWith("<") ? InetAddress.getLocalHost() : InetAddress.getByName(host);
            socket.bind(new InetSocketAddress(address, port));
            return false;
        } catch (IOException e) {
            return e instanceof BindException; // Akka reports other failures, such as an unknown name
        }
    }

    /** A node listens where others reach it, unless {@code bind} is set. */
    private static String keyOf(Config config, String name) {
        String bind = ARTERY + "bind." + name;
        return config.getString(bind).isEmpty() ? ARTERY + "canonical." + name : bind;
    }
}

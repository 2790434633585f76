package io.swell.node.servers;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A TCP load balancer for the JVMs of one machine: each connection goes to the loopback port that has the fewest. It copies bytes and
 * knows no protocol, so TLS, WebSockets and gRPC pass unchanged. Thread-safe.
 */
final class PortForwarder implements AutoCloseable {

    private static final int BUFFER_BYTES = 16 * 1_024;
    private static final int BACKLOG = 1_024;

    /** Accepting fails while the process has no free file descriptor. */
    private static final long AFTER_FAILURE_MILLIS = 100;

    private interface Step<T> {
        void take(T result) throws IOException;
    }

    private final AsynchronousChannelGroup threads;
    private final AsynchronousServerSocketChannel listener;
    private final int ownPort;
    private final Map<Integer, Integer> connections = new HashMap<>();
    private List<Integer> ports = new ArrayList<>();

    /** @param ownPort takes the connections that no other port takes */
    PortForwarder(InetSocketAddress shared, int ownPort) {
        this.ownPort = ownPort;
        try {
            threads = AsynchronousChannelGroup.withFixedThreadPool(2, task -> {
                Thread thread = new Thread(task, "swell-port-" + shared.getPort());
                thread.setDaemon(true);
                return thread;
            });
            listener = AsynchronousServerSocketChannel.open(threads);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            listener.bind(shared, BACKLOG);
        } catch (IOException e) {
            close();
            throw new UncheckedIOException(
                    "cannot listen on port " + shared.getPort() + " for the processes of the pool: " + e.getMessage(),
                    e);
        }
        accept();
    }

    /** New connections go to these ports; open ones stay. */
    synchronized void forwardTo(List<Integer> ready) {
        ports = new ArrayList<>(ready);
    }

    private synchronized Optional<Integer> choose(Set<Integer> refused) {
        Collections.rotate(ports, 1); // equal ports take turns
        Optional<Integer> chosen = ports.stream()
                .filter(port -> !refused.contains(port))
                .min(Comparator.comparing(port -> connections.getOrDefault(port, 0)))
                .or(() -> Optional.of(ownPort).filter(port -> !refused.contains(port)));
        chosen.ifPresent(port -> connections.merge(port, 1, Integer::sum));
        return chosen;
    }

    private synchronized void release(int port) {
        connections.computeIfPresent(port, (same, count) -> count == 1 ? null : count - 1);
    }

    private void accept() {
        if (!listener.isOpen()) {
            return;
        }
        listener.accept(
                null,
                then(
                        client -> {
                            accept();
                            connect(client, new HashSet<>());
                        },
                        () -> CompletableFuture.delayedExecutor(AFTER_FAILURE_MILLIS, TimeUnit.MILLISECONDS)
                                .execute(this::accept)));
    }

    /** Nothing has been sent when a port refuses, so another one can take the connection. */
    private void connect(AsynchronousSocketChannel client, Set<Integer> refused) {
        Optional<Integer> port = choose(refused);
        if (port.isEmpty()) {
            closeQuietly(client);
            return;
        }
        try {
            AsynchronousSocketChannel server = AsynchronousSocketChannel.open(threads);
            Link link = new Link(client, server, port.get());
            server.connect(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), port.get()),
                    null,
                    then(connected -> link.begin(), () -> {
                        closeQuietly(server);
                        release(port.get());
                        refused.add(port.get());
                        connect(client, refused);
                    }));
        } catch (IOException _) {
            release(port.get());
            closeQuietly(client);
        }
    }

    /** Two connections that are joined. Each direction reads only when it has written all, so a slow reader slows the writer. */
    private final class Link {
        private final AsynchronousSocketChannel client;
        private final AsynchronousSocketChannel server;
        private final int port;
        private final AtomicInteger directions = new AtomicInteger(2);
        private final AtomicBoolean hasEnded = new AtomicBoolean();

        Link(AsynchronousSocketChannel client, AsynchronousSocketChannel server, int port) {
            this.client = client;
            this.server = server;
            this.port = port;
        }

        void begin() {
            try {
                client.setOption(StandardSocketOptions.TCP_NODELAY, true);
                server.setOption(StandardSocketOptions.TCP_NODELAY, true);
                read(client, server, ByteBuffer.allocate(BUFFER_BYTES));
                read(server, client, ByteBuffer.allocate(BUFFER_BYTES));
            } catch (IOException _) {
                end();
            }
        }

        private void read(AsynchronousSocketChannel from, AsynchronousSocketChannel to, ByteBuffer bytes) {
            from.read(
                    bytes.clear(),
                    null,
                    then(
                            count -> {
                                if (count >= 0) {
                                    write(from, to, bytes.flip());
                                } else {
                                    to.shutdownOutput();
                                    endDirection();
                                }
                            },
                            this::end));
        }

        /** A server may refuse an upload and close; its response must still reach the client. */
        private void write(AsynchronousSocketChannel from, AsynchronousSocketChannel to, ByteBuffer bytes) {
            to.write(
                    bytes,
                    null,
                    then(
                            count -> {
                                if (bytes.hasRemaining()) {
                                    write(from, to, bytes);
                                } else {
                                    read(from, to, bytes);
                                }
                            },
                            this::endDirection));
        }

        private void endDirection() {
            if (directions.decrementAndGet() == 0) {
                end();
            }
        }

        private void end() {
            if (!hasEnded.getAndSet(true)) {
                closeQuietly(client);
                closeQuietly(server);
                release(port);
            }
        }
    }

    private static <T> CompletionHandler<T, @Nullable Void> then(Step<T> next, Runnable ifFailed) {
        return new CompletionHandler<>() {
            @Override
            public void completed(T result, @Nullable Void nothing) {
                try {
                    next.take(result);
                } catch (IOException _) {
                    ifFailed.run();
                }
            }

            @Override
            public void failed(Throwable cause, @Nullable Void nothing) {
                ifFailed.run();
            }
        };
    }

    private static void closeQuietly(Closeable closeable) {
        try {
            closeable.close();
        } catch (IOException _) {
            // it is of no more use either way
        }
    }

    /** Closes the port and all its connections. */
    @Override
    public void close() {
        closeQuietly(threads::shutdownNow);
    }
}

package io.swell.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Passes TCP connections on to a port of 127.0.0.1, and delays their bytes in both directions, as a distant network does. It can also break them. To put it
 * before a node, give the node {@link #port} as its {@code canonical.port}, and the target as its {@code bind.port}.
 */
public final class DelayingProxy implements AutoCloseable {

    /** Without bytes, it ends its direction. */
    private static final class Chunk {
        final long dueNanos;
        final byte[] bytes;

        Chunk(long dueNanos, byte[] bytes) {
            this.dueNanos = dueNanos;
            this.bytes = bytes;
        }
    }

    /** One connection, as its opener has begun it. */
    public static final class Connection {

        private static final int FIRST_BYTES = 64;

        private volatile byte[] firstBytes = {};
        private volatile boolean isReset;

        /** Up to 64. */
        public byte[] firstBytes() {
            return firstBytes.clone();
        }

        private void sent(byte[] bytes) {
            byte[] before = firstBytes;
            if (before.length < FIRST_BYTES) {
                byte[] more = Arrays.copyOf(before, Math.min(FIRST_BYTES, before.length + bytes.length));
                System.arraycopy(bytes, 0, more, before.length, more.length - before.length);
                firstBytes = more;
            }
        }
    }

    private static final String HOST = "127.0.0.1";
    private static final int CHUNK_BYTES = 32 * 1024;

    /** For each direction of a connection. Beyond it, a slow reader holds back the writer. */
    private static final int MOST_CHUNKS = 4096;

    private final int target;
    private final long delayNanos;
    private final ServerSocket server;
    private final Thread acceptor = new Thread(this::accept, "delaying-proxy");
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private volatile Predicate<Connection> isHeld = any -> false;

    /** Starts it. {@code oneWay} is half of the round trip. */
    public DelayingProxy(int target, Duration oneWay) {
        this.target = target;
        this.delayNanos = oneWay.toNanos();
        try {
            this.server = new ServerSocket(0, 0, InetAddress.getAllByName(HOST)[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        acceptor.start();
    }

    public int port() {
        return server.getLocalPort();
    }

    /** From now on the bytes of these connections wait, and those of all others flow. */
    public void hold(Predicate<Connection> which) {
        isHeld = which;
    }

    /** As a firewall that has forgotten these connections: their next bytes are lost, and answered with a reset. */
    public void reset(Predicate<Connection> which) {
        connections.stream().filter(which).forEach(it -> it.isReset = true);
    }

    private void accept() {
        try {
            while (true) {
                connect(server.accept());
            }
        } catch (IOException closed) {
            sockets.forEach(this::drop);
            threads.shutdownNow();
        }
    }

    private void connect(Socket near) {
        try {
            Socket far = new Socket(server.getInetAddress(), target);
            for (Socket socket : List.of(near, far)) {
                sockets.add(socket);
                socket.setTcpNoDelay(true);
            }
            Connection connection = new Connection();
            connections.add(connection);
            pass(connection, near, far, connection::sent);
            pass(connection, far, near, bytes -> {});
        } catch (IOException refused) {
            drop(near);
        }
    }

    private void pass(Connection connection, Socket from, Socket to, Consumer<byte[]> seen) {
        BlockingQueue<Chunk> underWay = new LinkedBlockingQueue<>(MOST_CHUNKS);
        threads.execute(() -> read(from, underWay));
        threads.execute(() -> write(connection, underWay, from, to, seen));
    }

    private void read(Socket from, BlockingQueue<Chunk> underWay) {
        byte[] buffer = new byte[CHUNK_BYTES];
        try {
            int count;
            do {
                count = readOrZero(from, buffer);
                underWay.put(new Chunk(System.nanoTime() + delayNanos, Arrays.copyOf(buffer, count)));
            } while (count > 0);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private static int readOrZero(Socket from, byte[] buffer) {
        try {
            return Math.max(0, from.getInputStream().read(buffer));
        } catch (IOException ended) {
            return 0;
        }
    }

    private void write(
            Connection connection, BlockingQueue<Chunk> underWay, Socket from, Socket to, Consumer<byte[]> seen) {
        try {
            for (Chunk chunk = underWay.take(); chunk.bytes.length > 0; chunk = underWay.take()) {
                while (chunk.dueNanos - System.nanoTime() > 0 && !to.isClosed()) {
                    LockSupport.parkNanos(chunk.dueNanos - System.nanoTime());
                }
                seen.accept(chunk.bytes);
                while (isHeld.test(connection) && !to.isClosed()) {
                    Thread.sleep(10);
                }
                if (connection.isReset) {
                    from.setSoLinger(true, 0);
                    throw new SocketException("reset");
                }
                to.getOutputStream().write(chunk.bytes);
            }
            to.shutdownOutput();
            if (from.isOutputShutdown()) {
                List.of(from, to).forEach(this::drop);
            }
        } catch (IOException | InterruptedException ended) {
            List.of(from, to).forEach(this::drop);
            connections.remove(connection);
        }
    }

    private void drop(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Also ends the open connections. */
    @Override
    public void close() {
        try {
            server.close();
            acceptor.join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

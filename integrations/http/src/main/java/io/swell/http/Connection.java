package io.swell.http;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.swell.shared.config.HttpSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One client's connection: takes one request at a time, writes its response, and ends when the client is too slow. It goes on reading
 * while a call waits, since that is how a closed connection is noticed. Unless noted, its methods run on the channel's thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Netty returns a future from every operation
final class Connection extends ChannelInboundHandlerAdapter implements Executor {

    private enum Phase {
        IDLE,
        RECEIVING,
        /** The body waits for memory. Nothing is read, so the client waits too. */
        WAITING,
        /** The call has its own timeout. */
        CALLING,
        SENDING,
        STREAMING,
        /** The last response is sent. Closing while the client still sends would reset the connection, and lose the response. */
        CLOSING
    }

    static final int LONGEST_LINE = 4 * 1_024;
    static final int LONGEST_HEADERS = 16 * 1_024;

    /** Longer responses are written piece by piece, so that their progress is seen and they are not copied as a whole. */
    private static final int PIECE_BYTES = 64 * 1_024;

    private static final long NANOS_PER_BYTE = Duration.ofSeconds(1).toNanos() / 1_024;

    /** A reader's system takes up to 192 KiB at a time, which last three minutes at the lowest rate. */
    private static final int READER_TIMEOUTS = 4;

    private static final long CHECK_NANOS = Duration.ofMillis(500).toNanos();

    /** How long the rest of a refused request is read: while it keeps coming, and at most. Both as in nginx. */
    private static final long LINGER_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long LONGEST_LINGER_NANOS = Duration.ofSeconds(30).toNanos();

    private final SocketChannel channel;
    private final Connections all;
    private final Exchange.Shared shared;
    private final long clientTimeout;
    private final long idleTimeout;

    /**
     * Parts of a body that waits for memory, or of requests that were sent before the present one was answered. Nothing more is read
     * meanwhile.
     */
    private final Deque<HttpObject> pipelined = new ArrayDeque<>(0);

    private volatile Phase phase = Phase.IDLE;

    /** When the connection was opened, its last response was sent, or its present request began. */
    private volatile long waitingSince = System.nanoTime();

    private volatile long deadline;
    private long sentBytes;
    private long lastWritten;
    private int unfinishedWrites;
    private @Nullable Exchange exchange;
    private @Nullable Future<?> checks;
    private boolean isRequestComplete;
    private boolean isLast;
    private boolean isResuming;

    /** Whether the end of the connection is the end of a response that is not complete yet. */
    private boolean isUnframed;

    private Connection(SocketChannel channel, HttpSettings settings, Connections all, Exchange.Shared shared) {
        this.channel = channel;
        this.all = all;
        this.shared = shared;
        this.clientTimeout = settings.clientTimeout().toNanos();
        this.idleTimeout = settings.idleTimeout().toNanos();
        this.deadline = waitingSince + clientTimeout;
    }

    /** Serves a new channel. */
    static void open(SocketChannel channel, HttpSettings settings, Connections all, Exchange.Shared shared) {
        Connection connection = new Connection(channel, settings, all, shared);
        ChannelInboundHandlerAdapter pace = new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object bytes) {
                connection.arrived(((ByteBuf) bytes).readableBytes());
                if (connection.isLast) {
                    ReferenceCountUtil.release(bytes);
                } else {
                    context.fireChannelRead(bytes);
                }
            }
        };
        channel.pipeline().addLast(pace, new HttpServerCodec(LONGEST_LINE, LONGEST_HEADERS, PIECE_BYTES), connection);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        checks = channel.eventLoop().scheduleWithFixedDelay(this::check, CHECK_NANOS, CHECK_NANOS, NANOSECONDS);
        if (!all.add(this, System.nanoTime())) {
            refuse(Problem.refusal(
                    503, "this node has " + all.most() + " connections already (swell.http.max-connections)"));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        all.remove(this);
        isLast = true;
        if (checks != null) {
            checks.cancel(false);
        }
        if (exchange != null) {
            exchange.abandon();
            exchange.ended(false, sentBytes);
        }
        pipelined.forEach(ReferenceCountUtil::release);
        pipelined.clear();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException || cause instanceof DecoderException) {
            Server.LOG.debug("A connection broke client={}", channel.remoteAddress(), cause);
        } else {
            Server.LOG.error("A connection failed unexpectedly client={}", channel.remoteAddress(), cause);
        }
        abort();
    }

    // Requests

    private void arrived(int bytes) {
        if (phase == Phase.IDLE) {
            waitingSince = System.nanoTime();
            enter(Phase.RECEIVING);
        } else if (phase == Phase.RECEIVING) {
            progressed(bytes);
        } else if (phase == Phase.CLOSING && System.nanoTime() - waitingSince < LONGEST_LINGER_NANOS) {
            deadline = System.nanoTime() + LINGER_NANOS;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        HttpObject part = (HttpObject) message;
        if (isLast) {
            ReferenceCountUtil.release(part);
        } else if (phase == Phase.WAITING || (exchange != null && isRequestComplete)) {
            pipelined.add(part);
            channel.config().setAutoRead(false);
        } else {
            take(part);
        }
    }

    private void take(HttpObject part) {
        try {
            if (part instanceof HttpRequest head) {
                if (phase == Phase.IDLE) {
                    enter(Phase.RECEIVING);
                }
                sentBytes = 0;
                isRequestComplete = false;
                exchange = new Exchange(this, head, shared);
            }
            Exchange current = exchange;
            if (current == null) {
                return;
            }
            if (part.decoderResult().isFailure()) {
                current.malformed(part.decoderResult().cause());
            } else if (part instanceof HttpRequest) {
                current.begin();
            } else if (part instanceof HttpContent content) {
                if (!current.add(content.content(), part instanceof LastHttpContent)) {
                    phase = Phase.WAITING;
                    pipelined.addFirst(content.retain());
                    channel.config().setAutoRead(false);
                } else if (part instanceof LastHttpContent && !isLast) {
                    isRequestComplete = true;
                    phase = Phase.CALLING;
                    current.answer();
                }
            }
        } catch (RuntimeException e) {
            refuse(Problem.of(e));
        } finally {
            ReferenceCountUtil.release(part);
        }
    }

    private void refuse(Problem problem) {
        if (exchange == null) {
            isRequestComplete = false;
            sentBytes = 0;
            exchange = new Exchange(this, new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/"), shared);
        }
        exchange.fail(problem);
    }

    // Responses

    void sendContinue() {
        channel.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }

    /** Whether there is memory for this body of a response. If so, it must be sent. */
    boolean reserve(byte[] body) {
        return body.length <= PIECE_BYTES || shared.memory().takeForResponse(body.length);
    }

    void send(HttpRequest request, HttpResponse head, byte[] body) {
        HttpUtil.setContentLength(head, body.length);
        beginResponse(request, head, Phase.SENDING);
        if (body.length > PIECE_BYTES) {
            channel.write(head);
            sendFrom(body, 0);
        } else {
            sentBytes = body.length;
            end(new DefaultFullHttpResponse(
                    head.protocolVersion(),
                    head.status(),
                    Unpooled.wrappedBuffer(body),
                    head.headers(),
                    EmptyHttpHeaders.INSTANCE));
        }
    }

    private void sendFrom(byte[] body, int offset) {
        int length = Math.min(PIECE_BYTES, body.length - offset);
        write(Unpooled.wrappedBuffer(body, offset, length)).addListener(written -> {
            if (written.isSuccess() && offset + length < body.length) {
                sendFrom(body, offset + length);
            } else {
                shared.memory().releaseResponse(body.length);
                end(LastHttpContent.EMPTY_LAST_CONTENT);
            }
        });
    }

    /**
     * Sends the head of a response of unknown length. HTTP/1.0, which nginx speaks by default, ends it with the connection. Until it is
     * complete, closing therefore resets the connection, also if the process is killed.
     */
    void beginStream(HttpRequest request, HttpResponse head) {
        boolean hasChunks = request.protocolVersion().isKeepAliveDefault();
        HttpUtil.setTransferEncodingChunked(head, hasChunks);
        isLast |= !hasChunks;
        if (!hasChunks) {
            setUnframed(true);
        }
        beginResponse(request, head, Phase.STREAMING);
        channel.writeAndFlush(head);
    }

    private void setUnframed(boolean is) {
        isUnframed = is;
        if (channel.isOpen()) {
            channel.config().setSoLinger(is ? 0 : -1);
        }
    }

    private void beginResponse(HttpRequest request, HttpResponse head, Phase next) {
        isLast |= !isRequestComplete
                || !HttpUtil.isKeepAlive(request)
                || all.isDraining()
                || shared.health().isSealed();
        if (isLast) {
            HttpUtil.setKeepAlive(head, false);
            channel.config().setAutoRead(true);
        } else {
            HttpUtil.setKeepAlive(head.headers(), request.protocolVersion(), true);
        }
        enter(next);
    }

    /** Sends bytes of a body. A failure closes the connection. */
    ChannelFuture write(ByteBuf bytes) {
        if (unfinishedWrites == 0 && phase == Phase.STREAMING) {
            enter(phase); // the time until here was the handler's
        }
        while (bytes.readableBytes() > PIECE_BYTES) {
            writePiece(bytes.readRetainedSlice(PIECE_BYTES));
        }
        ChannelFuture last = writePiece(bytes);
        channel.flush();
        return last;
    }

    private ChannelFuture writePiece(ByteBuf piece) {
        int bytes = piece.readableBytes();
        unfinishedWrites++;
        return channel.write(new DefaultHttpContent(piece)).addListener(written -> {
            unfinishedWrites--;
            lastWritten = System.nanoTime();
            progressed(bytes);
            if (written.isSuccess()) {
                sentBytes += bytes;
            } else {
                abort();
            }
        });
    }

    /** Sends the end of a response, and then takes the next request. */
    void end(LastHttpContent last) {
        enter(Phase.SENDING);
        channel.writeAndFlush(last).addListener(written -> {
            if (exchange != null) {
                exchange.ended(written.isSuccess(), sentBytes);
            }
            if (isUnframed && written.isSuccess()) {
                setUnframed(false);
            }
            exchange = null;
            waitingSince = System.nanoTime();
            if (!written.isSuccess() || (isLast && isRequestComplete && pipelined.isEmpty())) {
                channel.close();
            } else if (isLast) {
                phase = Phase.CLOSING;
                deadline = waitingSince + LINGER_NANOS;
                channel.shutdownOutput();
            } else {
                phase = Phase.IDLE;
                deadline = waitingSince + idleTimeout;
                resume();
            }
        });
    }

    /** Ends the connection without ending the response, so that the client sees that it is incomplete. */
    void abort() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (isUnframed && first != null) {
            first.close(); // past TLS, which would announce an orderly end
        } else {
            channel.close();
        }
    }

    private void resume() {
        if (pipelined.isEmpty() || isResuming) {
            return;
        }
        isResuming = true; // a request that is answered at once must not start the next one from within
        while (!pipelined.isEmpty() && !isLast && phase != Phase.WAITING && (exchange == null || !isRequestComplete)) {
            take(pipelined.remove());
        }
        isResuming = false;
        channel.config().setAutoRead(pipelined.isEmpty() || isLast);
    }

    // Time limits

    private void enter(Phase next) {
        phase = next;
        lastWritten = System.nanoTime();
        deadline = lastWritten + allowance();
    }

    /** How far the client may fall behind. */
    private long allowance() {
        return phase == Phase.SENDING || phase == Phase.STREAMING ? READER_TIMEOUTS * clientTimeout : clientTimeout;
    }

    /** Each byte earns time, but a client cannot save up more than its allowance. */
    private void progressed(int bytes) {
        long now = System.nanoTime();
        deadline = now + Math.min(allowance(), deadline - now + bytes * NANOS_PER_BYTE);
    }

    private void check() {
        if (unfinishedWrites > 0) {
            fillSocket();
        }
        long now = System.nanoTime();
        boolean isLate = now - deadline >= 0;
        switch (phase) {
            case IDLE -> {
                if (isLate || (all.isDraining() && now - waitingSince >= Connections.IN_USE_NANOS)) {
                    channel.close();
                }
            }
            case RECEIVING, WAITING -> checkBody(now, isLate && phase == Phase.RECEIVING);
            case CALLING -> {}
            case SENDING -> {
                if (isLate) {
                    abort();
                }
            }
            case STREAMING -> {
                if (unfinishedWrites > 0 && isLate) {
                    abort();
                } else if (exchange != null) {
                    exchange.checkStream(unfinishedWrites > 0 ? 0 : now - lastWritten);
                }
            }
            case CLOSING -> {
                if (isLate) {
                    channel.close();
                }
            }
        }
    }

    private void checkBody(long now, boolean isLate) {
        try {
            if (isLate) {
                throw Problem.refusal(408, "the request arrived too slowly (swell.http.client-timeout)");
            } else if (exchange != null) {
                exchange.checkBody(now);
            }
        } catch (RuntimeException e) {
            refuse(Problem.of(e));
        }
    }

    /** The system reports a socket as writable only when a third of its buffer is free, which hides that a slow client reads. */
    private void fillSocket() {
        ((AbstractNioChannel.NioUnsafe) channel.unsafe()).forceFlush();
    }

    String client() {
        InetSocketAddress address = channel.remoteAddress();
        return address == null ? "" : address.getAddress().getHostAddress();
    }

    // From any thread

    /** Runs a task on the channel's thread, unless the server has ended. */
    @Override
    public void execute(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException ended) {
            // the connection is closed, and its call cancelled
        }
    }

    /** Goes on with a body that waits for memory. */
    void memoryMayBeFree() {
        execute(() -> {
            if (phase == Phase.WAITING && !isLast) {
                enter(Phase.RECEIVING);
                resume();
            }
        });
    }

    void checkSoon() {
        execute(this::check);
    }

    /** Whether a call may still begin or wait for its reply. */
    boolean needsHandles() {
        Phase present = phase;
        return present != Phase.STREAMING && present != Phase.CLOSING;
    }

    /** Whether it has a request that began at least that long ago. */
    boolean isBusyFor(long nanos, long now) {
        Phase present = phase;
        return present != Phase.IDLE && present != Phase.CLOSING && now - waitingSince >= nanos;
    }

    /** For how long the connection has been idle, or how far its request is behind the lowest rate, in nanoseconds; otherwise 0. */
    long waitedForRequest(long now) {
        return switch (phase) {
            case IDLE, CLOSING -> now - waitingSince;
            case RECEIVING -> clientTimeout - (deadline - now);
            default -> 0;
        };
    }

    /** Makes room for another connection. A call that has begun meanwhile is still answered. */
    void evict() {
        execute(() -> {
            if (phase == Phase.RECEIVING || phase == Phase.WAITING) {
                refuse(Problem.refusal(408, "the request arrived too slowly for a node at swell.http.max-connections"));
            } else if (phase == Phase.IDLE || phase == Phase.CLOSING) {
                channel.close();
            }
            isLast = true;
        });
    }
}

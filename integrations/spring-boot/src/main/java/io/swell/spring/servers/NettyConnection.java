package io.swell.spring.servers;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.reactive.AbstractServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.netty.Connection;
import reactor.netty.http.server.HttpServerRequest;

/** The connection of a request to Reactor Netty. */
record NettyConnection(Connection exchange, Channel channel, boolean isHttp1) {

    private static final AttributeKey<Long> FIRST_RESPONSE = AttributeKey.valueOf("swell-first-response");

    private static final AttributeKey<Boolean> IS_KNOWN = AttributeKey.valueOf("swell-known");

    /** Null with another server, and in a test without one. */
    static @Nullable NettyConnection of(ServerHttpRequest request) {
        if (request instanceof ServerHttpRequestDecorator decorator) {
            return of(decorator.getDelegate());
        }
        // Spring's mock throws if it is asked for its native request.
        boolean isNettys = request.getClass().getName().endsWith(".ReactorServerHttpRequest");
        Object given = isNettys ? ((AbstractServerHttpRequest) request).getNativeRequest() : null;
        return given instanceof HttpServerRequest own && given instanceof Connection connection
                ? new NettyConnection(
                        connection, connection.channel(), own.version().majorVersion() == 1)
                : null;
    }

    Executor eventLoop() {
        return channel.eventLoop();
    }

    /**
     * For how long the first request of a connection has been on this machine, by Linux's TCP_INFO; otherwise 0. A busy event loop accepts
     * few connections in each round, so an overload queues in the kernel. Netty's native transport is optional.
     */
    long waitBeforeAcceptNanos() {
        if (!channel.getClass().getName().endsWith(".EpollSocketChannel")
                || channel.attr(IS_KNOWN).getAndSet(true) != null) {
            return 0;
        }
        try {
            Object info = channel.getClass().getMethod("tcpInfo").invoke(channel);
            return TimeUnit.MILLISECONDS.toNanos(
                    (Long) info.getClass().getMethod("lastDataRecv").invoke(info));
        } catch (ReflectiveOperationException _) {
            return 0; // the connection has been closed
        }
    }

    boolean isOlderThan(Duration age) {
        Attribute<Long> first = channel.attr(FIRST_RESPONSE);
        Long sinceNanos = first.get();
        if (sinceNanos == null) {
            first.set(System.nanoTime());
        }
        return sinceNanos != null && System.nanoTime() - sinceNanos > age.toNanos();
    }

    /** Counts the bytes of both bodies from now on. Reactor Netty adds one handler of a name, and removes it after the response. */
    void whenBodyIsLarge(Runnable action) {
        exchange.addHandlerFirst("swell-body-sizes", new BodySizes(action));
    }

    private static final class BodySizes extends ChannelDuplexHandler {

        private final Runnable whenLarge;
        private long read;
        private long written;

        BodySizes(Runnable whenLarge) {
            this.whenLarge = whenLarge;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
            read += bytesOf(message);
            if (read >= HttpRules.LARGE_REQUEST_BYTES) {
                whenLarge.run();
            }
            super.channelRead(context, message);
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) throws Exception {
            written += bytesOf(message);
            if (written >= HttpRules.LARGE_RESPONSE_BYTES) {
                whenLarge.run();
            }
            super.write(context, message, promise);
        }

        private static int bytesOf(Object message) {
            Object content = message instanceof ByteBufHolder holder ? holder.content() : message;
            return content instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
        }
    }

    void whenClosed(Runnable action) {
        var _ = channel.closeFuture().addListener(closed -> action.run());
    }
}

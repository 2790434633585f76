package io.swell.outages;

import io.swell.testsupport.DelayingProxy;
import io.swell.testsupport.DelayingProxy.Connection;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;

/** The connections between the nodes of a {@link Stage}. Each node has a proxy before its port. Two faults may hold connections at once. */
final class Links {

    /** Chooses connections, given the proxy of the node that they lead to. */
    interface Choice extends BiPredicate<DelayingProxy, Connection> {}

    /** Kinds of Artery's connections. */
    static final int ORDINARY = 2;

    static final int LARGE = 3;

    /** A connection of Artery begins with "AKKA" and its kind. Its first frame has the sender's uid. */
    private static final int KIND_AT = 4;

    private static final int UID_AT = 13;

    private final List<DelayingProxy> proxies = new CopyOnWriteArrayList<>();
    private final List<Choice> held = new CopyOnWriteArrayList<>();

    DelayingProxy proxyFor(int port) {
        DelayingProxy proxy = new DelayingProxy(port, Duration.ofMillis(5).dividedBy(2));
        proxy.hold(connection -> held.stream().anyMatch(it -> it.test(proxy, connection)));
        proxies.add(proxy);
        return proxy;
    }

    static Choice fromAndTo(DelayingProxy ofNode, long uid) {
        return (proxy, connection) -> {
            byte[] first = connection.firstBytes();
            return proxy.equals(ofNode)
                    || (first.length >= UID_AT + Long.BYTES
                            && ByteBuffer.wrap(first)
                                            .order(ByteOrder.LITTLE_ENDIAN)
                                            .getLong(UID_AT)
                                    == uid);
        };
    }

    static Choice to(DelayingProxy ofNode, int kind) {
        return (proxy, connection) -> proxy.equals(ofNode)
                && connection.firstBytes().length > KIND_AT
                && connection.firstBytes()[KIND_AT] == kind;
    }

    void reset(Choice which) {
        proxies.forEach(proxy -> proxy.reset(connection -> which.test(proxy, connection)));
    }

    void hold(Choice which, int seconds) throws InterruptedException {
        held.add(which);
        Thread.sleep(1_000L * seconds);
        held.remove(which);
    }

    void close() {
        proxies.forEach(DelayingProxy::close);
    }
}

package io.swell.bench.jvm;

import io.swell.testsupport.DelayingProxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Nodes in JVMs of their own, of which the first is the seed. Their program gets the four arguments of {@link BenchNode#config}. */
public final class BenchCluster implements AutoCloseable {

    private final Class<?> main;
    private final int heapMebibytes;
    private final List<String> options;
    private final List<ChildJvm> jvms = new ArrayList<>();
    private final List<DelayingProxy> proxies = new ArrayList<>();
    private int seed;

    public BenchCluster(Class<?> main, int heapMebibytes, List<String> options) {
        this.main = main;
        this.heapMebibytes = heapMebibytes;
        this.options = options;
    }

    /** Starts a further node, which each message reaches after this delay. */
    public ChildJvm start(String name, String roles, String config, Duration delay) {
        int port = BenchNode.freePort();
        String bound = config + "\nakka.remote.artery.bind.port = " + port;
        if (!delay.isZero()) {
            DelayingProxy proxy = new DelayingProxy(port, delay);
            proxies.add(proxy);
            port = proxy.port();
        }
        seed = jvms.isEmpty() ? port : seed;
        ChildJvm jvm = ChildJvm.start(
                name, main, heapMebibytes, options, Integer.toString(port), Integer.toString(seed), roles, bound);
        jvms.add(jvm);
        return jvm;
    }

    public List<ChildJvm> jvms() {
        return List.copyOf(jvms);
    }

    @Override
    public void close() {
        jvms.forEach(ChildJvm::close);
        proxies.forEach(DelayingProxy::close);
    }
}

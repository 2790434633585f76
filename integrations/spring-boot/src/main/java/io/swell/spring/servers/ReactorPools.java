package io.swell.spring.servers;

import io.swell.server.NamedPool;
import io.swell.server.ServerLoad.Usage;
import io.swell.server.ServerRequest;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ReflectionUtils;

/**
 * Times the waits of WebFlux's requests at the connection pools of R2DBC and Reactor Netty, and shows the server's load how full these are.
 * A {@code WebClient} is seldom a bean and hides its pools, so they are found by following fields from the application's beans.
 */
final class ReactorPools implements Adapter {

    /** How the names of the classes between a bean and its pools begin. */
    private static final List<String> ON_THE_WAY = List.of(
            "io.r2dbc.pool.",
            "io.r2dbc.proxy.callback.",
            "org.springframework.r2dbc.",
            "org.springframework.web.reactive.function.client.",
            "org.springframework.http.client.reactive.Reactor",
            "reactor.netty.http.client.",
            "reactor.netty.http.HttpResources",
            "reactor.netty.resources.DefaultPooledConnectionProvider",
            "reactor.netty.internal.shaded.reactor.pool.decorators.");

    /** A bean may create its client when it first needs it. */
    private static final int SECONDS_PER_SEARCH = 60;

    private final ApplicationServers servers;
    private final ConfigurableListableBeanFactory beans;

    /** Pools of R2DBC, and Reactor Netty's providers, which open a pool for each host. */
    private List<Object> owners = List.of();

    private volatile List<Object> pools = List.of();
    private volatile @Nullable LongConsumer used;
    private final Set<Object> ofDatabases = ConcurrentHashMap.newKeySet();
    private long seconds;
    private long sampledNanos;

    ReactorPools(ApplicationServers servers, ConfigurableListableBeanFactory beans) {
        this.servers = servers;
        this.beans = beans;
    }

    @Override
    public void everySecond() {
        if (servers.settings().web().isEmpty()) {
            return;
        }
        if (seconds++ % SECONDS_PER_SEARCH == 0) {
            owners = search(ofBeans(), each -> ReactorPool.isPool(each) || isProvider(each));
        }
        List<Object> found =
                search(owners.stream().flatMap(ReactorPools::poolsOf).toList(), ReactorPool::isPool);
        found.forEach(ReactorPool::readerOf); // fails here instead of in the sampler
        reportDatabases();
        pools = found;
        if (used == null && !found.isEmpty()) {
            sampledNanos = System.nanoTime();
            used = servers.web().orElseThrow().get().watchConnections(this::sample);
            NamedPool.ofClient("maxConnections of the WebClient's ConnectionProvider", this::fullestOfClients)
                    .addTo(servers.web().orElseThrow().get());
        }
    }

    private void reportDatabases() {
        List<Object> all = owners.stream()
                .filter(each -> each.getClass().getName().startsWith("reactor.pool."))
                .toList();
        for (Object pool : all) {
            if (ofDatabases.add(pool)) {
                NamedPool.ofDatabase(new PoolSettings(beans).r2dbc(ofDatabases.size(), all.size()), () -> usageOf(pool))
                        .addTo(servers.web().orElseThrow().get());
            }
        }
    }

    private Usage fullestOfClients() {
        return pools.stream()
                .filter(pool -> !ofDatabases.contains(pool))
                .map(ReactorPools::usageOf)
                .max(Comparator.comparingDouble(ReactorPools::pressure))
                .orElse(new Usage(0, 0, 0));
    }

    private static Usage usageOf(Object pool) {
        return ReactorPool.readerOf(pool).read(pool, new HashSet<>());
    }

    /** Charges the waiting requests with the time since the previous sample. Returns the fullest pool, with the waiters of all. */
    private Usage sample() {
        long nanos = System.nanoTime() - sampledNanos;
        sampledNanos += nanos;
        Set<ServerRequest> waiting = new HashSet<>();
        Usage fullest = new Usage(1, 0, 0);
        for (Object pool : pools) {
            Usage use = ReactorPool.readerOf(pool).read(pool, waiting);
            fullest = pressure(use) > pressure(fullest) ? use : fullest;
        }
        waiting.forEach(request -> request.waitedForConnection(nanos));
        LongConsumer borrows = used;
        if (borrows != null && fullest.busy() > 0) {
            borrows.accept(0);
        }
        return new Usage(fullest.size(), fullest.busy(), waiting.size());
    }

    private static double pressure(Usage use) {
        return use.waiting() + (double) use.busy() / Math.max(1, use.size());
    }

    private static boolean isProvider(Object candidate) {
        return candidate.getClass().getName().endsWith(".DefaultPooledConnectionProvider");
    }

    private static Stream<Object> poolsOf(Object owner) {
        return isProvider(owner)
                        && PrivateField.of(owner.getClass(), "channelPools").get(owner) instanceof Map<?, ?> byHost
                ? Stream.of(byHost.values().toArray())
                : Stream.of(owner);
    }

    /** The beans and the values of their fields. Spring Boot has a bean with Reactor Netty's default provider. */
    private List<Object> ofBeans() {
        List<Object> all = new ArrayList<>();
        for (String name : beans.getSingletonNames()) {
            Object bean = beans.isCurrentlyInCreation(name) ? null : beans.getSingleton(name);
            if (bean != null) {
                all.add(bean);
                addFields(Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean), bean), all);
            }
        }
        return all;
    }

    private static List<Object> search(List<Object> roots, Predicate<Object> isWanted) {
        List<Object> found = new ArrayList<>();
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Deque<Object> open = new ArrayDeque<>(roots); !open.isEmpty(); ) {
            Object next = open.remove();
            if (!seen.add(next)) {
                continue;
            }
            if (isWanted.test(next)) {
                found.add(next);
            } else if (Proxy.isProxyClass(next.getClass())) {
                open.add(Proxy.getInvocationHandler(next));
            } else if (ON_THE_WAY.stream().anyMatch(next.getClass().getName()::startsWith)) {
                addFields(next, open);
            }
        }
        return found;
    }

    private static void addFields(Object owner, Collection<Object> values) {
        try {
            ReflectionUtils.doWithFields(
                    owner.getClass(),
                    field -> Optional.ofNullable(field.get(owner)).ifPresent(values::add),
                    field -> !Modifier.isStatic(field.getModifiers())
                            && !field.getType().isPrimitive()
                            && field.trySetAccessible());
        } catch (IllegalStateException _) {
            // the type of a field belongs to an optional library
        }
    }
}

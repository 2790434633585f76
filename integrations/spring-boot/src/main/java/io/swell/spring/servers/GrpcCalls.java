package io.swell.spring.servers;

import io.grpc.ServerBuilder;
import io.swell.grpc.SwellInterceptor;
import io.swell.server.ServerLoad;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.grpc.server.ServerBuilderCustomizer;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.util.ClassUtils;

/** Adds the {@link SwellInterceptor} to the servers of Spring gRPC. */
final class GrpcCalls<T extends ServerBuilder<T>> implements ServerBuilderCustomizer<T>, Adapter {

    private final ApplicationServers servers;
    private final ListableBeanFactory beans;
    private final Environment environment;

    GrpcCalls(ApplicationServers servers, ListableBeanFactory beans, Environment environment) {
        this.servers = servers;
        this.beans = beans;
        this.environment = environment;
    }

    @Override
    public void customize(T builder) {
        servers.grpc().ifPresent(given -> {
            ServerLoad load = given.get();
            builder.intercept(
                    executor().map(own -> new SwellInterceptor(load, own)).orElseGet(() -> new SwellInterceptor(load)));
            // A server cannot ask its callers to reconnect in any other way (grpc-java#10929).
            servers.settings().maxConnectionAge().filter(age -> !hasOwnAge()).ifPresent(age -> {
                try {
                    // Spring's default would cut off a call 30 s after its connection has reached the age.
                    builder.maxConnectionAge(age.toMillis(), TimeUnit.MILLISECONDS)
                            .maxConnectionAgeGrace(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
                } catch (UnsupportedOperationException _) {
                    // a server within the process, or over servlets
                }
            });
        });
    }

    /** As in Spring Boot 4.1, and in Spring gRPC before it. */
    private boolean hasOwnAge() {
        return environment.containsProperty("spring.grpc.server.keepalive.connection.max-age")
                || environment.containsProperty("spring.grpc.server.keep-alive.max-age");
    }

    private Optional<Executor> executor() {
        ClassLoader loader = GrpcCalls.class.getClassLoader();
        return Stream.of(
                        "org.springframework.boot.grpc.server.autoconfigure",
                        "org.springframework.grpc.autoconfigure.server")
                .map(name -> name + ".GrpcServerExecutorProvider")
                .filter(name -> ClassUtils.isPresent(name, loader))
                .map(name -> ClassUtils.resolveClassName(name, loader))
                .flatMap(type -> beans.getBeanProvider(type).stream())
                .findFirst()
                .map(provider -> (Executor) new BeanWrapperImpl(provider).getPropertyValue("executor"))
                .map(own -> own instanceof ThreadPoolTaskExecutor springs ? springs.getThreadPoolExecutor() : own);
    }

    @Override
    public void listening(SharedPorts ports) {
        ports.grpc()
                .ifPresent(shared -> beans.getBeanProvider(GrpcServerLifecycle.class).stream()
                        .map(GrpcServerLifecycle::getPort)
                        .filter(port -> port > 0)
                        .findFirst()
                        .ifPresent(port ->
                                SharedPorts.share(servers.grpc().orElseThrow().get(), shared, port)));
    }
}

package io.swell.spring.health;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.util.ClassUtils;

/** One of Actuator's health groups, if the application has it. It uses reflection, since Spring Boot 4 has moved these types. */
final class HealthGroup {

    private static final Logger LOG = LoggerFactory.getLogger(HealthGroup.class);
    private static final List<String> PACKAGES =
            List.of("org.springframework.boot.health.actuate.endpoint.", "org.springframework.boot.actuate.health.");

    /** The chart's probes wait for 5 s. */
    private static final int PATIENCE_SECONDS = 4;

    /** A check may hang on a dead connection long after its database is back, so later ones run beside it. */
    private static final int MOST_CHECKS = 32;

    private final Semaphore checks = new Semaphore(MOST_CHECKS);
    private final ApplicationContext context;
    private final String name;
    private final Optional<String> actuator;
    private final SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("swell-health-");
    private CompletableFuture<Optional<String>> latest = CompletableFuture.completedFuture(Optional.empty());
    private volatile boolean hasThrown;

    HealthGroup(ApplicationContext context, String name) {
        this.context = context;
        this.name = name;
        this.actuator = PACKAGES.stream()
                .filter(each -> ClassUtils.isPresent(each + "HealthEndpoint", context.getClassLoader()))
                .findFirst();
        threads.setDaemon(true);
    }

    /** Returns why Actuator's probe would fail. Concurrent probes share one check. */
    synchronized CompletableFuture<Optional<String>> check() {
        if (latest.isDone() && actuator.isPresent() && checks.tryAcquire()) {
            latest = CompletableFuture.supplyAsync(this::ask, threads)
                    .completeOnTimeout(
                            problem("has not answered in " + PATIENCE_SECONDS + " s"),
                            PATIENCE_SECONDS,
                            TimeUnit.SECONDS);
        }
        return latest;
    }

    private Optional<String> ask() {
        try {
            Object groups =
                    context.getBeanProvider(type("HealthEndpointGroups")).getIfUnique();
            Object endpoint = context.getBeanProvider(type("HealthEndpoint")).getIfUnique();
            Object group = groups == null
                    ? null
                    : type("HealthEndpointGroups")
                            .getMethod("get", String.class)
                            .invoke(groups, name);
            return group == null || endpoint == null ? Optional.empty() : ask(endpoint, group);
        } catch (ReflectiveOperationException | RuntimeException e) {
            if (!hasThrown) {
                LOG.warn("Cannot get the status of a health group. Logged once. group={}", name, e);
            }
            hasThrown = true;
            // Only the application's own indicators may fail a probe.
            return e instanceof InvocationTargetException ? problem("has thrown an exception") : Optional.empty();
        } finally {
            checks.release();
        }
    }

    private Optional<String> ask(Object endpoint, Object group) throws ReflectiveOperationException {
        Method forPath = type("HealthEndpoint").getMethod("healthForPath", String[].class);
        Object health = forPath.invoke(endpoint, (Object) new String[] {name});
        if (health == null) {
            return Optional.empty();
        }
        Object status = forPath.getReturnType().getMethod("getStatus").invoke(health);
        Object mapper =
                type("HealthEndpointGroup").getMethod("getHttpCodeStatusMapper").invoke(group);
        int code = (int) type("HttpCodeStatusMapper")
                .getMethod("getStatusCode", status.getClass())
                .invoke(mapper, status);
        return code < 400 ? Optional.empty() : problem("is " + status);
    }

    private Optional<String> problem(String state) {
        return Optional.of("the application's health group " + name + " " + state);
    }

    private Class<?> type(String simpleName) throws ClassNotFoundException {
        return ClassUtils.forName(actuator.orElseThrow() + simpleName, context.getClassLoader());
    }
}

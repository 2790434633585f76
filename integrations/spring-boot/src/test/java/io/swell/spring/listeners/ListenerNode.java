package io.swell.spring.listeners;

import static io.swell.spring.listeners.TestBroker.await;

import io.swell.Swell;
import io.swell.replica.host.OwnWork;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.spring.boot.SwellAutoConfiguration;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** An application whose jobs wait for the test's permission. The message {@code bad} fails. */
final class ListenerNode implements Work, AutoCloseable {

    static final String SCALING = "swell.deployments.invoices.autoscaling.";

    @ImportAutoConfiguration(SwellAutoConfiguration.class)
    static class WithSwell {}

    final Semaphore permits = new Semaphore(0, true);
    final Queue<String> begun = new ConcurrentLinkedQueue<>();
    final Queue<String> ended = new ConcurrentLinkedQueue<>();

    /** For each failure, the classes of its chain of causes. */
    final Queue<List<Class<?>>> failures = new ConcurrentLinkedQueue<>();

    final ConfigurableApplicationContext context;

    /** Later properties take precedence. */
    ListenerNode(Class<?> application, List<String> properties) {
        context = builder(application, this)
                .properties(properties.toArray(String[]::new))
                .registerShutdownHook(false)
                .run();
    }

    static SpringApplicationBuilder builder(Class<?> application, Work work) {
        return new SpringApplicationBuilder(application, WithSwell.class)
                .web(WebApplicationType.NONE)
                .initializers((ConfigurableApplicationContext context) ->
                        context.getBeanFactory().registerSingleton("work", work));
    }

    @Override
    public void run(String message) throws InterruptedException, IOException {
        begun.add(message);
        if (message.equals("bad")) {
            throw new IOException("no such customer");
        }
        permits.acquire();
        ended.add(message);
    }

    @Override
    public void handled(Throwable failure) {
        failures.add(Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .<Class<?>>map(Object::getClass)
                .toList());
    }

    int running() {
        return permits.getQueueLength();
    }

    void letAllRun() {
        permits.release(1_000_000);
    }

    void scale(int replicas) {
        scale("invoices", replicas);
    }

    void scale(String deployment, int replicas) {
        awaitStatus(status -> true);
        context.getBean(Swell.class)
                .orders()
                .scale(deployment, replicas, Optional.empty())
                .toCompletableFuture()
                .join();
    }

    DeploymentStatus status() {
        return status("invoices");
    }

    DeploymentStatus status(String deployment) {
        return context
                .getBean(Swell.class)
                .status(TestBroker.PATIENCE)
                .toCompletableFuture()
                .join()
                .deployments()
                .stream()
                .filter(status -> status.deployment().name().equals(deployment))
                .findAny()
                .orElseThrow();
    }

    void awaitStatus(Predicate<DeploymentStatus> expected) {
        await().ignoreExceptions().until(this::status, expected);
    }

    void awaitReplicas(int count) {
        awaitStatus(status -> status.running() == count && status.starting() + status.draining() == 0);
    }

    /** As before a pool removes the node. */
    CompletableFuture<Void> finishOwnWork() {
        return OwnWork.get(context.getBean(Swell.class).system()).finish().toCompletableFuture();
    }

    String awaited() {
        return context.getBean(ApplicationWork.class).awaited();
    }

    @Override
    public void close() {
        letAllRun();
        context.close();
    }
}

package io.swell.spring.listeners;

import java.time.Duration;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.TaskExecutionOutcome.Status;

/** Finishes what the application does outside of replicas: the jobs of its listeners, and its scheduled and asynchronous methods. */
public final class ApplicationWork implements ApplicationListener<ContextRefreshedEvent> {

    private static final Logger LOG = LoggerFactory.getLogger(ApplicationWork.class);
    private static final long POLL_MILLIS = 200;
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    /** Under these names the libraries tell what a container listens to. */
    private static final List<String> SOURCES = List.of("queueNames", "containerProperties.topics", "destinationName");

    private final ConfigurableListableBeanFactory beans;
    private final CountDownLatch starting = new CountDownLatch(1);
    private final AsyncMethods async;
    private final ScheduledMethods schedules;
    /** The latest first. */
    private final Deque<Lifecycle> stopped = new ConcurrentLinkedDeque<>();

    private volatile List<String> awaited = List.of();

    ApplicationWork(ConfigurableListableBeanFactory beans, AsyncMethods async, ScheduledMethods schedules) {
        this.beans = beans;
        this.async = async;
        this.schedules = schedules;
    }

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        if (beans.equals(event.getApplicationContext().getAutowireCapableBeanFactory())) {
            startHasEnded();
        }
    }

    /** Until then {@link #finish} waits, or containers would start after it. */
    public void startHasEnded() {
        starting.countDown();
    }

    /** Names what {@link #finish} is waiting for. */
    public String awaited() {
        return awaited.stream()
                .distinct()
                .sorted()
                .reduce((some, next) -> some + ", " + next)
                .orElse("the application's own work");
    }

    /**
     * A job may depend on what is stopped after it: on a container for replies, or on a method that it has called.
     *
     * @param hasDeadline whether methods get only {@code longestJob}, since some never end
     */
    public void finish(Duration longestJob, BooleanSupplier hasDeadline) throws InterruptedException {
        starting.await();
        finishContainers(singletons(Lifecycle.class).flatMap(ApplicationWork::registeredIn));
        finishContainers(singletons(Lifecycle.class)
                .filter(bean -> Containers.classNames(bean).anyMatch(name -> name.endsWith("ListenerContainer"))));
        finishMethods(longestJob, hasDeadline);
    }

    /** Starts again what {@link #finish} has stopped, as far as it can, and throws if that is not all. */
    public void resume() {
        try {
            for (Lifecycle container = stopped.poll(); container != null; container = stopped.poll()) {
                Containers.restart(container);
            }
        } finally {
            schedules.resume();
        }
    }

    private <T> Stream<T> singletons(Class<T> type) {
        return Stream.of(beans.getSingletonNames())
                .map(beans::getSingleton)
                .filter(type::isInstance)
                .map(type::cast);
    }

    /** The libraries' registries share this property, but no interface. */
    private static Stream<Lifecycle> registeredIn(Object registry) {
        return property(registry, "listenerContainers")
                .filter(container -> container instanceof Lifecycle && !(container instanceof BrokerAdapter.Registered))
                .map(Lifecycle.class::cast);
    }

    /** The property's elements, or its single value; none if the bean does not have it. */
    private static Stream<?> property(Object bean, String path) {
        BeanWrapper properties = new BeanWrapperImpl(bean);
        Object value = properties.isReadableProperty(path) ? properties.getPropertyValue(path) : null;
        if (value instanceof Collection<?> many) {
            return many.stream();
        }
        return value instanceof Object[] many ? Stream.of(many) : Stream.ofNullable(value);
    }

    private void finishContainers(Stream<Lifecycle> containers) {
        SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("swell-stop-listener-");
        threads.setDaemon(true);
        awaited = new CopyOnWriteArrayList<>();
        CompletableFuture.allOf(containers
                        .filter(Lifecycle::isRunning)
                        .map(container -> CompletableFuture.runAsync(() -> finishContainer(container), threads))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    private void finishContainer(Lifecycle container) {
        String name = "the listener of "
                + SOURCES.stream()
                        .flatMap(path -> property(container, path))
                        .map(Object::toString)
                        .reduce((some, next) -> some + " and " + next)
                        .orElse(container.getClass().getSimpleName());
        awaited.add(name);
        stopped.push(container);
        try {
            for (Duration pause = FIRST_PAUSE; !tryToFinish(container, name); pause = pause.multipliedBy(2)) {
                Thread.sleep(pause);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            awaited.remove(name);
        }
    }

    /** A container that still runs after its stop has failed goes on taking jobs, which the end of this node would cut off. */
    private static boolean tryToFinish(Lifecycle container, String name) {
        try {
            Containers.finish(container);
            return true;
        } catch (RuntimeException e) {
            LOG.warn("The stop of {} has failed; this node waits until it no longer runs.", name, e);
            return !container.isRunning();
        }
    }

    private void finishMethods(Duration longestJob, BooleanSupplier hasDeadline) throws InterruptedException {
        List<ScheduledTask> scheduled =
                schedules.cancel(singletons(ScheduledTaskHolder.class).toList());
        long beganNanos = System.nanoTime();
        do {
            long ended = async.ended();
            Thread.sleep(POLL_MILLIS);
            awaited = Stream.concat(
                            scheduled.stream()
                                    .filter(task -> task.getTask()
                                                    .getLastExecutionOutcome()
                                                    .status()
                                            == Status.STARTED)
                                    .map(task -> "@Scheduled " + task),
                            async.running().map(method -> "@Async " + method))
                    .toList();
            if (awaited.isEmpty() && async.ended() == ended) { // otherwise a queued call may be about to begin
                return;
            }
        } while (System.nanoTime() - beganNanos < longestJob.toNanos() || !hasDeadline.getAsBoolean());
        LOG.warn("This node no longer waits for {}. Raise swell.longest-job if it would have ended.", awaited());
    }
}

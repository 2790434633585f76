package io.swell.spring.servers;

import io.swell.server.NamedPool;
import io.swell.server.ServerLoad;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.Executor;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/**
 * Shows a server's load the executors behind {@code @Async} methods and asynchronous controllers. Their decorator tells which request
 * submits a task; the task itself stays as it is.
 */
final class TaskExecutors implements Adapter {

    private final ApplicationServers servers;
    private final ConfigurableListableBeanFactory beans;
    private final SingletonNames names;
    private final Set<Executor> watched = Collections.newSetFromMap(new IdentityHashMap<>());

    TaskExecutors(ApplicationServers servers, ConfigurableListableBeanFactory beans) {
        this.servers = servers;
        this.beans = beans;
        this.names = new SingletonNames(Executor.class, beans);
    }

    /** Spring Boot creates its executor only when it is needed. */
    @Override
    public void everySecond() {
        servers.counted().ifPresent(load -> {
            for (String name : names.get()) {
                Object bean = beans.isCurrentlyInCreation(name) ? null : beans.getSingleton(name);
                Object target = bean == null ? null : AopProxyUtils.getSingletonTarget(bean);
                if ((target == null ? bean : target) instanceof ThreadPoolTaskExecutor executor
                        && watched.add(executor)) {
                    watch(executor, load.get());
                    PoolSettings.OfExecutor keys = new PoolSettings(beans).executor(name, executor);
                    NamedPool.ofExecutor(keys.core(), () -> usageOf(executor))
                            .withMaximum(keys.maximum(), executor::getMaxPoolSize)
                            .addTo(load.get());
                }
            }
        });
    }

    private static ServerLoad.Usage usageOf(ThreadPoolTaskExecutor executor) {
        return new ServerLoad.Usage(
                Math.max(executor.getCorePoolSize(), executor.getPoolSize()),
                executor.getActiveCount(),
                executor.getQueueSize());
    }

    private static void watch(ThreadPoolTaskExecutor executor, ServerLoad load) {
        TaskDecorator own = (TaskDecorator)
                PrivateField.of(ThreadPoolTaskExecutor.class, "taskDecorator").get(executor);
        Runnable submits = load.watchTasks(executor.getThreadPoolExecutor());
        executor.setTaskDecorator(task -> {
            submits.run();
            return own == null ? task : own.decorate(task);
        });
    }
}

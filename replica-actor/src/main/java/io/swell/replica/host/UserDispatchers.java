package io.swell.replica.host;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.DispatcherConfigurator;
import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.Dispatchers;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.MessageDispatcher;
import akka.dispatch.MessageDispatcherConfigurator;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.swell.replica.processors.ThreadGauge;
import io.swell.replica.threads.SharedThreads;
import io.swell.replica.threads.ThreadsOnDemand;
import io.swell.shared.config.hocon.Origins;
import io.swell.shared.id.DeploymentId;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Chooses the dispatcher for user code. With Swell's default, each deployment has its own pool of {@link SharedThreads}, so that replicas
 * that block do not affect other deployments. All deployments share a dispatcher that an operator configured.
 *
 * <p>Akka cannot unregister a dispatcher. So they are registered under numbers, and a deployment has a number only while it has replicas, or
 * from its first local pool on. Thread-safe.
 */
public final class UserDispatchers {

    private static final String DEFAULT = "swell.replica-host.user-code-dispatcher";

    private static final String LIMIT = "thread-pool-executor.fixed-pool-size";
    private static final AtomicLong REGISTERED = new AtomicLong();

    /** A registered id, which gives each of its deployments a new dispatcher. */
    private static final class Registration extends MessageDispatcherConfigurator {
        final Config settings;
        volatile MessageDispatcher present;

        Registration(Config settings, Dispatchers dispatchers) {
            super(settings, dispatchers.prerequisites());
            this.settings = settings;
            this.present = dispatchers.lookup(DEFAULT);
        }

        @Override
        public MessageDispatcher dispatcher() {
            return present;
        }
    }

    /** @param furtherThreads beyond {@code fixed-pool-size} */
    private record Own(Registration registration, ThreadGauge gauge, AtomicInteger furtherThreads) {}

    private final Dispatchers dispatchers;
    private final String configured;
    private final Config template;
    private final boolean isCopied;
    private final boolean lends;
    private final boolean isLimitWritten;
    private volatile Consumer<DeploymentId> threadArrives = _ -> {};
    private final SharedThreads shared;
    private final Map<DeploymentId, Own> byDeployment = new HashMap<>();
    private final Queue<Registration> free = new ArrayDeque<>();

    /** @param configured path of a dispatcher */
    public UserDispatchers(ActorSystem<?> system, String configured) {
        this.dispatchers = Adapter.toClassic(system).dispatchers();
        this.configured = configured;
        this.lends = system.settings().config().getBoolean("swell.replica-host.quick-actors-on-default-dispatcher");
        this.template = dispatchers.config(DEFAULT);
        this.isCopied = configured.equals(DEFAULT) && template.getString("type").equals("Dispatcher");
        this.isLimitWritten = template.hasPath(LIMIT)
                && !Origins.isReference(template.getValue(LIMIT).origin());

        this.shared = new SharedThreads(
                ThreadGauge.ofMovingThreads(dispatchers.prerequisites().threadFactory()));
    }

    /** The listener is told of each thread that begins to work for a deployment, on that thread. */
    void whenThreadArrives(Consumer<DeploymentId> listener) {
        threadArrives = listener;
    }

    /** The dispatcher for an actor of a local pool, which starts before its replica. */
    public synchronized String of(DeploymentId deployment) {
        return isCopied
                ? byDeployment
                        .computeIfAbsent(deployment, this::create)
                        .registration
                        .present
                        .id()
                : configured;
    }

    /** The dispatcher of a deployment that has so many replicas here. Each can block a thread of its own, unless the user has written a limit. */
    synchronized String of(DeploymentId deployment, int replicas) {
        if (!isCopied) {
            return configured;
        }
        Own own = byDeployment.computeIfAbsent(deployment, this::create);
        own.furtherThreads.set(isLimitWritten ? 0 : replicas);
        return own.registration.present.id();
    }

    /** Its last replica has ended. Akka shuts down a dispatcher that has no actors. */
    synchronized void release(DeploymentId deployment) {
        Own own = byDeployment.remove(deployment);
        if (own != null) {
            own.registration.present = dispatchers.lookup(DEFAULT);
            free.add(own.registration);
        }
    }

    /** It measures nothing if the deployment has no threads of its own. */
    synchronized ThreadGauge gauge(DeploymentId deployment) {
        Own own = byDeployment.get(deployment);
        return own == null ? new ThreadGauge() : own.gauge;
    }

    private Own create(DeploymentId deployment) {
        Own own = new Own(free.isEmpty() ? register() : free.remove(), new ThreadGauge(), new AtomicInteger());
        own.registration.present =
                measured(own.registration.settings, deployment, own).dispatcher();
        return own;
    }

    private Registration register() {
        String id = DEFAULT + "-" + REGISTERED.incrementAndGet();
        Registration registration =
                new Registration(template.withValue("id", ConfigValueFactory.fromAnyRef(id)), dispatchers);
        dispatchers.registerConfigurator(id, registration);
        return registration;
    }

    /** Threads are named after the deployment while it has them. */
    private DispatcherConfigurator measured(Config dispatcher, DeploymentId deployment, Own own) {
        DispatcherPrerequisites prerequisites = dispatchers.prerequisites();
        return new DispatcherConfigurator(dispatcher, prerequisites) {
            @Override
            public ExecutorServiceConfigurator configureExecutor() {
                ExecutorServiceConfigurator plain = super.configureExecutor();

                return new ExecutorServiceConfigurator(dispatcher, prerequisites) {
                    @Override
                    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
                        String name = DEFAULT + "-" + deployment;
                        ExecutorServiceFactory pools = plain.createExecutorServiceFactory(name, threads);
                        return () -> {
                            ExecutorService pool = pools.createExecutorService();
                            if (pool instanceof ThreadsOnDemand onDemand) {
                                onDemand.raiseLimitBy(own.furtherThreads::get);
                                if (lends) {
                                    onDemand.lendToGuests(own.gauge::addBorrowed);
                                }
                                onDemand.borrowFrom(shared, wakingNanos -> {
                                    own.gauge.takeThisThread(wakingNanos);
                                    threadArrives.accept(deployment);
                                });
                            }
                            return pool;
                        };
                    }
                };
            }
        };
    }
}

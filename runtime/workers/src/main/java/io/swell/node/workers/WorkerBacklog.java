package io.swell.node.workers;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.replica.ReplicaContext;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.worker.Backlog;
import io.swell.worker.QueueWorker;
import io.swell.worker.running.UserCalls;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Reads a backlog from an instance of the worker that belongs to no replica. Another {@code handler-config} replaces the instance. */
final class WorkerBacklog implements BacklogSource {

    private record ReaderContext(ReplicaId replica, Config config, ActorSystem<?> system) implements ReplicaContext {

        @Override
        public Executor executor() {
            return system.dispatchers().lookup(DispatcherSelector.blocking());
        }

        @Override
        public void recordMetric(String name, double value) {
            // only metrics of running replicas count
        }

        @Override
        public <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
            throw new IllegalStateException("a worker must spawn actors in start(), not when it is created");
        }
    }

    private final ReplicaId id;
    private final QueueWorker.Factory factory;
    private final ActorSystem<?> system;
    private @Nullable QueueWorker<?> worker;
    private String config = "";

    WorkerBacklog(DeploymentId deployment, QueueWorker.Factory factory, ActorSystem<?> system) {
        this.id = new ReplicaId(deployment, "backlog");
        this.factory = factory;
        this.system = system;
    }

    @Override
    public CompletionStage<Backlog> read(String handlerConfig) throws Exception {
        if (worker == null || !handlerConfig.equals(config)) {
            close();
            config = handlerConfig;
            worker = factory.create(
                    new ReaderContext(id, ConfigFactory.parseString(config).resolve(), system));
        }
        return worker.backlog();
    }

    @Override
    public void close() {
        if (worker != null) {
            QueueWorker<?> ending = worker;
            worker = null;
            UserCalls.logFailure(UserCalls.call(ending::stop), "stop", id).thenRun(() -> returnToFactory(ending));
        }
    }

    private void returnToFactory(QueueWorker<?> stopped) {
        CompletionStage<Void> closed = UserCalls.call(() -> {
            factory.close(stopped);
            return CompletableFuture.completedFuture(null);
        });
        UserCalls.logFailure(closed, "close", id);
    }
}

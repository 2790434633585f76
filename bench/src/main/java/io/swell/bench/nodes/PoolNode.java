package io.swell.bench.nodes;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.node.NodeMain;
import io.swell.worker.QueueWorker;
import java.nio.file.Path;

/** A node of a cluster with a pool. Its deployment {@code queue}, if declared, works on a {@link FolderQueue}. */
public final class PoolNode {

    private PoolNode() {}

    /** Without arguments, a process of the pool. Otherwise a controller, with its port, the seed's port and its configuration. */
    public static void main(String[] arguments) {
        if (arguments.length == 0) {
            start(ConfigFactory.load());
        } else {
            start(BenchNode.config(
                    Integer.parseInt(arguments[0]),
                    Integer.parseInt(arguments[1]),
                    "controller, handle",
                    arguments[2]));
            new ChildCommands().serve();
        }
    }

    static ActorSystem<Void> start(Config config) {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), NodeMain.SYSTEM_NAME, config);
        Path folder = Path.of(config.getString("bench.queue"));
        NodeBuilder node = Swell.node(system);
        if (config.hasPath("swell.deployments.queue")) {
            node = node.worker("queue", replica -> {
                FolderQueue queue = new FolderQueue(folder);
                return QueueWorker.of(queue, queue::run);
            });
        }
        node.start();
        return system;
    }

    /** The settings of all nodes, with a pool that keeps no spare room. */
    static String configuration(Path queue, int cpu, int maxNodes) {
        return """
                bench.queue = %s
                akka.actor.serialization-bindings { "io.swell.node.demo.DemoMessage" = jackson-cbor }
                swell.cluster.size = 10
                swell.deployment-defaults.handler = io.swell.node.demo.DemoHandler
                swell.deployment-defaults.autoscaling.share-when-quiet = false
                swell.node-pools.general {
                  resources.cpu = %d
                  max-nodes = %d
                  spare = 0
                  keep-empty = 3s
                  start-time = 5s
                  poll-interval = 1s
                  processes {
                    main-class = %s
                    java-options = ["%s", "-XX:TieredStopAtLevel=1", "-XX:-AlwaysPreTouch"]
                  }
                }
                """.formatted(
                ConfigUtil.quoteString(queue.toString()), cpu, maxNodes, PoolNode.class.getName(), PoolProcesses.MARK);
    }
}

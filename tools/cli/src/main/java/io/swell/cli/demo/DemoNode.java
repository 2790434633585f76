package io.swell.cli.demo;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.node.NodeMain;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One of the demo's processes: a node that also sends a share of the load. */
final class DemoNode {

    static final int PROCESSES = 3;

    /** The same in all processes, so that they draw the same workload and each sends its share. */
    private static final long SEED = 1;

    /** Default URL of commands such as {@code swell status}. */
    static final int USUAL_PAGE_PORT = ConfigFactory.defaultReference().getInt("swell.management.port");

    private DemoNode() {}

    /** @param said receives sentences on how a trace was read */
    static DemoWorkload workload(DemoOptions options, Consumer<String> said) {
        return options.trace()
                .map(trace ->
                        DemoWorkload.replay(trace, options.columns(), options.speed(), options.seconds(), SEED, said))
                .orElseGet(() -> DemoWorkload.wave(options.seconds(), SEED));
    }

    /**
     * Starts the node of this process.
     *
     * @param part of the load that it sends, from 0
     * @param seedPort port of the first process
     * @param settings over those of the demo
     */
    static ActorSystem<Void> start(
            DemoOptions options,
            DemoWorkload workload,
            int part,
            int port,
            int seedPort,
            Map<String, Object> settings) {
        Map<String, Object> own = new HashMap<>(settings);
        own.putAll(Map.of(
                "akka.remote.artery.canonical.port",
                port,
                "akka.cluster.seed-nodes",
                List.of("akka://swell@127.0.0.1:" + seedPort),
                "akka.coordinated-shutdown.exit-jvm",
                "off"));
        options.recordOf(part).ifPresent(file -> own.put("swell.recorder.file", file.toString()));
        ActorSystem<Void> system = NodeMain.start(NodeMain.withDefaults(
                ConfigFactory.parseMap(own).withFallback(ConfigFactory.parseResources(workload.configuration()))));

        if (workload.isWave()) {
            AddedNode.withActor(Swell.node(system)).start();
        }
        system.systemActorOf(
                DemoDriver.create(workload, part, options.handlesPerProcess()), "swell-demo-driver", Props.empty());
        return system;
    }
}

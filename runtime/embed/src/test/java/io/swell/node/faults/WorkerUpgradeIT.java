package io.swell.node.faults;

import static org.awaitility.Awaitility.await;

import akka.cluster.Cluster;
import com.typesafe.config.ConfigFactory;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import io.swell.testsupport.FreePorts;
import io.swell.testsupport.ReleasedVersion;
import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer;
import io.swell.worker.QueueConsumer.Deliveries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker in the middle of an upgrade: the controller of each version wakes it on a node of the other. */
class WorkerUpgradeIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final int seed = FreePorts.one();

    @TempDir
    private Path folder;

    /** A node whose queue is a file that exists or not. Arguments: own port, the seed's port, role, that file. */
    public record FileWorker(Path job) implements QueueConsumer {
        public static void main(String[] arguments) {
            NodeBuilder node =
                    Swell.node(ConfigFactory.parseString("""
                    akka.remote.artery.canonical.port = %s
                    akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%s"], roles = [%s] }
                    swell.cluster.state-folder = null
                    swell.deployments.mails.autoscaling {
                      policy = backlog, min-replicas = 0, max-replicas = 1
                      look-back-period = 2s, downscale-delay = 0s, downscale-to-zero-delay = 0s
                    }""".formatted(arguments[0], arguments[1], arguments[2])));
            if (arguments[2].equals("replica")) {
                node.consumer("mails", new FileWorker(Path.of(arguments[3])));
            }
            Cluster.get(node.start().system()).registerOnMemberUp(() -> System.out.println("has joined"));
        }

        @Override
        public void consume(Deliveries deliveries) throws Exception {
            while (!deliveries.awaitDrain(Duration.ofMillis(20))) {
                if (Files.exists(job)) {
                    deliveries.run(1, () -> Files.deleteIfExists(job));
                }
            }
            System.out.println("back at zero");
        }

        @Override
        public Backlog backlog() {
            return Backlog.of(Files.exists(job) ? 1 : 0);
        }
    }

    @Test
    void jobsWakeTheWorkerBeforeAndAfterAFailOverToThisVersion() throws IOException {
        String released = ReleasedVersion.classPathWith(FileWorker.class);
        String present = ForkedJvmCommand.testsClassPath();
        try (ForkedJvm oldController = start("old-controller", released, seed, "controller");
                ForkedJvm newNode = start("new-node", present, 0, "replica")) {
            oldController.awaitLine("has joined", PATIENCE);
            newNode.awaitLine("has joined", PATIENCE);
            wake(newNode);
            try (ForkedJvm newController = start("new-controller", present, 0, "controller");
                    ForkedJvm oldNode = start("old-node", released, 0, "replica")) {
                newController.awaitLine("has joined", PATIENCE);
                oldNode.awaitLine("has joined", PATIENCE);
                oldController.terminate();
                oldController.awaitExit(PATIENCE);
                runJob();
                newNode.terminate();
                newNode.awaitExit(PATIENCE);
                wake(oldNode);
            }
        }
    }

    private void wake(ForkedJvm node) throws IOException {
        int before = node.output().position();
        runJob();
        node.output().awaitFrom(before, "the downscale", PATIENCE, line -> line.contains("back at zero"));
    }

    private void runJob() throws IOException {
        Path job = Files.createFile(folder.resolve("job"));
        await().atMost(PATIENCE).until(() -> Files.notExists(job));
    }

    private ForkedJvm start(String name, String classPath, int port, String role) {
        return ForkedJvm.of(
                        FileWorker.class,
                        "" + port,
                        "" + seed,
                        role,
                        folder.resolve("job").toString())
                .classPath(classPath)
                .start("worker-upgrade-" + name);
    }
}

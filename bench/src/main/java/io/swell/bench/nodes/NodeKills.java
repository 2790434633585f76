package io.swell.bench.nodes;

import akka.actor.AddressFromURIString;
import akka.actor.typed.ActorSystem;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import io.swell.Swell;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.stream.StreamSupport;

/** Kills the controller's JVM at different steps of adding and removing nodes, while a worker always has a long job. */
public final class NodeKills implements Bench {

    private static final int CONTROLLERS = 3;
    private static final int MAX_NODES = 4;
    private static final Duration JOB = Duration.ofSeconds(15);
    private static final Duration STEP = Duration.ofMillis(200);

    /** A double order or a removal too many shows within this time. */
    private static final Duration STEADY = Duration.ofSeconds(8);

    /** Each replica fills a node. The jobs take longer than a node that leaves would wait for them. */
    private static final String DEPLOYMENTS = """
            akka.cluster.down-removal-margin = 1s
            swell.deployments {
              idle.autoscaling { min-replicas = 0, max-replicas = 9 }
              queue { handler = "", max-ongoing-requests = 1, graceful-shutdown-timeout = 1s, replicas = 1 }
            }
            """;

    /** @param moment holds when the kill is due */
    private record Round(String name, int replicas, BooleanSupplier moment) {}

    private record Controller(ChildJvm jvm, int port) {}

    @Override
    public String question() {
        return "does a pool keep track of its nodes when the controller's JVM is killed?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        try (Trial trial = new Trial()) {
            return trial.run(call.quick() ? 2 : 5);
        }
    }

    private static final class Trial implements AutoCloseable {

        private final Queue<Controller> oldestFirst = new ArrayDeque<>();
        private final FolderQueue queue = FolderQueue.create();
        private final PoolProcesses processes = new PoolProcesses();
        private final int port = BenchNode.freePort();
        private final String configuration = PoolNode.configuration(queue.folder(), 1, MAX_NODES) + DEPLOYMENTS;
        private final ActorSystem<Void> system = PoolNode.start(BenchNode.config(port, port, "handle", configuration));
        private final Swell swell = Swell.get(system);

        BenchReport run(int kills) {
            List<Round> rounds = List.of(
                    new Round("while two nodes start", 2, () -> processes.living() == 3),
                    new Round("while all nodes run", 2, () -> true),
                    new Round("when a node has become empty", 1, () -> running("idle") == 1),
                    new Round("when a node has joined", 3, () -> running("idle") >= 2),
                    new Round("when the first of three nodes has ended", 0, () -> processes.living() < 4));
            BenchReport report = new BenchReport("node-kills");
            int surplus = 0;
            addControllers();
            settle(0);
            for (Round round : rounds.subList(0, kills)) {
                int allowed = Math.max(processes.living(), round.replicas() + 1);
                processes.forgetMost();
                swell.orders()
                        .scale("idle", round.replicas(), Optional.empty())
                        .toCompletableFuture()
                        .join();
                await(round.name(), round.moment());
                kill(oldestFirst.remove());
                long began = System.nanoTime();
                settle(round.replicas());
                long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
                addControllers();
                long until = System.nanoTime() + STEADY.toNanos();
                await("time to pass", () -> System.nanoTime() - until > 0);
                surplus += Math.max(0, processes.most() - allowed);
                String line = "killed %s: %d nodes after %d s, at most %d at a time"
                        .formatted(round.name(), processes.living(), seconds, processes.most());
                System.err.println(line);
                report.line(line);
            }
            oldestFirst.forEach(controller -> controller.jvm().kill());
            queue.add(JOB);
            Rig.await("the last jobs, without a controller", () -> queue.finished() + queue.cutOff() == queue.added());
            return report.line("all controllers killed: the node went on; %d jobs ran".formatted(queue.finished()))
                    .must(Must.never("nodes above those needed", surplus))
                    .must(Must.never("jobs cut off", queue.cutOff()));
        }

        /** Also downs it, which saves the wait for the split brain resolver. */
        private void kill(Controller controller) {
            try (ChildJvm jvm = controller.jvm()) {
                jvm.kill();
            }
            Cluster.get(system)
                    .manager()
                    .tell(new Down(AddressFromURIString.parse(BenchNode.address(controller.port()))));
        }

        /** One at a time, so that the queue is in order of age. The oldest has the controller. */
        private void addControllers() {
            while (oldestFirst.size() < CONTROLLERS) {
                int own = BenchNode.freePort();
                oldestFirst.add(new Controller(
                        ChildJvm.start(
                                "controller",
                                PoolNode.class,
                                192,
                                Integer.toString(own),
                                Integer.toString(port),
                                configuration),
                        own));
                await("a controller to join", () -> isUp(own));
            }
        }

        private boolean isUp(int memberPort) {
            return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
                    .anyMatch(member -> member.address().toString().equals(BenchNode.address(memberPort))
                            && member.status().equals(MemberStatus.up()));
        }

        /** An orphan would keep the count of processes too high. */
        private void settle(int replicas) {
            await(
                    replicas + 1 + " nodes, each with its replica",
                    () -> running("idle") == replicas && running("queue") == 1 && processes.living() == replicas + 1);
        }

        private void await(String what, BooleanSupplier condition) {
            Rig.await(what, STEP, () -> {
                if (queue.backlog().waiting() == 0) {
                    queue.add(JOB);
                }
                return condition.getAsBoolean();
            });
        }

        /** Negative while no controller answers. */
        private int running(String deployment) {
            try {
                return swell.status(Duration.ofSeconds(1)).toCompletableFuture().join().deployments().stream()
                        .filter(it -> it.deployment().name().equals(deployment))
                        .mapToInt(DeploymentStatus::running)
                        .sum();
            } catch (CompletionException e) {
                return -1;
            }
        }

        @Override
        public void close() {
            oldestFirst.forEach(controller -> controller.jvm().close());
            processes.close();
            system.terminate();
            queue.delete();
        }
    }
}

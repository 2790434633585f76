package io.swell.node.servers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.swell.node.servers.NodeCpu.Size;
import io.swell.replica.processors.ControlGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCpuTest {

    private static final double AUTO = Double.POSITIVE_INFINITY;
    private static final Size MACHINE = new Size(AUTO, false);
    private static final Size UNKNOWN = new Size(AUTO, true);
    private static final String UNIFIED = "30 23 0:26 / /sys/fs/cgroup rw shared:4 - cgroup2 cgroup2 rw,nsdelegate";

    @TempDir
    Path root;

    /** The platform fails while it has no answer. */
    private final Queue<Double> answers = new ArrayDeque<>();

    private final DoubleSupplier platform = answers::remove;
    private int minutes;

    @Test
    void aProcessWithoutControlGroupsHasItsMachine() {
        assertThat(later(node(AUTO))).isEqualTo(MACHINE);
    }

    @Test
    void aServiceHasTheLowestLimitOfItsGroupAndItsParents() throws IOException {
        runIn("0::/shop.slice/web.service", UNIFIED);
        set("shop.slice/web.service/cpu.max", "max 100000");
        NodeCpu node = node(AUTO);
        assertThat(later(node)).isEqualTo(MACHINE);

        set("shop.slice/web.service/cpu.max", "150000 100000");
        assertThat(later(node)).isEqualTo(new Size(1.5, false));

        set("shop.slice/cpu.max", "25000 100000");
        assertThat(later(node)).isEqualTo(new Size(0.25, false));
    }

    @Test
    void aContainerOfTheFirstVersionFollowsItsLimit() throws IOException {
        runIn("5:cpuset:/other\n4:cpu,cpuacct:/kubepods/a\n0::/", """
                31 23 0:27 /kubepods/a /sys/fs/cgroup/cpu,cpuacct ro - cgroup cgroup rw,cpu,cpuacct
                32 23 0:28 /other /sys/fs/cgroup/cpuset ro - cgroup cgroup rw,cpuset""");
        set("cpu,cpuacct/cpu.shares", "2");
        set("cpu,cpuacct/cpu.cfs_period_us", "100000");
        set("cpu,cpuacct/cpu.cfs_quota_us", "-1");
        NodeCpu node = node(AUTO);
        assertThat(later(node)).isEqualTo(UNKNOWN);

        for (int limit = 1; limit <= 2; limit++) {
            set("cpu,cpuacct/cpu.cfs_quota_us", limit + "00000");
            assertThat(later(node)).isEqualTo(new Size(limit, false));
        }
    }

    @Test
    void aPodWithoutALimitHasItsRequestAndAsksAgainOnlyAfterAResize() throws IOException {
        runInPod();
        NodeCpu node = node(AUTO);
        assertThat(later(node)).isEqualTo(UNKNOWN);

        answers.addAll(List.of(0.5, 2.0));
        assertThat(List.of(later(node), later(node))).containsOnly(new Size(0.5, false));

        set("cpu.weight", "79");
        assertThat(later(node)).isEqualTo(new Size(2, false));
    }

    @Test
    void aTinyRequestIsNoSizeButADeclaredNumberIs() throws IOException {
        runInPod();
        answers.add(0.01);

        assertThat(later(node(AUTO))).isEqualTo(UNKNOWN);
        assertThat(later(node(0.75))).isEqualTo(new Size(0.75, false));
    }

    @Test
    void readsTheLimitOfAnEcsTaskAndNotTheSharesOfItsContainer() throws IOException {
        byte[] task = "{\"Containers\": [{\"Limits\": {\"CPU\": 2}}], \"Limits\": {\"CPU\": 0.25}}".getBytes(UTF_8);
        HttpServer agent = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        agent.createContext("/v4/a/task", exchange -> {
            exchange.sendResponseHeaders(200, task.length);
            exchange.getResponseBody().write(task);
            exchange.close();
        });
        agent.start();
        try {
            String endpoint = "http://127.0.0.1:" + agent.getAddress().getPort() + "/v4/a";
            assertThat(PlatformCpu.ofEcsTask(Map.of("ECS_CONTAINER_METADATA_URI_V4", endpoint)))
                    .isEqualTo(0.25);
            assertThat(PlatformCpu.ofEcsTask(Map.of())).isZero();
        } finally {
            agent.stop(0);
        }
    }

    private NodeCpu node(double declared) {
        return new NodeCpu(ControlGroup.below(root), declared, Runnable::run, 0);
    }

    private Size later(NodeCpu node) {
        return node.read(platform, TimeUnit.MINUTES.toNanos(++minutes));
    }

    private void runInPod() throws IOException {
        runIn("0::/", UNIFIED);
        set("cgroup.events", "populated 1");
        set("cpu.max", "max 100000");
        set("cpu.weight", "20");
    }

    private void runIn(String groups, String mounts) throws IOException {
        Path self = Files.createDirectories(root.resolve("proc/self"));
        Files.writeString(self.resolve("cgroup"), groups + "\n");
        Files.writeString(self.resolve("mountinfo"), mounts + "\n");
    }

    private void set(String name, String value) throws IOException {
        Path file = root.resolve("sys/fs/cgroup").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, value + "\n");
    }
}

package io.swell.bench.jvm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A control group below that of this process, as a container has. It needs root, or a delegated group. */
public record CpuLimit(Path group) implements AutoCloseable {

    private static final int PERIOD_MICROS = 100_000;

    public static CpuLimit create(String name) {
        try {
            String own = Files.readString(Path.of("/proc/self/cgroup"));
            Matcher first =
                    Pattern.compile("(?m)^\\d+:(?:\\w+,)*cpu(?:,\\w+)*:(.*)").matcher(own);
            Path parent = first.find()
                    ? Path.of("/sys/fs/cgroup/cpu", first.group(1))
                    : Path.of(
                            "/sys/fs/cgroup",
                            own.substring(own.indexOf("0::") + 3).strip());
            return new CpuLimit(Files.createDirectory(parent.resolve(name)));
        } catch (IOException e) {
            throw new BenchFailure("a CPU limit needs Linux, and the right to create a control group: " + e, e);
        }
    }

    /** A command that runs the given one in the group. */
    public List<String> around(List<String> command) {
        return Stream.concat(
                        Stream.of("sh", "-ec", "echo $$ >\"$0\"/cgroup.procs; exec \"$@\"", group.toString()),
                        command.stream())
                .toList();
    }

    /** The group also gets a high weight, so that other work on the machine leaves it that much. */
    public void set(double cpus) throws IOException {
        long quota = Math.round(cpus * PERIOD_MICROS);
        if (Files.exists(group.resolve("cpu.max"))) {
            Files.writeString(group.resolve("cpu.max"), quota + " " + PERIOD_MICROS);
            Files.writeString(group.resolve("cpu.weight"), "2000");
        } else {
            Files.writeString(group.resolve("cpu.cfs_quota_us"), Long.toString(quota));
            Files.writeString(group.resolve("cpu.shares"), "20480");
        }
    }

    /** The ids of the processes in the group. */
    public List<Long> processes() throws IOException {
        return Files.readAllLines(group.resolve("cgroup.procs")).stream()
                .map(Long::valueOf)
                .toList();
    }

    /** Moves a running process into the group. */
    public void take(long process) throws IOException {
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(process));
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(group);
    }
}

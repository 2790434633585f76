package io.swell.replica.processors;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The CPU settings of this process's control group, of version 1 or 2. Each method reads them anew, since a container can be resized. */
public final class ControlGroup {

    /** The folder of the process's group, and those of the parents that it can see. Empty without control groups. */
    private final List<Path> groups;

    private ControlGroup(List<Path> groups) {
        this.groups = groups;
    }

    public static ControlGroup ofProcess() {
        return below(Path.of("/"));
    }

    /** Finds the group in the file system with this root. Where both versions are mounted, the CPU belongs to the first if that lists it. */
    public static ControlGroup below(Path root) {
        List<String[]> memberships = text(root.resolve("proc/self/cgroup"))
                .lines()
                .map(line -> line.split(":", 3))
                .filter(fields -> fields.length == 3)
                .toList();
        boolean isFirstVersion = memberships.stream().anyMatch(fields -> namesCpu(fields[1]));
        String own = memberships.stream()
                .filter(fields -> isFirstVersion ? namesCpu(fields[1]) : fields[1].isEmpty())
                .map(fields -> fields[2])
                .findFirst()
                .orElse("/");
        Optional<String[]> mount = text(root.resolve("proc/self/mountinfo"))
                .lines()
                .filter(line -> line.contains(" /sys/fs/cgroup"))
                .filter(line -> isFirstVersion
                        ? line.contains(" - cgroup ") && namesCpu(line.substring(line.lastIndexOf(' ') + 1))
                        : line.contains(" - cgroup2 "))
                .reduce((covered, later) -> later)
                .map(line -> line.split(" ", -1));
        try {
            return new ControlGroup(mount.map(
                            fields -> upwards(Path.of(own), Path.of(fields[3]), root.resolve(fields[4].substring(1))))
                    .orElse(List.of()));
        } catch (InvalidPathException _) {
            return new ControlGroup(List.of()); // a name that this JVM's locale cannot encode
        }
    }

    private static boolean namesCpu(String controllers) {
        return List.of(controllers.split(",", -1)).contains("cpu");
    }

    private static List<Path> upwards(Path own, Path mounted, Path folder) {
        Path first = own.startsWith(mounted)
                ? folder.resolve(mounted.relativize(own)).normalize()
                : folder;
        return Stream.iterate(first, group -> group.startsWith(folder), Path::getParent)
                .toList();
    }

    /** The lowest limit of the group and its parents, in processors; infinite if none has one. */
    public double limit() {
        return groups.stream().mapToDouble(ControlGroup::limitOf).min().orElse(Double.POSITIVE_INFINITY);
    }

    private static double limitOf(Path group) {
        String[] quotaAndPeriod = (text(group.resolve("cpu.max")) + text(group.resolve("cpu.cfs_quota_us")) + " "
                        + text(group.resolve("cpu.cfs_period_us")))
                .split(" ", -1);
        boolean hasLimit = Stream.of(quotaAndPeriod).limit(2).allMatch(number -> number.matches("[1-9]\\d*"));
        return hasLimit
                ? Double.parseDouble(quotaAndPeriod[0]) / Double.parseDouble(quotaAndPeriod[1])
                : Double.POSITIVE_INFINITY;
    }

    /** Whether there are parents that it cannot see. Only the machine's own group lacks the first file, or has the last. */
    public boolean isContainer() {
        if (groups.isEmpty()) {
            return false;
        }
        Path top = groups.getLast();
        return Files.exists(top.resolve("cgroup.events"))
                || (Files.exists(top.resolve("cpu.shares")) && !Files.exists(top.resolve("release_agent")));
    }

    /** Changes with a pod's CPU request. It does not tell that request, since runtimes differ in their formulas (runc's issue 4772). */
    public String weight() {
        return groups.isEmpty()
                ? ""
                : text(groups.getFirst().resolve("cpu.weight"))
                        + text(groups.getFirst().resolve("cpu.shares"));
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, ISO_8859_1).strip();
        } catch (IOException _) {
            return ""; // not Linux, or a file of the other version
        }
    }
}

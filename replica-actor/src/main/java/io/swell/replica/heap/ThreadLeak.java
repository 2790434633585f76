package io.swell.replica.heap;

import io.swell.shared.text.ShortText;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Notices when the threads that users' code starts keep growing. Swell's own threads follow the load and have limits, so they do not count. */
public final class ThreadLeak {

    /** Where the system sets no lower limit. Their stacks take some hundred MiB beside the heap. */
    private static final int MOST_THREADS = 2_000;

    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private final String ownPrefix;
    private final int limit;
    private final Growth growth = new Growth(0);

    /** @param system name of the actor system, with which the names of its threads begin */
    public ThreadLeak(String system) {
        this(system, containerLimit());
    }

    ThreadLeak(String system, int limit) {
        this.ownPrefix = system + "-";
        this.limit = limit;
    }

    private static int containerLimit() {
        Path unified = Path.of("/sys/fs/cgroup/pids.max");
        try {
            return Integer.parseInt(
                    Files.readString(Files.exists(unified) ? unified : Path.of("/sys/fs/cgroup/pids/pids.max"))
                            .strip());
        } catch (IOException | NumberFormatException _) {
            return Integer.MAX_VALUE; // not Linux, or "max"
        }
    }

    /** To be called once a second. Returns the leak in words; empty for none. */
    public String check() {
        int count = ManagementFactory.getThreadMXBean().getThreadCount();
        if (count < Math.min(limit, MOST_THREADS) / 2) {
            return check(List.of());
        }
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] threads = new Thread[count];
        return check(Arrays.stream(threads, 0, root.enumerate(threads))
                .map(Thread::getName)
                .toList());
    }

    String check(List<String> names) {
        List<String> foreign = names.stream()
                .filter(name -> !name.startsWith(ownPrefix) && !name.startsWith("swell-"))
                .toList();
        growth.observe((double) foreign.size() / Math.min(MOST_THREADS, limit));
        if (!growth.isLeak()) {
            return "";
        }
        Map<String, Long> alike = foreign.stream()
                .collect(Collectors.groupingBy(name -> NUMBER.matcher(name).replaceAll("N"), Collectors.counting()));
        String commonest =
                Collections.max(alike.entrySet(), Map.Entry.comparingByValue()).getKey();
        return "the threads keep growing, and are at " + names.size() + ", most named "
                + ShortText.of(commonest.replaceAll("\\p{Cntrl}", " "), 60);
    }
}

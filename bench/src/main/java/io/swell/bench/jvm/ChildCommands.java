package io.swell.bench.jvm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Carries out the commands that a child JVM of a bench receives. Each child has these, and may add its own:
 *
 * <pre>
 * ready      does nothing; the answer shows that the child has started
 * mark       CPU time of the JVM, and its clock
 * threads    CPU time by thread name
 * gc         live heap after garbage collections
 * </pre>
 */
public final class ChildCommands {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, Function<JsonNode, Map<String, ?>>> commands = new HashMap<>();
    private final CpuClock cpu = new CpuClock();
    private final PrintStream answers = System.out;

    public ChildCommands() {
        on("ready", arguments -> Map.of());
        on("mark", arguments -> mark());
        on("threads", arguments -> cpu.nanosByName());
        on("gc", arguments -> Map.of("heapBytes", liveHeap(3)));
    }

    public ChildCommands on(String name, Function<JsonNode, Map<String, ?>> command) {
        commands.put(name, command);
        return this;
    }

    /** Answers commands until the parent closes standard input, then ends the JVM at once. */
    public void serve() {
        System.setOut(System.err); // standard output is for answers only
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                answers.println(JSON.writeValueAsString(answer(line)));
                answers.flush();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Runtime.getRuntime().halt(0);
    }

    /**
     * CPU time of this JVM, as {@link CpuClock} counts it, and the time at which it was read.
     *
     * <p>On Linux {@code nanoTime} is the kernel's CLOCK_MONOTONIC, which is the same for all JVMs of the machine.
     */
    private Map<String, Object> mark() {
        Map<String, Object> mark = new HashMap<>();
        CpuClock.Used used = cpu.used();
        mark.put("cpuNanos", used.nanos());
        mark.put("compilingNanos", used.compilingNanos());
        mark.put("nanoTime", System.nanoTime());
        return mark;
    }

    private Map<String, ?> answer(String line) {
        int space = line.indexOf(' ');
        String name = space < 0 ? line : line.substring(0, space);
        Function<JsonNode, Map<String, ?>> command = commands.get(name);
        if (command == null) {
            return Map.of("failure", "unknown command " + name);
        }
        try {
            return command.apply(JSON.readTree(space < 0 ? "{}" : line.substring(space)));
        } catch (IOException | RuntimeException e) {
            return Map.of("failure", e.toString());
        }
    }

    /** In bytes, after so many full collections. */
    public static long liveHeap(int collections) {
        long used = Long.MAX_VALUE;
        for (int i = 0; i < collections; i++) {
            System.gc();
            used = Math.min(used, usedAfterCollection());
        }
        return used;
    }

    /**
     * Heap in use right after the last collection. The heap in use now would include new garbage: megabytes in a
     * process that receives thousands of reports.
     */
    private static long usedAfterCollection() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .flatMap(pool -> Stream.ofNullable(pool.getCollectionUsage()))
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }
}

package io.swell.bench.guest;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.jvm.ChildCommands;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Map;
import java.util.TreeMap;

/** A JVM that runs a {@link PoolProgram} for {@link Guest}. Its arguments are whether it has Swell, and the number of pools. */
public final class GuestJvm {

    /** At first the code is so slow that the load is not even: it comes as a backlog. */
    private static final int SETTLING_SECONDS = 10;

    private GuestJvm() {}

    public static void main(String[] arguments) {
        boolean hasSwell = Boolean.parseBoolean(arguments[0]);
        int pools = Integer.parseInt(arguments[1]);
        PrintStream answers = System.out;
        System.setOut(System.err); // Akka's default logger prints

        // Before the commands, which load classes that Swell needs too.
        long beganNanos = System.nanoTime();
        PoolProgram program = new PoolProgram(hasSwell, pools);
        double firstSeconds = secondsSince(beganNanos);

        System.setOut(answers);
        new ChildCommands()
                .on("first", command -> Map.of("seconds", firstSeconds))
                .on("load", command -> load(program, command))
                .on("end", command -> {
                    program.close();
                    return Map.of();
                })
                .on("life", command -> life(hasSwell, pools))
                .serve();
    }

    private static Map<String, ?> load(PoolProgram program, JsonNode command) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        int perSecond = command.path("perSecond").asInt();
        program.ask(perSecond * SETTLING_SECONDS, 1_000_000_000L / perSecond);
        threads.resetPeakThreadCount();
        program.ask(perSecond * command.path("seconds").asInt(), 1_000_000_000L / perSecond);
        Map<String, Integer> byName = new TreeMap<>();
        Thread.getAllStackTraces()
                .keySet()
                .forEach(thread -> byName.merge(thread.getName().replaceAll("-?[0-9]+", ""), 1, Integer::sum));
        return Map.of("most", threads.getPeakThreadCount(), "byName", byName);
    }

    private static Map<String, ?> life(boolean hasSwell, int pools) {
        long beganNanos = System.nanoTime();
        PoolProgram program = new PoolProgram(hasSwell, pools);
        double answerSeconds = secondsSince(beganNanos);
        program.close();
        return Map.of("answer", answerSeconds, "end", secondsSince(beganNanos));
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}

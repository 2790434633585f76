package io.swell.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.jvm.ChildJvm;
import java.util.List;

/**
 * CPU time that some JVMs use together, without that of their compilers, which a long-running process no longer needs.
 */
public record CpuUse(double micros, double seconds) {

    static final CpuUse NONE = new CpuUse(0, 1);

    public static CpuUse during(List<ChildJvm> jvms, Runnable work) {
        List<JsonNode> before = marks(jvms);
        work.run();
        List<JsonNode> after = marks(jvms);
        double micros = 0;
        for (int i = 0; i < jvms.size(); i++) {
            micros += (delta(before.get(i), after.get(i), "cpuNanos")
                            - delta(before.get(i), after.get(i), "compilingNanos"))
                    / 1e3;
        }
        return new CpuUse(micros, delta(before.getFirst(), after.getFirst(), "nanoTime") / 1e9);
    }

    /** What is left without that of idle JVMs in the same time. */
    public double microsAbove(CpuUse idle) {
        return micros - idle.micros * seconds / idle.seconds;
    }

    private static List<JsonNode> marks(List<ChildJvm> jvms) {
        return jvms.stream().map(jvm -> jvm.ask("mark")).toList();
    }

    private static long delta(JsonNode before, JsonNode after, String name) {
        return after.get(name).asLong() - before.get(name).asLong();
    }
}

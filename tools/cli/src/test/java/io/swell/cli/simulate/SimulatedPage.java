package io.swell.cli.simulate;

import io.swell.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes pages with the command {@code simulate}, for tests. */
final class SimulatedPage {

    private SimulatedPage() {}

    /**
     * Simulates the policy {@code ongoing-requests} and these baselines with a lower bound, and writes the page.
     *
     * @param counts requests of each second
     */
    static Path write(Path folder, String traceName, int[] counts, boolean sweep, String... baselines)
            throws IOException {
        StringBuilder trace = new StringBuilder("second,requests\n");
        for (int second = 0; second < counts.length; second++) {
            trace.append(second).append(',').append(counts[second]).append('\n');
        }
        Path page = folder.resolve("page.html");
        Path config = Files.writeString(folder.resolve("d.conf"), "it { autoscaling { max-replicas = 100 } }");
        Path load = Files.writeString(folder.resolve(traceName), trace);
        String line =
                "simulate --service lognormal:mean=1s,cv=1 --cold-start 10s --slo 500ms --policy ongoing-requests --bound"
                        + (sweep ? " --sweep" : "")
                        + Stream.of(baselines).map(" --baseline "::concat).collect(Collectors.joining());
        CommandRun.of(line, "--config", config, "--trace", load, "--html", page).output();
        return page;
    }

    /** Simulates a minute of one request a second on a node pool, and writes the page. */
    static Path ofPool(Path folder, String configName) throws IOException {
        Path page = folder.resolve("page.html");
        Path config = Files.writeString(folder.resolve(configName), """
                swell.node-pools.general { resources.cpu = 2, max-nodes = 9 }
                swell.deployments.web.autoscaling { min-replicas = 1, max-replicas = 9, slo.wait = 1s }
                """);
        Path load = Files.writeString(folder.resolve("web.csv"), "second,requests\n0,30\n30,30\n");
        String line = "simulate --service lognormal:mean=1s,cv=1 --cold-start 1s --node-start 10s";
        CommandRun.of(line, "--config", config, "--trace", load, "--html", page).output();
        return page;
    }
}

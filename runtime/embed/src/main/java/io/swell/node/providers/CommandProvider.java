package io.swell.node.providers;

import io.swell.provider.NodeListing;
import io.swell.provider.NodeListing.Exit;
import io.swell.provider.NodeListing.Node;
import io.swell.provider.NodeListing.State;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.text.ShortText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs a program of the user's with {@code list}, {@code grow N}, {@code remove ID} or {@code cancel N}. */
public final class CommandProvider implements NodeProvider {

    /** A pool of 1,000 nodes, each with a long problem, needs less. */
    private static final int MOST_BYTES = 4 << 20;

    private static final int LONGEST_CAUSE = 300;

    /** An id becomes an argument of the program, so it must not look like an option. */
    private static final Pattern NODE = Pattern.compile("(?i)([^\\s-]\\S*)\\s+(starting|running|ending)(?:\\s+(.*))?");

    private static final Pattern EXIT = Pattern.compile("(?i)(\\S+)\\s+(\\d{1,12})\\s+(\\d{1,3})(\\s+out-of-memory)?");

    private final String pool;
    private final List<String> program;

    public CommandProvider(NodePoolConfig pool) {
        this.pool = pool.name();
        this.program = ProviderSection.read(pool, section -> {
            List<String> words = section.read("program", ProviderSection.WORDS);
            section.require(
                    !words.isEmpty() && !words.getFirst().isBlank(),
                    "program",
                    "must name a program and its first arguments, as in [\"/opt/pool\", \"my-group\"]");
            return words;
        });
    }

    @Override
    public NodeListing list() throws IOException, InterruptedException {
        return parse(run("list"));
    }

    @Override
    public void growTo(int count) throws IOException, InterruptedException {
        run("grow", Integer.toString(count));
    }

    @Override
    public void remove(String id) throws IOException, InterruptedException {
        run("remove", id);
    }

    @Override
    public void cancelOrders(int count) throws IOException, InterruptedException {
        run("cancel", Integer.toString(count));
    }

    /** Refuses what it does not understand: a listing that lacks nodes would have them ordered again. */
    static NodeListing parse(String output) throws IOException {
        Map<String, Integer> counts = new HashMap<>();
        Map<String, Node> nodes = new LinkedHashMap<>();
        String problem = "";
        String managedBy = "";
        String rollout = "";
        boolean isScaledToZero = false;
        Set<String> surge = new HashSet<>();
        List<Exit> exits = new ArrayList<>();
        for (String line : output.lines().map(String::strip).toList()) {
            String[] words = line.split("\\s+", 2);
            String rest = words.length > 1 ? words[1] : "";
            String key = words[0].toLowerCase(Locale.ROOT);
            switch (key) {
                case "" -> {}
                case "ordered", "minimum", "maximum", "grace-period" -> {
                    require(!counts.containsKey(key) && rest.matches("\\d{1,6}"), "one line '" + key + " N'", line);
                    counts.put(key, Integer.parseInt(rest));
                }
                case "node" -> {
                    Matcher node = NODE.matcher(rest);
                    require(node.matches(), "'node ID starting|running|ending [PROBLEM]'", line);
                    require(!nodes.containsKey(node.group(1)), "each node once", line);
                    State state = State.valueOf(node.group(2).toUpperCase(Locale.ROOT));
                    nodes.put(
                            node.group(1),
                            new Node(node.group(1), state, node.group(3) == null ? "" : shown(node.group(3))));
                }
                case "exit" -> exits.add(exit(rest, line));
                case "problem" -> problem = shown(rest);
                case "managed-by" -> managedBy = shown(rest);
                case "rollout" -> rollout = rest.isEmpty() ? "the platform's rollout" : shown(rest);
                case "scaled-to-zero" -> isScaledToZero = true;
                case "surge" -> surge.add(rest);
                default ->
                    require(
                            false,
                            "lines that begin with ordered, minimum, maximum, node, exit, problem, managed-by, scaled-to-zero, rollout, surge or grace-period",
                            line);
            }
        }
        int ordered = counts.getOrDefault("ordered", -1);
        int minimum = counts.getOrDefault("minimum", 0);
        int maximum = counts.getOrDefault("maximum", NodeListing.NO_MAXIMUM);
        require(minimum <= maximum, "a minimum that is not above the maximum", minimum + " and " + maximum);
        require(ordered >= 0, "a line 'ordered N'", output.isBlank() ? "nothing" : output);
        require(!isScaledToZero || ordered == 0, "'scaled-to-zero' only with 'ordered 0'", "ordered " + ordered);
        for (String id : surge) {
            Node node = nodes.computeIfPresent(id, (same, it) -> new Node(id, it.state(), it.problem(), true));
            require(node != null, "a line 'node' for each 'surge ID'", "surge " + id);
        }
        Optional<Duration> grace =
                Optional.ofNullable(counts.get("grace-period")).map(Duration::ofSeconds);
        return new NodeListing(
                ordered,
                List.copyOf(nodes.values()),
                problem,
                managedBy,
                minimum,
                maximum,
                rollout,
                grace,
                exits,
                isScaledToZero);
    }

    private static Exit exit(String words, String line) throws IOException {
        Matcher exit = EXIT.matcher(words);
        require(exit.matches(), "'exit ID UNIX-TIME CODE [out-of-memory]'", line);
        return new Exit(
                exit.group(1),
                Instant.ofEpochSecond(Long.parseLong(exit.group(2))),
                Integer.parseInt(exit.group(3)),
                exit.group(4) != null);
    }

    private static void require(boolean holds, String rule, String was) throws IOException {
        if (!holds) {
            throw new IOException("list must print " + rule + ", was: " + ConfigSection.oneLine(was));
        }
    }

    private static String shown(String text) {
        return ShortText.of(text.strip().replaceAll("[\\s\\p{Cc}]+", " "), LONGEST_CAUSE);
    }

    /** Output goes to files: a pipe would stay open as long as a node that the program has started in the background. */
    private String run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(arguments));
        String call = program.getFirst() + " " + String.join(" ", arguments);
        Path out = Files.createTempFile("swell-command-", ".out");
        Path err = Files.createTempFile("swell-command-", ".err");
        try {
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
            builder.environment().put("SWELL_POOL", pool);
            int code = await(builder.start(), call, out, err);
            if (code != 0) {
                String cause = read(Files.size(err) > 0 ? err : out).strip();
                throw new IOException(call + " ended with exit code " + code + ": "
                        + shown(cause.lines().reduce("no output", (earlier, later) -> later)));
            }
            return read(out);
        } finally {
            out.toFile().delete();
            err.toFile().delete();
        }
    }

    private static int await(Process process, String call, Path out, Path err)
            throws IOException, InterruptedException {
        try {
            process.getOutputStream().close();
            boolean hasEnded;
            do {
                hasEnded = process.waitFor(50, TimeUnit.MILLISECONDS);
                if (Files.size(out) + Files.size(err) > MOST_BYTES) {
                    throw new IOException(call + " printed more than 4 MiB");
                }
            } while (!hasEnded);
            return process.exitValue();
        } finally {
            if (process.isAlive()) {
                List<ProcessHandle> descendants = process.descendants().toList();
                process.destroyForcibly();
                descendants.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}

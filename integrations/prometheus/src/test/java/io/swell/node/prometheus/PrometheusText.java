package io.swell.node.prometheus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads Prometheus' text format 0.0.4 and refuses every violation of its rules, even those that Prometheus accepts:
 * each family has help and type before its samples, no series comes twice, and histograms are complete and rising.
 */
final class PrometheusText {

    private static final String NAME = "[a-zA-Z_:][a-zA-Z0-9_:]*";
    private static final Pattern HELP = Pattern.compile("# HELP (" + NAME + ") ((?:[^\\\\]|\\\\\\\\|\\\\n)*)");
    private static final Pattern TYPE =
            Pattern.compile("# TYPE (" + NAME + ") (counter|gauge|histogram|summary|untyped)");
    private static final Pattern SAMPLE = Pattern.compile("(" + NAME + ")(?:\\{(.*)\\})? (\\S+)");
    private static final Pattern LABEL =
            Pattern.compile("([a-zA-Z_][a-zA-Z0-9_]*)=\"((?:[^\"\\\\]|\\\\\\\\|\\\\\"|\\\\n)*)\",?");

    record Sample(String name, Map<String, String> labels, double value) {}

    /** All samples that share a type. */
    record Family(String name, String type, String help, List<Sample> samples) {}

    private final Map<String, Family> families = new LinkedHashMap<>();
    private final Set<Object> series = new HashSet<>();

    private PrometheusText() {}

    /** The families by name, in the order of the text. */
    static Map<String, Family> read(String text) {
        require(text.endsWith("\n"), "the last line must end", text);
        PrometheusText read = new PrometheusText();
        String help = "";
        Family family = new Family("", "", "", List.of());
        for (String line : text.lines().toList()) {
            Matcher matcher = HELP.matcher(line);
            if (matcher.matches()) {
                help = matcher.group(1) + " " + matcher.group(2);
                continue;
            }
            matcher = TYPE.matcher(line);
            if (matcher.matches()) {
                String name = matcher.group(1);
                require(help.startsWith(name + " "), "help must come before the type of the same name", line);
                family = new Family(name, matcher.group(2), help.substring(name.length() + 1), new ArrayList<>());
                require(read.families.put(name, family) == null, "a family must come once", line);
                continue;
            }
            matcher = SAMPLE.matcher(line);
            require(matcher.matches() && !family.name().isEmpty(), "must be help, type or a sample", line);
            read.add(family, matcher, line);
        }
        read.families.values().forEach(PrometheusText::check);
        return read.families;
    }

    private void add(Family family, Matcher sample, String line) {
        String name = sample.group(1);
        String suffix =
                name.startsWith(family.name()) ? name.substring(family.name().length()) : "another name";
        Set<String> suffixes = switch (family.type()) {
            case "histogram" -> Set.of("_bucket", "_sum", "_count");
            case "summary" -> Set.of("", "_sum", "_count");
            default -> Set.of("");
        };
        require(suffixes.contains(suffix), "must belong to " + family.name(), line);
        Map<String, String> labels = labels(sample.group(2) == null ? "" : sample.group(2), line);
        require(series.add(List.of(name, labels)), "a series must come once", line);
        family.samples().add(new Sample(name, labels, number(sample.group(3), line)));
    }

    private static Map<String, String> labels(String text, String line) {
        Map<String, String> labels = new TreeMap<>();
        Matcher label = LABEL.matcher(text);
        int end = 0;
        while (end < text.length()) {
            require(label.find(end) && label.start() == end, "labels must be name=\"value\"", line);
            require(labels.put(label.group(1), label.group(2)) == null, "a label must come once", line);
            end = label.end();
        }
        return labels;
    }

    private static double number(String text, String line) {
        require(text.matches("NaN|[-+]Inf|[-+]?[0-9.]+([eE][-+]?[0-9]+)?"), "must be a number", line);
        return Double.parseDouble(text.replace("Inf", "Infinity"));
    }

    private static void check(Family family) {
        require(!family.samples().isEmpty(), "a family must have samples", family.name());
        if (family.type().equals("counter")) {
            require(family.name().endsWith("_total"), "a counter's name must end in _total", family.name());
            for (Sample sample : family.samples()) {
                require(sample.value() >= 0, "a counter must not be negative", sample);
            }
        }
        if (family.type().equals("histogram")) {
            checkHistogram(family);
        }
    }

    /** Buckets must be cumulative and in the order of their bounds; the last one counts all samples. */
    private static void checkHistogram(Family family) {
        Map<Map<String, String>, Sample> latest = new HashMap<>();
        Map<Map<String, String>, Double> counts = new HashMap<>();
        Set<Map<String, String>> sums = new HashSet<>();
        for (Sample sample : family.samples()) {
            Map<String, String> labels = new TreeMap<>(sample.labels());
            labels.remove("le");
            if (sample.name().endsWith("_bucket")) {
                Sample before = latest.put(labels, sample);
                require(
                        before == null || (bound(before) < bound(sample) && before.value() <= sample.value()),
                        "buckets must rise",
                        sample);
            } else if (sample.name().endsWith("_count")) {
                counts.put(labels, sample.value());
            } else {
                sums.add(labels);
            }
        }
        latest.forEach((labels, last) -> {
            require(bound(last) == Double.POSITIVE_INFINITY, "the last bucket must have no bound", last);
            require(Double.valueOf(last.value()).equals(counts.get(labels)), "the last bucket must hold all", last);
        });
        require(latest.keySet().equals(counts.keySet()) && sums.equals(counts.keySet()), "a part is missing", family);
    }

    private static double bound(Sample bucket) {
        return number(bucket.labels().getOrDefault("le", "missing"), bucket.toString());
    }

    private static void require(boolean isMet, String rule, Object what) {
        if (!isMet) {
            throw new AssertionError(rule + ": " + what);
        }
    }
}

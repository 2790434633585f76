package io.swell.node.prometheus;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the metrics that a PromQL expression reads, and the labels that it selects them by. */
final class PromQl {

    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"");
    private static final Pattern GROUPING =
            Pattern.compile("\\b(?:by|without|on|ignoring|group_left|group_right)\\s*\\(([^)]*)\\)");
    private static final Pattern RANGE = Pattern.compile("\\[[^]]*\\]");
    private static final Pattern SELECTOR = Pattern.compile("([a-zA-Z_:][a-zA-Z0-9_:]*)\\s*(\\(|\\{([^}]*)\\})?");
    private static final Pattern LABEL = Pattern.compile("[a-zA-Z_]\\w*");
    private static final Set<String> OPERATORS = Set.of("and", "or", "unless", "bool", "offset");

    /** A metric, and the labels it is chosen by. */
    record Selector(String metric, Set<String> labels) {}

    private PromQl() {}

    /** Takes every name that is neither a function nor a keyword for a metric. */
    static List<Selector> selectors(String expression) {
        String bare = STRING.matcher(expression).replaceAll("");
        bare = RANGE.matcher(GROUPING.matcher(bare).replaceAll(" ")).replaceAll("");
        List<Selector> selectors = new ArrayList<>();
        Matcher found = SELECTOR.matcher(bare);
        while (found.find()) {
            boolean isFunction = "(".equals(found.group(2));
            if (!isFunction && !OPERATORS.contains(found.group(1))) {
                Set<String> labels = new TreeSet<>();
                if (found.group(3) != null) {
                    Matcher label = LABEL.matcher(found.group(3));
                    while (label.find()) {
                        labels.add(label.group());
                    }
                }
                selectors.add(new Selector(found.group(1), labels));
            }
        }
        return selectors;
    }
}

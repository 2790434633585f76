package io.swell.cli.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.cli.simulate.Replay;
import io.swell.cli.text.Figures;
import io.swell.node.management.view.ChangeView;
import io.swell.node.page.view.WhatIfView;
import io.swell.shared.config.DeploymentText.Difference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Formats a node's replay of the last hour with the present and with the proposed configuration. */
final class ReplayText {

    private static final String AUTOSCALING = "autoscaling.";
    private static final String UNSET = "null";

    /** A window always has this key. */
    private static final Pattern REMOVED_WINDOW = Pattern.compile("schedule\\.[^.]+\\.cron");

    private ReplayText() {}

    /**
     * The changed keys that affect the number of replicas, with their new values. Keys of a removed section are not
     * unset one by one, since most of them must not be null.
     */
    static Map<String, String> changes(ChangeView change) {
        Map<String, String> changes = new TreeMap<>();
        for (Difference difference : change.differences()) {
            if (difference.key().startsWith(AUTOSCALING)) {
                changes.put(difference.key().substring(AUTOSCALING.length()), difference.after());
            } else if (difference.key().equals("max-ongoing-requests")) {
                changes.put(difference.key(), difference.after());
            }
        }
        Map.copyOf(changes).forEach((key, value) -> {
            if (value.equals(UNSET) && REMOVED_WINDOW.matcher(key).matches()) {
                String window = key.substring(0, key.lastIndexOf('.'));
                changes.keySet().removeIf(each -> each.startsWith(window + "."));
                changes.put(window, UNSET);
            }
        });
        changes.remove("fallback.after", UNSET); // has no effect without fallback.replicas
        return changes;
    }

    /** @param answer of the node; empty if no such key changes */
    static List<String> lines(String answer) throws JsonProcessingException {
        if (answer.isEmpty()) {
            return List.of("    no changed key affects the number of replicas; nothing to replay");
        }
        WhatIfView played = Answers.read(answer, WhatIfView.class);
        List<String> lines = new ArrayList<>();
        lines.add("    replayed the last " + Math.round(played.seconds() / 60) + " min; a request is late after "
                + Figures.seconds(played.lateAfter()));
        lines.addAll(Replay.table(played.configured(), played.changed()));
        return lines;
    }
}

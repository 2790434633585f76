package io.swell.cli.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.node.management.view.ChangeView;
import io.swell.node.management.view.DeploymentsView;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Collectors;

/**
 * Records the changes that one {@code swell apply} has made so far. They are taken back if a later one fails, so that a file is
 * applied whole or not.
 */
final class MadeSteps {

    private final NodeConnection node;
    /** Latest first. */
    private final Deque<Made> made = new ArrayDeque<>();

    /**
     * @param counter {@code version} or {@code revision}, as the route names it
     * @param count its value since the change
     * @param before the former configuration; empty for none
     */
    private record Made(String name, String path, String counter, long count, String before) {

        @Override
        public String toString() {
            return name + " (" + counter + " " + count + ")";
        }
    }

    MadeSteps(NodeConnection node) {
        this.node = node;
    }

    void add(ApplyStep step, long version) {
        made.push(new Made(
                step.deployment(), path(step), "version", version, step.judged().present()));
    }

    void addPool(String pool, long revision, String before) {
        made.push(new Made("pool " + pool, "/pools/" + pool, "revision", revision, before));
    }

    boolean isEmpty() {
        return made.isEmpty();
    }

    /**
     * Gives all deployments the configurations that they had before.
     *
     * @param failed the last change. It may have been made nevertheless, if only its answer was lost
     * @return what is in force now, in a sentence
     */
    String takeBack(ApplyStep failed) throws JsonProcessingException {
        try {
            addIfMade(failed);
        } catch (NotDone _) {
            return takeBackAll(failed.deployment(), false);
        }
        return takeBackAll(failed.deployment(), true);
    }

    /** The same after the change of a pool has failed, and for the pools before it too. */
    String takeBackAfterPool(String failed, boolean wasRefused) {
        return takeBackAll("pool " + failed, wasRefused);
    }

    private String takeBackAll(String failed, boolean isKnown) {
        String unknown = isKnown ? "" : "; whether " + failed + " has changed is not known";
        if (isEmpty()) {
            return unknown.isEmpty() ? "nothing was changed" : unknown.substring(2);
        }
        String names = made.stream().map(Made::name).collect(Collectors.joining(", "));
        while (!isEmpty()) {
            try {
                takeBack(made.element(), failed);
            } catch (NotDone _) {
                return "still applied, since they could not be taken back: " + this + unknown;
            }
            made.pop();
        }
        return "nothing was changed in the end; these have their former configurations again: " + names + unknown;
    }

    private void addIfMade(ApplyStep failed) throws NotDone, JsonProcessingException {
        long version =
                NodeAnswers.read(node.send("GET", "/deployments", ""), DeploymentsView.class).deployments().stream()
                        .filter(each -> each.name().equals(failed.deployment()))
                        .mapToLong(ApplyText::version)
                        .findFirst()
                        .orElse(0);
        if (version == failed.judged().version() + 1 && !failed.body().isEmpty()) {
            String answer = node.send("PUT", path(failed) + "?dry-run=true", failed.body());
            if (NodeAnswers.read(answer, ChangeView.class)
                    .differences()
                    .isEmpty()) { // otherwise somebody else changed it
                add(failed, version);
            }
        }
    }

    private void takeBack(Made change, String failed) throws NotDone {
        String why = URLEncoder.encode("taken back, since " + failed + " failed", StandardCharsets.UTF_8);
        node.send(
                change.before().isEmpty() ? "DELETE" : "PUT",
                change.path() + "?" + change.counter() + "=" + change.count() + "&reason=" + why,
                change.before());
    }

    private static String path(ApplyStep step) {
        return "/deployments/" + step.deployment();
    }

    /** In the order in which they were made. */
    @Override
    public String toString() {
        Deque<String> texts = new ArrayDeque<>();
        made.forEach(each -> texts.push(each.toString()));
        return String.join(", ", texts);
    }
}

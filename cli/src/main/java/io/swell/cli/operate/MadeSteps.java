package io.swell.cli.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.node.management.view.ChangeView;
import io.swell.node.management.view.DeploymentsView;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Collectors;

/** The changes that one {@code apply} has made. They are taken back if a later one fails, so that a file is applied whole or not. */
final class MadeSteps {

    private final NodeConnection node;
    /** Latest first. */
    private final Deque<Made> made = new ArrayDeque<>();

    /** @param version that the deployment has since */
    private record Made(Step step, long version) {

        @Override
        public String toString() {
            return step.deployment() + " (version " + version + ")";
        }
    }

    MadeSteps(NodeConnection node) {
        this.node = node;
    }

    void add(Step step, long version) {
        made.push(new Made(step, version));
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
    String takeBack(Step failed) throws JsonProcessingException {
        String unknown = "";
        try {
            addIfMade(failed);
        } catch (NotDone e) {
            unknown = "; whether " + failed.deployment() + " has changed is not known";
        }
        if (isEmpty()) {
            return unknown.isEmpty() ? "nothing was changed" : unknown.substring(2);
        }
        String names = made.stream().map(each -> each.step().deployment()).collect(Collectors.joining(", "));
        while (!isEmpty()) {
            try {
                takeBack(made.element(), failed);
            } catch (NotDone e) {
                return "still applied, since they could not be taken back: " + this + unknown;
            }
            made.pop();
        }
        return "nothing was changed in the end; these have their former configurations again: " + names + unknown;
    }

    private void addIfMade(Step failed) throws NotDone, JsonProcessingException {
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

    private void takeBack(Made change, Step failed) throws NotDone {
        String before = change.step().judged().present();
        String why = URLEncoder.encode("taken back, since " + failed.deployment() + " failed", StandardCharsets.UTF_8);
        node.send(
                before.isEmpty() ? "DELETE" : "PUT",
                path(change.step()) + "?version=" + change.version() + "&reason=" + why,
                before);
    }

    private static String path(Step step) {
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

package io.swell.cli.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.node.management.view.ChangeView;
import io.swell.node.management.view.PoolChangeView;
import io.swell.shared.config.ConfigurationFile.DeclaredPool;
import io.swell.shared.config.DeploymentText.Difference;
import io.swell.shared.config.PoolSettingsText;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** The part of {@link Apply} that changes pools. It comes last, since a roll that has begun cannot be taken back without a trace. */
final class ApplyPools {

    /** @param judged the answer to its dry run */
    private record PoolStep(String settings, PoolChangeView judged) {}

    private final NodeConnection node;
    private final PrintStream out;
    private final List<PoolStep> steps = new ArrayList<>();
    private final List<String> known = new ArrayList<>();

    ApplyPools(NodeConnection node, PrintStream out) {
        this.node = node;
        this.out = out;
    }

    /**
     * Prints all differences. A pool that the cluster lacks is only named: the file may be that of the nodes' next start.
     */
    void preview(List<DeclaredPool> pools, PrintStream answers) throws NotDone, JsonProcessingException {
        for (DeclaredPool pool : pools) {
            preview(pool, answers);
        }
    }

    private void preview(DeclaredPool pool, PrintStream answers) throws NotDone, JsonProcessingException {
        String name = pool.config().name();
        String settings = PoolSettingsText.of(pool.config());
        PoolChangeView judged;
        try {
            judged = send(name, "?dry-run=true", settings, answers);
        } catch (NotDone e) {
            if (!e.isNotFound()) {
                throw e;
            }
            out.println("pool " + name
                    + ": not applied, since the cluster has no such pool; pools are added in the nodes' files");
            return;
        }
        known.add(name);
        boolean isChange = !judged.outcome().equals(ChangeView.UNCHANGED);
        boolean hasOtherProvider =
                pool.namesProvider() && judged.providerHash() != PoolSettingsText.providerHash(pool.config());
        if (isChange || hasOtherProvider) {
            out.println("pool " + name + ": " + judged.outcome() + consequence(judged.differences()));
        }
        judged.differences().forEach(difference -> out.println("    " + difference));
        if (hasOtherProvider) {
            out.println(
                    "    not applied: its provider or the provider's settings differ; only the nodes' files set them");
        }
        if (isChange) {
            steps.add(new PoolStep(settings, judged));
        }
    }

    private static String consequence(List<Difference> differences) {
        if (differences.stream()
                .anyMatch(it -> it.key().equals("max-nodes") && it.after().equals("0"))) {
            return "; all its nodes are drained and removed";
        }
        if (differences.stream().anyMatch(it -> it.key().equals("version"))) {
            return "; its nodes are replaced, new ones first";
        }
        return differences.stream().anyMatch(it -> it.key().startsWith("resources."))
                ? "; nodes of another size are replaced, new ones first"
                : "";
    }

    /** The pools of the file that the cluster has. */
    List<String> known() {
        return known;
    }

    /**
     * Makes the changes that {@link #preview} has shown.
     *
     * @param reason as a further parameter of the URL; empty for none
     */
    void change(MadeSteps done, String reason, PrintStream answers) throws NotDone, JsonProcessingException {
        for (PoolStep step : steps) {
            PoolChangeView judged = step.judged();
            try {
                PoolChangeView made =
                        send(judged.pool(), "?revision=" + judged.revision() + reason, step.settings(), answers);
                done.addPool(judged.pool(), made.revision(), judged.present());
            } catch (NotDone e) {
                throw new NotDone(e.getMessage() + "\n" + done.takeBackAfterPool(judged.pool(), e.wasRefused())
                        + "; look at the difference and apply again");
            }
        }
    }

    private PoolChangeView send(String pool, String query, String settings, PrintStream answers)
            throws NotDone, JsonProcessingException {
        String answer = node.send("PUT", "/pools/" + pool + query, settings);
        answers.println(answer.stripTrailing());
        return NodeAnswers.read(answer, PoolChangeView.class);
    }
}

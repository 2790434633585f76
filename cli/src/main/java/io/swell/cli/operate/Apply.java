package io.swell.cli.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.node.management.view.ChangeView;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentsView;
import io.swell.node.management.view.IntervalView;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.config.DurationText;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.ChangeAnswer.Storage;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Applies the deployments of a file to a cluster: shows all differences, then changes one deployment after the other.
 * If a change fails, such as that of a deployment that another operator has changed since, those before it are taken back.
 */
public final class Apply {

    private static final String DRY_RUN = "?dry-run=true";
    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Between two lines of progress: a canary's counts change all the time. */
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ApplyOptions options;
    private final NodeConnection node;
    /** Text for people; discarded with {@code --json}. */
    private final PrintStream out;

    private final PrintStream answers;
    private final Set<String> tried = new HashSet<>();
    /** By deployment of the file, the version that has its configuration. */
    private final Map<String, Long> versions = new TreeMap<>();

    /** Changes that --replay has played, and those it could not play. */
    private int replayed;

    private int unplayed;

    private Apply(ApplyOptions options, NodeConnection node, PrintStream out, PrintStream answers) {
        this.options = options;
        this.node = node;
        this.out = out;
        this.answers = answers;
    }

    /**
     * Applies a file.
     *
     * @param reportInterval new interval of load reports; empty to keep the present one
     * @param token identifies the sender; empty for nodes without a token file
     * @return the exit code: 0 for success; 1 if a node refused or could not be reached, or if deployments were not
     *     ready in time
     */
    public static int run(
            ApplyOptions options,
            Optional<Duration> reportInterval,
            URI url,
            Optional<String> token,
            PrintStream out,
            PrintStream err) {
        PrintStream text = options.json() ? new PrintStream(OutputStream.nullOutputStream()) : out;
        Apply apply = new Apply(options, new NodeConnection(url, token), text, out);
        try {
            List<Step> steps = apply.judge();
            requireStorage(steps);
            if (reportInterval.isPresent()) {
                apply.reportEvery(reportInterval.get(), DRY_RUN);
            }
            if (options.dryRun()) {
                text.println("nothing was changed (--dry-run)");
                return DONE;
            }
            apply.requireReplay();
            apply.change(steps);
            if (reportInterval.isPresent()) {
                apply.reportEvery(reportInterval.get(), "");
            }
            return options.patience().isEmpty()
                            || apply.await(options.patience().get())
                    ? DONE
                    : FAILED;
        } catch (JsonProcessingException e) {
            err.println("swell: " + url + " did not answer as a node of Swell does");
        } catch (NotDone e) {
            err.println("swell: " + e.getMessage());
        }
        return FAILED;
    }

    private List<Step> judge() throws NotDone, JsonProcessingException {
        List<Step> steps = new ArrayList<>();
        for (DeploymentConfig deployment : options.deployments()) {
            Step step = judge(deployment.id().name(), "PUT", DeploymentText.of(deployment));
            steps.add(step);
            versions.put(step.deployment(), step.judged().version());
            if (step.judged().outcome().equals(ChangeView.CHANGED)) {
                replay(step.judged(), deployment);
            }
        }
        for (DeploymentView present : present()) {
            if (options.deployments().stream()
                    .noneMatch(each -> each.id().name().equals(present.name()))) {
                if (options.prune()) {
                    steps.add(judge(present.name(), "DELETE", ""));
                } else {
                    out.println(present.name() + ": not in this file, stays as it is (--prune removes it)");
                }
            }
        }
        return steps;
    }

    /** Each change fits alone, as its dry run found; those of a file must fit together. */
    private static void requireStorage(List<Step> steps) throws NotDone {
        Map<Integer, Integer> added = new HashMap<>();
        for (Step step : steps) {
            Storage storage = step.judged().storage();
            if (step.isChange() && storage != null) {
                int sum = added.merge(storage.map(), storage.added(), Integer::sum);
                if (sum > storage.free() && !step.body().isEmpty()) {
                    throw new NotDone("nothing was changed: with " + step.deployment() + ", this file needs " + sum
                            + " characters where " + storage.free() + " are free for applied configurations; put large"
                            + " texts of handler-config into files");
                }
            }
        }
    }

    /** Changes the interval of load reports, and prints it if it differs. */
    private void reportEvery(Duration interval, String query) throws NotDone, JsonProcessingException {
        String body = Answers.write(Map.of("interval", DurationText.of(interval)));
        IntervalView answer = Answers.read(node.send("PUT", "/report-interval" + query, body), IntervalView.class);
        if (!answer.before().equals(answer.interval())) {
            out.println((query.isEmpty() ? "applied: " : "") + "metrics-pusher.interval: " + answer.before() + " → "
                    + answer.interval());
        }
    }

    /** Shows what the change would have cost. A deployment without recorded load does not keep the others from it. */
    private void replay(ChangeView change, DeploymentConfig proposed) throws JsonProcessingException {
        try {
            if (options.replay().isPresent()) {
                DeploymentConfig present = DeploymentText.read(proposed.id(), change.present());
                options.replay().get().compare(present, proposed).forEach(out::println);
                replayed++;
            }
            if (options.lastHour()) {
                Map<String, String> changes = ReplayText.changes(change);
                String answer = changes.isEmpty()
                        ? ""
                        : node.send("POST", "/page/what-if?name=" + proposed.id(), Answers.write(changes));
                ReplayText.lines(answer).forEach(out::println);
                replayed++;
            }
        } catch (BadInput | NotDone e) {
            out.println("    not replayed: " + e.getMessage());
            unplayed++;
        }
    }

    private void requireReplay() throws NotDone {
        if (unplayed > 0 && replayed == 0) {
            throw new NotDone("nothing was changed, since no change could be replayed; apply without --replay");
        }
    }

    private Step judge(String deployment, String method, String body) throws NotDone, JsonProcessingException {
        ChangeView judged = send(deployment, method, DRY_RUN + (body.isEmpty() ? "" : canary()), body);
        ApplyText.of(judged).forEach(out::println);
        return new Step(deployment, method, body, judged);
    }

    private void change(List<Step> steps) throws NotDone, JsonProcessingException {
        MadeSteps done = new MadeSteps(node);
        for (Step step : steps) {
            if (!step.isChange()) {
                continue;
            }
            try {
                ChangeView made = send(
                        step.deployment(),
                        step.method(),
                        "?version=" + step.judged().version() + canary(step) + reason(),
                        step.body());
                versions.computeIfPresent(step.deployment(), (name, judged) -> made.version());
                done.add(step, made.version());
            } catch (NotDone e) {
                throw new NotDone(
                        e.getMessage() + "\n" + done.takeBack(step) + "; look at the difference and apply again");
            }
        }
        out.println(done.isEmpty() ? "nothing to change" : "applied: " + done);
    }

    private String reason() {
        return options.reason()
                .map(text -> "&reason=" + URLEncoder.encode(text, StandardCharsets.UTF_8))
                .orElse("");
    }

    private String canary(Step step) {
        if (options.canary().isEmpty() || !step.judged().replacesReplicas()) {
            return "";
        }
        tried.add(step.deployment());
        return canary();
    }

    private String canary() {
        return options.canary()
                .map(canary -> "&canary=" + canary.share() + "&for=" + DurationText.of(canary.time()))
                .orElse("");
    }

    private ChangeView send(String deployment, String method, String query, String body)
            throws NotDone, JsonProcessingException {
        String answer = node.send(method, "/deployments/" + deployment + query, body);
        if (options.json() && options.dryRun() == query.startsWith(DRY_RUN)) {
            answers.println(answer.stripTrailing());
        }
        return Answers.read(answer, ChangeView.class);
    }

    private List<DeploymentView> present() throws NotDone, JsonProcessingException {
        return Answers.read(node.send("GET", "/deployments", ""), DeploymentsView.class)
                .deployments();
    }

    /**
     * Waits until all deployments run as applied, and prints their progress. False if one fails or the limit passes.
     */
    private boolean await(Duration limit) throws JsonProcessingException {
        long endNanos = System.nanoTime() + limit.toNanos();
        if (!tried.isEmpty()) {
            endNanos += options.canary().orElseThrow().time().toNanos();
        }
        String told = "";
        long toldNanos = System.nanoTime() - PROGRESS_NANOS;
        while (true) {
            List<String> failed = new ArrayList<>();
            List<String> unready = new ArrayList<>();
            check(failed, unready);
            if (!failed.isEmpty()) {
                failed.forEach(out::println);
                return false;
            }
            if (unready.isEmpty()) {
                out.println("all replicas run as applied");
                return true;
            }
            String text = String.join("\n", unready);
            if (!text.equals(told) && System.nanoTime() - toldNanos >= PROGRESS_NANOS) {
                out.println(text);
                told = text;
                toldNanos = System.nanoTime();
            }
            if (System.nanoTime() - endNanos >= 0) {
                out.println("not ready after " + DurationText.of(limit) + " (--timeout)");
                return false;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /**
     * Adds deployments that do not run as applied: those that never will to {@code failed}, the others to {@code
     * unready}.
     */
    private void check(List<String> failed, List<String> unready) throws JsonProcessingException {
        Map<String, DeploymentView> present = new HashMap<>();
        try {
            present().forEach(each -> present.put(each.name(), each));
        } catch (NotDone e) {
            unready.add(e.getMessage()); // there may be a fail-over of the controller
            return;
        }
        versions.forEach((name, version) -> {
            DeploymentView now = present.get(name);
            if (now == null || ApplyText.version(now) < version) {
                unready.add(name + ": the controller has not reported it since the change");
            } else if (tried.contains(name) && ApplyText.isTakenBack(now)) {
                failed.add(ApplyText.takenBack(now));
            } else if (ApplyText.version(now) > version && !(tried.contains(name) && ApplyText.hasPassed(now))) {
                failed.add(name + ": somebody else has changed it since; it has version " + ApplyText.version(now));
            } else if (!ApplyText.isReady(now)) {
                unready.add(ApplyText.progress(now));
            }
        });
    }
}

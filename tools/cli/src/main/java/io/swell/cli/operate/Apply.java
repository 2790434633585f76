package io.swell.cli.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.cli.simulate.Replay;
import io.swell.node.management.view.ChangeView;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentsView;
import io.swell.node.management.view.IntervalView;
import io.swell.shared.config.ConfigurationFile.DeclaredPool;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.DurationText;
import io.swell.shared.protocol.ChangeAnswer.Storage;
import io.swell.simulator.replay.Comparison;
import java.io.PrintStream;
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
 * Applies the deployments and pools of a file to a cluster: shows all differences, then changes one after the other.
 * If a change fails, such as that of a deployment that another operator has changed since, those before it are taken back.
 */
public final class Apply {

    private static final String DRY_RUN = "?dry-run=true";
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Between two lines of progress: a canary's counts change all the time. */
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Request request;
    private final NodeConnection node;
    /** Text for people; discarded with {@code --json}. */
    private final PrintStream out;

    private final ApplyPools pools;
    private final List<ApplyStep> steps = new ArrayList<>();
    private final Set<String> tried = new HashSet<>();
    /** By deployment of the file, the version that has its configuration. */
    private final Map<String, Long> versions = new TreeMap<>();

    /** Changes that --replay has played, and those it could not play. */
    private int replayed;

    private int unplayed;

    /**
     * What is to be applied.
     *
     * @param reportInterval new interval of load reports; empty to keep the present one
     * @param prune whether deployments that are not among these are removed
     * @param canary empty to replace all replicas at once
     * @param reason for the audit log
     */
    public record Request(
            List<DeploymentConfig> deployments,
            List<DeclaredPool> pools,
            Optional<Duration> reportInterval,
            boolean prune,
            Optional<Canary> canary,
            Optional<String> reason) {}

    /** The share of the calls that new replicas get first, and for how long. */
    public record Canary(double share, Duration time) {}

    public Apply(Request request, NodeConnection node, PrintStream out) {
        this.request = request;
        this.node = node;
        this.out = out;
        this.pools = new ApplyPools(node, out);
    }

    /**
     * Prints all differences and changes nothing.
     *
     * @param load to play with the present and the proposed configurations
     * @param lastHour whether the node plays the last hour that way
     * @param answers receives the answers of the node, as JSON
     */
    public void preview(Optional<Replay> load, boolean lastHour, PrintStream answers)
            throws NotDone, JsonProcessingException {
        for (DeploymentConfig deployment : request.deployments()) {
            ApplyStep step = judge(deployment.id().name(), "PUT", DeploymentText.of(deployment), answers);
            steps.add(step);
            versions.put(step.deployment(), step.judged().version());
            if (step.judged().outcome().equals(ChangeView.CHANGED)) {
                replay(step.judged(), deployment, load, lastHour);
            }
        }
        if (request.prune() && !request.deployments().isEmpty()) {
            for (DeploymentView present : cluster().deployments()) {
                if (!versions.containsKey(present.name())) {
                    steps.add(judge(present.name(), "DELETE", "", answers));
                }
            }
        }
        pools.preview(request.pools(), answers);
        if (request.deployments().isEmpty() && pools.known().isEmpty()) {
            throw new NotDone("nothing in this file can be applied");
        }
        requireStorage();
        reportEvery(DRY_RUN);
    }

    /** Each change fits alone, as its dry run found; those of a file must fit together. */
    private void requireStorage() throws NotDone {
        Map<Integer, Integer> added = new HashMap<>();
        for (ApplyStep step : steps) {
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
    private void reportEvery(String query) throws NotDone, JsonProcessingException {
        if (request.reportInterval().isEmpty()) {
            return;
        }
        Duration interval = request.reportInterval().get();
        String body = NodeAnswers.write(Map.of("interval", DurationText.of(interval)));
        IntervalView answer = NodeAnswers.read(node.send("PUT", "/report-interval" + query, body), IntervalView.class);
        if (!answer.before().equals(answer.interval())) {
            out.println((query.isEmpty() ? "applied: " : "") + "metrics-pusher.interval: " + answer.before() + " → "
                    + answer.interval());
        }
    }

    /** Shows what the change would have cost. A deployment without recorded load does not keep the others from it. */
    private void replay(ChangeView change, DeploymentConfig proposed, Optional<Replay> load, boolean lastHour)
            throws JsonProcessingException {
        try {
            if (load.isPresent()) {
                DeploymentConfig present = DeploymentText.read(proposed.id(), change.present());
                Comparison played = load.get().of(present).compare(proposed, "");
                printIndented(ReplayText.coldStart(load.get()));
                ReplayText.lines(played).forEach(this::printIndented);
                replayed++;
            }
            if (lastHour) {
                Map<String, String> changes = ReplayText.changes(change);
                String answer = changes.isEmpty()
                        ? ""
                        : node.send("POST", "/page/what-if?name=" + proposed.id(), NodeAnswers.write(changes));
                ReplayText.lines(answer).forEach(this::printIndented);
                replayed++;
            }
        } catch (BadInput | NotDone e) {
            out.println("    not replayed: " + e.getMessage());
            unplayed++;
        }
    }

    private void printIndented(String line) {
        out.println("    " + line);
    }

    private ApplyStep judge(String deployment, String method, String body, PrintStream answers)
            throws NotDone, JsonProcessingException {
        ChangeView judged = send(deployment, method, DRY_RUN + (body.isEmpty() ? "" : canary()), body, answers);
        ApplyStep step = new ApplyStep(deployment, method, body, judged);
        if (step.isChange()) {
            ApplyText.of(judged).forEach(out::println);
        }
        return step;
    }

    /** Makes the changes that {@link #preview} has shown. */
    public void change(PrintStream answers) throws NotDone, JsonProcessingException {
        if (unplayed > 0 && replayed == 0) {
            throw new NotDone("nothing was changed, since no change could be replayed; apply without --replay");
        }
        MadeSteps done = new MadeSteps(node);
        for (ApplyStep step : steps) {
            if (!step.isChange()) {
                continue;
            }
            try {
                ChangeView made = send(
                        step.deployment(),
                        step.method(),
                        "?version=" + step.judged().version() + canary(step) + reason(),
                        step.body(),
                        answers);
                versions.computeIfPresent(step.deployment(), (name, judged) -> made.version());
                done.add(step, made.version());
            } catch (NotDone e) {
                throw new NotDone(
                        e.getMessage() + "\n" + done.takeBack(step) + "; look at the difference and apply again");
            }
        }
        pools.change(done, reason(), answers);
        out.println(done.isEmpty() ? "nothing to change" : "applied: " + done);
        reportEvery("");
    }

    private String reason() {
        return request.reason()
                .map(text -> "&reason=" + URLEncoder.encode(text, StandardCharsets.UTF_8))
                .orElse("");
    }

    private String canary(ApplyStep step) {
        if (request.canary().isEmpty() || !step.judged().replacesReplicas()) {
            return "";
        }
        tried.add(step.deployment());
        return canary();
    }

    private String canary() {
        return request.canary()
                .map(canary -> "&canary=" + canary.share() + "&for=" + DurationText.of(canary.time()))
                .orElse("");
    }

    private ChangeView send(String deployment, String method, String query, String body, PrintStream answers)
            throws NotDone, JsonProcessingException {
        String answer = node.send(method, "/deployments/" + deployment + query, body);
        answers.println(answer.stripTrailing());
        return NodeAnswers.read(answer, ChangeView.class);
    }

    private DeploymentsView cluster() throws NotDone, JsonProcessingException {
        return NodeAnswers.read(node.send("GET", "/deployments", ""), DeploymentsView.class);
    }

    /**
     * Waits until all deployments run as applied and no pool rolls, and prints their progress. False if one fails or the limit passes
     * for it.
     */
    public boolean await(Duration limit) throws JsonProcessingException {
        NodeWait waiting = new NodeWait(node, out, limit);
        return (request.deployments().isEmpty() || awaitDeployments(limit))
                && pools.known().stream().allMatch(waiting::forRoll);
    }

    private boolean awaitDeployments(Duration limit) throws JsonProcessingException {
        long endNanos = System.nanoTime() + limit.toNanos();
        if (!tried.isEmpty()) {
            endNanos += request.canary().orElseThrow().time().toNanos();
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
            cluster().deployments().forEach(each -> present.put(each.name(), each));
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

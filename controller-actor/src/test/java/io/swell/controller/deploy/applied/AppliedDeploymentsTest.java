package io.swell.controller.deploy.applied;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.deploy.applied.ChangeJudge.Verdict;
import io.swell.controller.saved.AppliedDeployment;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.config.DeploymentText.Difference;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ChangeAnswer.Outcome;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus.Trial;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AppliedDeploymentsTest {

    private static final DeploymentId ECHO = new DeploymentId("echo");
    private static final DeploymentId NEW = new DeploymentId("new");
    private static final Term TERM = new Term(3, -17);

    private final Map<DeploymentId, AppliedDeployment> kept = new HashMap<>();
    private AppliedDeployments deployments = begin();

    @Test
    void startsWithTheDeploymentsOfTheConfigurationFile() {
        assertThat(deployments.deployed()).containsExactly(echo(5));
        assertThat(deployments.statuses()).isEmpty();
        assertThat(judge(ECHO, max(5), 0).answer().outcome()).isEqualTo(Outcome.UNCHANGED);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'autoscaling': {'max-replicas': 9}}                              | false",
                "{'autoscaling': {'max-replicas': 5, 'look-back-period': '5s'}}    | false",
                "{'autoscaling': {'max-replicas': 5, 'policy': 'target-tracking'}} | false",
                "{'autoscaling': {'max-replicas': 5}, 'max-queued-requests': 7}    | false",
                "{'autoscaling': {'max-replicas': 5}, 'handler': 'com.acme.Echo2'} | true",
                "{'autoscaling': {'max-replicas': 5}, 'handler-config': {'a': 1}}  | true"
            })
    void replacesReplicasOnlyIfTheHandlerOrItsConfigurationChanges(String json, boolean replaces) {
        Verdict verdict = judge(ECHO, json.replace('\'', '"'), 0);

        assertThat(verdict.answer().outcome()).isEqualTo(Outcome.CHANGED);
        assertThat(verdict.answer().replacesReplicas()).isEqualTo(replaces);
    }

    @Test
    void refusesAnOutdatedChangeAndShowsTheLatestOne() {
        make(judge(ECHO, max(7), 0));

        Verdict second = judge(ECHO, max(9), 0);

        assertThat(second.isChange()).isFalse();
        assertThat(second.answer().outcome()).isEqualTo(Outcome.OUTDATED);
        assertThat(second.answer().version()).isEqualTo(1);
        assertThat(second.answer().differences()).containsExactly(new Difference("autoscaling.max-replicas", "5", "7"));
        assertThat(second.answer().objection()).isEqualTo("it was changed once since you looked");
        assertThat(judge(ECHO, max(9), 1).isChange()).isTrue();
        assertThat(judge(ECHO, max(9), ChangeDeployment.ANY).isChange()).isTrue();
    }

    @Test
    void theNextControllerContinuesWithAppliedDeployments() {
        make(judge(ECHO, ChangeDeployment.NONE, 0));
        make(judge(NEW, max(3), 0));

        deployments = begin();

        assertThat(deployments.deployed()).extracting(DeploymentConfig::id).containsExactly(NEW);
        assertThat(deployments.statuses()).containsOnlyKeys(NEW);
        assertThat(judge(ECHO, max(5), 0).answer().objection()).isEqualTo("it was removed since you looked");
        assertThat(judge(ECHO, max(5), 1).answer().outcome()).isEqualTo(Outcome.ADDED);
    }

    @Test
    void theConfigurationFileCountsIfAnAppliedConfigurationIsUnusable() {
        make(judge(ECHO, max(7), 0));
        rewrite("\"max-replicas\":7", "\"max-replicas\":0");

        assertThat(deployments.deployed()).containsExactly(echo(5));
        assertThat(deployments.unusable()).containsExactly(ECHO);
        assertThat(judge(ECHO, max(9), 1).isChange()).isTrue();
    }

    /** A stored text may have a key that Swell has dropped since. */
    @Test
    void ignoresKeysOfLaterVersions() {
        make(judge(ECHO, max(7), 0));
        rewrite("\"max-replicas\":7", "\"max-replicas\":7,\"max-moons\":3");

        assertThat(deployments.deployed()).containsExactly(echo(7));
        assertThat(deployments.unusable()).isEmpty();
        assertThat(deployments.overFile()).containsExactly(ECHO);
    }

    @Test
    void refusesAnOutdatedChangeAndShowsTheConfigurationOnTrial() {
        tryOut("{\"autoscaling\":{\"max-replicas\":5},\"max-ongoing-requests\":9}");

        assertThat(judge(ECHO, max(9), 0).answer().differences())
                .containsExactly(new Difference("max-ongoing-requests", "5", "9"));
    }

    @Test
    void continuesATrialOfALaterVersionAsFarAsItCanBeRead() {
        tryOut("{\"autoscaling\":{\"look-back-period\":\"4s\"},\"handler\":\"com.acme.Echo2\"}");
        rewrite("\"look-back-period\"", "\"max-moons\":3,\"look-back-period\"");

        assertThat(deployments.onTrial()).containsExactly(ECHO);
        assertThat(deployments.tried(ECHO).handler()).isEqualTo("com.acme.Echo2");
        assertThat(deployments.changed()).as("nodes are asked for its handler").contains(deployments.tried(ECHO));
        assertThat(objection(3)).contains("look-back-period of echo (4s)");

        rewrite("\"4s\"", "\"soon\"");
        assertThat(deployments.onTrial()).isEmpty();
        rewrite("RUNS", "SLEEPS");
        assertThat(deployments.status(ECHO).trial()).isEqualTo(Trial.NONE);
    }

    private void tryOut(String json) {
        kept.put(ECHO, make(judge(ECHO, json, 0), 0.1, 1_900_000_000_000L));
    }

    @Test
    void forgetsTheOldestRemovedDeploymentsThatTheFileDoesNotHave() {
        make(judge(ECHO, ChangeDeployment.NONE, 0));
        for (int i = 0; i <= AppliedDeployments.MOST_REMOVED; i++) {
            assertThat(deployments.forgetRemoved()).isEmpty();
            DeploymentId job = new DeploymentId("job-" + i);
            make(judge(job, max(3), 0), 0, i);
            assertThat(make(judge(job, ChangeDeployment.NONE, 1), 0, i).text()).hasSizeLessThan(100);
        }

        assertThat(deployments.forgetRemoved()).contains(new DeploymentId("job-0"));
        assertThat(deployments.forgetRemoved()).isEmpty();
        assertThat(deployments.version(ECHO)).isEqualTo(1);
    }

    @Test
    void refusesAConfigurationTooLargeForAnAnswer() {
        String large = "{\"handler-config\":{\"text\":\"" + "x".repeat(ChangeJudge.MOST_CHARACTERS) + "\"}}";

        assertThat(judge(ECHO, large, 0).answer().objection())
                .startsWith("swell.deployments.echo must have at most 16384 characters; put large texts");
    }

    /** Changes the saved text to one that another version might have written. */
    private void rewrite(String text, String other) {
        kept.computeIfPresent(
                ECHO, (id, entry) -> AppliedDeployment.parse(entry.text().replace(text, other)));
        deployments = begin();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'autoscaling': {'max-replicas': 0}}          | max-replicas must be at least 1 and not below min-replicas",
                "{'autoscaling': {'policy': 'com.acme.None'}}  | policy must be",
                "{'autoscaling': {'look-back-period': '1s'}}   | look-back-period must be at least 2s",
                "{'max-replicas': 3}                           | (nearest: autoscaling.max-replicas)"
            })
    void refusesAnInvalidConfigurationWithTheReason(String json, String why) {
        Verdict verdict = judge(ECHO, json.replace('\'', '"'), 0);

        assertThat(verdict.answer().outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(verdict.answer().objection())
                .contains("swell.deployments.echo.")
                .contains(why);
    }

    @Test
    void limitsTheReportIntervalToHalfOfLookBackPeriodAndReportExpiry() {
        make(judge(ECHO, "{\"autoscaling\":{\"look-back-period\":\"4s\"}}", 0));

        assertThat(objection(2)).isEmpty();
        deployments.reportEvery(Duration.ofSeconds(2));

        assertThat(objection(3))
                .isEqualTo(
                        "swell.metrics-pusher.interval must be at most half of the look-back-period of echo (4s), was: 3s");
        assertThat(objection(6)).contains("report-expiry (10s)");
        assertThat(judge(ECHO, "{\"autoscaling\":{\"look-back-period\":\"3s\"}}", 1)
                        .answer()
                        .objection())
                .contains("look-back-period must be at least 4s");
    }

    @Test
    void doesNotRemoveAnUnknownDeployment() {
        assertThat(judge(NEW, ChangeDeployment.NONE, 0).answer().outcome()).isEqualTo(Outcome.NOT_DEPLOYED);
    }

    private String objection(int intervalSeconds) {
        return new ChangeJudge(deployments).objection(Duration.ofSeconds(intervalSeconds), Duration.ofSeconds(10));
    }

    private Verdict judge(DeploymentId id, String json, long seen) {
        return new ChangeJudge(deployments).judge(id, json, seen);
    }

    private void make(Verdict verdict) {
        assertThat(verdict.isChange()).isTrue();
        AppliedDeployment applied = make(verdict, 0, 1_900_000_000_000L);
        assertThat(AppliedDeployment.parse(applied.text())).isEqualTo(applied);
        kept.put(verdict.answer().deployment(), applied);
    }

    private AppliedDeployments begin() {
        return new AppliedDeployments(List.of(echo(5)), kept, Duration.ofSeconds(1));
    }

    private static DeploymentConfig echo(int max) {
        return DeploymentText.read(ECHO, max(max));
    }

    private static String max(int replicas) {
        return "{\"autoscaling\":{\"max-replicas\":" + replicas + "}}";
    }

    private AppliedDeployment make(Verdict verdict, double share, long atMillis) {
        AppliedDeployment entry = deployments.entry(verdict, share, atMillis + 60_000, TERM, atMillis);
        deployments.make(verdict, entry);
        return entry;
    }
}

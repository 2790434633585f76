package io.swell.kubernetes;

import static io.swell.kubernetes.PodAnnotations.DELETION_COST;
import static io.swell.kubernetes.PodAnnotations.LOWEST_COST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.swell.node.NodeMain;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeListing.Node;
import io.swell.provider.NodeListing.State;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.SwellSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KubernetesProviderTest {

    private static final String READY = "{status: {phase: 'Running', conditions: [{type: 'Ready', status: 'True'}]}}";
    private static final String UNREADY = READY.replace("True", "False");
    private static final String PENDING = "{status: {phase: 'Pending'}}";
    private static final String UNSCHEDULABLE = "{spec: {nodeName: null}, status: {phase: 'Pending', conditions:"
            + " [{type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: 'Insufficient cpu'}]}}";
    private static final String QUOTA = "{status: {conditions:"
            + " [{type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate', message: 'exceeded quota'}]}}";

    private static final String NO_IMAGE =
            "{status: {phase: 'Pending', containerStatuses: [{state: {waiting: {reason: 'ErrImagePull'}}}]}}";
    private static final String NEW_TEMPLATE =
            "{metadata: {creationTimestamp: '2026-01-02T00:00:00Z', labels: {'pod-template-hash': 'b'}, ownerReferences: [{name: 'nodes-b'}]}}";

    private static final String NO_DISRUPTION = "karpenter.sh/do-not-disrupt";

    @TempDir
    private Path account;

    private ApiServer api;
    private KubernetesProvider provider;
    private long nanos;

    /** One busy pod, and one that is sealed. */
    @BeforeEach
    void start() throws IOException {
        Files.writeString(account.resolve("token"), "first\n");
        Files.writeString(account.resolve("namespace"), "swell");
        api = new ApiServer();
        changeController();
        api.pod("busy", READY);
        api.pod("empty", UNREADY);
        api.counts(2, 2, 1);
    }

    private void changeController() {
        provider = new KubernetesProvider(
                pool("deployment = nodes, api-server = \"" + api.url() + "\", service-account = "
                        + ConfigUtil.quoteString(account.toString())),
                () -> nanos);
    }

    @AfterEach
    void stop() {
        api.close();
    }

    @Test
    void onlyAdvisingPodsGiveUpThoseOfADeadMachine() {
        String status =
                "{status: {podIP: '%s', conditions: [{type: 'Ready', status: '%s', reason: '%s'}, {type: 'ContainersReady', status: '%s'}]}}";
        api.pod("sound", status.formatted("127.0.0.2", "True", "", "True"));
        api.pod("starting", status.formatted("127.0.0.3", "False", "ContainersNotReady", "False"));
        api.pod("gated", status.formatted("127.0.0.4", "False", "ReadinessGatesNotReady", "True"));
        api.pod("dead", status.formatted("127.0.0.5", "False", "", "True"));
        api.pod("evicted", "{metadata: {deletionTimestamp: '2026-01-02T00:00:00Z'}, status: {podIP: '127.0.0.6'}}");

        assertThat(PodDiscovery.mayRun(api.podList(), true)).containsOnly("127.0.0.2", "127.0.0.3", "127.0.0.4");
        assertThat(PodDiscovery.mayRun(api.podList(), false)).hasSize(5);
    }

    @Test
    void marksThePodAndLowersTheCountOnceHoweverOftenItIsCalled() throws Exception {
        keepRemoving("empty");

        assertThat(api.replicas()).isEqualTo(1);
        assertThat(api.annotations("empty")).containsEntry(DELETION_COST, "-2147483647");
        assertThat(api.annotations("busy")).isEmpty();
    }

    @Test
    void waitsUntilThePodIsUnreadyAndTheControllerManagerHasSeenIt() throws Exception {
        api.pod("empty", READY);
        api.counts(2, 2, 2);
        keepRemoving("empty");
        api.pod("empty", UNREADY);
        keepRemoving("empty");
        assertThat(api.replicas()).isEqualTo(2);

        api.counts(2, 2, 1);
        provider.remove("empty");
        assertThat(api.replicas()).as("one count may agree by chance").isEqualTo(2);
        provider.remove("empty");
        assertThat(api.replicas()).isEqualTo(1);
    }

    @Test
    void removesNothingDuringARollout() throws Exception {
        api.pod("busy", NEW_TEMPLATE);
        keepRemoving("empty");

        assertThat(api.replicas()).isEqualTo(2);
    }

    @Test
    void namesARemovalThatWaitsAfterAMinuteAlsoIfItIsCalledRarely() throws Exception {
        api.pod("empty", READY);
        api.counts(2, 2, 2);
        keepRemoving("empty");
        nanos += Duration.ofSeconds(61).toNanos();

        for (int call = 0; call < 3; call++) {
            assertThatThrownBy(() -> provider.remove("empty")).hasMessageContaining("it is still ready");
            for (int listing = 0; listing < 20; listing++) {
                provider.list();
            }
        }
    }

    @Test
    void listsARolloutAndItsSurgePod() throws Exception {
        assertThat(provider.list().rollout()).isEmpty();
        surge("new", PENDING);

        NodeListing listing = provider.list();
        provider.growTo(3);

        assertThat(listing.rollout()).isEqualTo("the rollout of Deployment nodes");
        assertThat(listing.ordered()).isEqualTo(2);
        assertThat(listing.nodes())
                .filteredOn(Node::isSurge)
                .extracting(Node::id)
                .containsExactly("new");
        assertThat(api.replicas()).isEqualTo(3);
    }

    @Test
    void duringABrokenRolloutItRaisesTheCountUntilTheWorkingReplicaSetGetsAPod() throws Exception {
        api.pod("empty", "{status: {phase: 'Succeeded'}}");
        api.counts(1, 2, 1);
        surge("typo", NO_IMAGE);

        provider.growTo(2);
        assertThat(api.replicas())
                .as("at 2, the new pod would have the broken template")
                .isEqualTo(3);

        surge("second-typo", PENDING);
        api.pod("ordered", PENDING);
        provider.growTo(2);
        assertThat(api.replicas()).isEqualTo(3);
        assertThat(provider.list().ordered()).isEqualTo(2);
        assertThat(provider.list().nodes())
                .filteredOn(Node::isSurge)
                .extracting(Node::id)
                .containsExactly("typo", "second-typo");
    }

    @Test
    void aLargerWorkingReplicaSetGetsTheNextPodAnyway() throws Exception {
        surge("typo", NO_IMAGE);

        provider.growTo(3);

        assertThat(api.replicas()).isEqualTo(3);
    }

    @Test
    void listsTheGracePeriodOfNewPods() throws Exception {
        api.deployment("{spec: {template: {spec: {terminationGracePeriodSeconds: 450}}}}");

        assertThat(provider.list().gracePeriod()).contains(Duration.ofSeconds(450));
    }

    @Test
    void discoveryFindsOnlyPodsInWhichSwellRuns() {
        String status =
                "{status: {podIP: '%s', containerStatuses: [{name: 'proxy', state: {running: {}}}, {name: 'swell', state: {%s: {}}}]}}";
        api.pod("busy", status.formatted("127.0.0.2", "running"));
        api.pod("crashed", status.formatted("127.0.0.3", "waiting"));
        api.pod("ending", status.formatted("127.0.0.4", "running"));
        api.pod("ending", "{metadata: {deletionTimestamp: 'now'}}");

        assertThat(PodDiscovery.addresses(api.podList(), "swell")).containsExactly("127.0.0.2");
    }

    @Test
    void discoveryWaitsForNoPodOfAJob() {
        String status = "{status: {podIP: '%s', containerStatuses: [{name: 'shop', state: {running: {}}}]}}";
        api.pod("migration", "{metadata: {ownerReferences: [{kind: 'Job', name: 'migration'}]}}");
        api.pod("migration", status.formatted("127.0.0.2"));
        assertThat(PodDiscovery.addresses(api.podList(), "")).containsExactly("127.0.0.2");

        api.pod("busy", status.formatted("127.0.0.3"));
        assertThat(PodDiscovery.addresses(api.podList(), "")).containsExactly("127.0.0.3");
    }

    @Test
    void raisesNoCountOfZeroThatItHasNotListed() throws Exception {
        assertThat(provider.list().isScaledToZero()).isFalse();
        api.counts(0, 2, 1);
        provider.growTo(3);
        assertThat(provider.list().isScaledToZero()).isTrue();

        provider.growTo(3);
        assertThat(api.replicas()).isEqualTo(3);
    }

    @Test
    void aNodeMayRunUntilItsPodIsGoneOrHasEndedForGood() {
        api.pod("busy", "{status: {podIP: '127.0.0.2'}}");
        api.pod("ending", "{metadata: {deletionTimestamp: 'now'}, status: {podIP: '127.0.0.3'}}");
        api.pod("evicted", "{status: {podIP: '127.0.0.4', phase: 'Failed'}}");

        assertThat(PodDiscovery.mayRun(api.podList(), false)).containsExactlyInAnyOrder("127.0.0.2", "127.0.0.3");
    }

    private void surge(String pod, String status) {
        api.deployment("{spec: {strategy: {rollingUpdate: {maxSurge: 1}}}}");
        api.pod(pod, NEW_TEMPLATE);
        api.pod(pod, status);
    }

    @Test
    void waitsForAPodThatStarts() throws Exception {
        api.pod("new", PENDING);
        api.counts(3, 3, 1);
        keepRemoving("empty");
        assertThat(api.replicas()).isEqualTo(3);

        api.pod("new", UNREADY);
        keepRemoving("empty");
        assertThat(api.replicas()).isEqualTo(2);
    }

    @Test
    void alsoCancelsOrdersThatAreStuckSinceTheyWouldGoInstead() throws Exception {
        api.pod("stuck", UNSCHEDULABLE);
        api.deployment(QUOTA);
        api.counts(5, 3, 1);

        keepRemoving("empty");

        assertThat(api.replicas()).isEqualTo(1);
        assertThat(api.annotations("stuck")).containsKey(DELETION_COST);
    }

    @Test
    void takesTheMarkFromAPodThatIsNoLongerToBeRemoved() throws Exception {
        api.pod("busy", "{metadata: {annotations: {'" + DELETION_COST + "': '" + LOWEST_COST + "'}}}");

        keepRemoving("empty");

        assertThat(api.annotations("busy")).isEmpty();
        assertThat(api.replicas()).isEqualTo(1);
    }

    @Test
    void doesNotLowerTheCountForAPodThatEndsOrIsGone() throws Exception {
        api.pod("empty", "{metadata: {deletionTimestamp: 'now'}}");
        api.counts(1, 1, 1);

        keepRemoving("empty");
        keepRemoving("gone");

        assertThat(api.replicas()).isEqualTo(1);
    }

    @Test
    void growsDespiteConflictsAndNeverShrinks() throws Exception {
        api.refuseNextWrites(2);

        provider.growTo(4);
        provider.growTo(3);

        assertThat(api.replicas()).isEqualTo(4);
    }

    @Test
    void cancelsOnlyOrdersThatHaveNoPod() throws Exception {
        api.deployment(QUOTA);
        api.counts(5, 2, 1);
        assertThat(provider.list().problem()).isEqualTo("FailedCreate: exceeded quota");

        provider.cancelOrders(0);

        assertThat(api.replicas()).isEqualTo(2);
        assertThat(provider.list().problem()).isEmpty();
    }

    @Test
    void listsItsOwnLivingPodsWithWhatKeepsThemFromRunning() throws Exception {
        api.pod("empty", "{metadata: {deletionTimestamp: 'now'}}");
        api.pod("stuck", UNSCHEDULABLE);
        api.pod("evicted", "{status: {phase: 'Failed'}}");
        api.pod("foreign", "{metadata: {ownerReferences: [{name: 'nodes-gpu-a'}]}}");
        api.pod("typo", PENDING);
        api.pod(
                "typo",
                "{status: {containerStatuses: [{state: {waiting: {reason: 'ErrImagePull', message: 'not found'}}}]}}");
        api.pod("crash", UNREADY);
        api.pod(
                "crash",
                "{status: {containerStatuses: [{name: 'swell', state: {waiting: {reason: 'CrashLoopBackOff'}},"
                        + " lastState: {terminated: {exitCode: 2, reason: 'Error', message: 'starting\\nno such key\\n'}}}]}}");

        assertThat(provider.list().nodes())
                .containsExactly(
                        new Node("busy", State.RUNNING),
                        new Node("empty", State.ENDING),
                        new Node("stuck", State.STARTING, "Unschedulable: Insufficient cpu"),
                        new Node("typo", State.STARTING, "ErrImagePull: not found"),
                        new Node(
                                "crash",
                                State.STARTING,
                                "container swell crashed with exit code 2 (Error): no such key"));
    }

    @Test
    void namesAnAutoscalerOnlyIfItHasTheSameDeployment() throws Exception {
        api.scaler("web", "web");
        assertThat(provider.list().managedBy()).isEmpty();

        api.scaler("keda-hpa-nodes", "nodes");
        assertThat(provider.list().managedBy()).isEqualTo("HorizontalPodAutoscaler keda-hpa-nodes");
    }

    @Test
    void protectsABusyPodAndThenRestoresItsTemplate() throws Exception {
        String evict = "cluster-autoscaler.kubernetes.io/safe-to-evict";
        api.deployment("{spec: {template: {metadata: {annotations: {'" + evict + "': 'true'}}}}}");

        provider.protect("gone", true);
        provider.protect("busy", true);
        assertThat(api.annotations("busy"))
                .isEqualTo(Map.of(evict, "false", "karpenter.sh/do-not-disrupt", "true", DELETION_COST, "1000"));

        provider.protect("busy", false);
        assertThat(api.annotations("busy")).isEqualTo(Map.of(evict, "true"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"9700", "1000", "-3", "-2147483647"})
    void leavesTheCostThatSomeoneElseHasWritten(String cost) throws Exception {
        annotate("busy", "akka-http", DELETION_COST, cost);

        provider.protect("busy", false);
        provider.protect("busy", true);
        assertThat(api.annotations("busy")).containsEntry(DELETION_COST, cost).containsEntry(NO_DISRUPTION, "true");

        provider.protect("busy", false);
        keepRemoving("empty");
        assertThat(api.annotations("busy")).isEqualTo(Map.of(DELETION_COST, cost));
        assertThat(api.replicas()).isEqualTo(1);
    }

    @Test
    void leavesACostThatWasWrittenOverItsOwn() throws Exception {
        provider.protect("busy", true);
        annotate("busy", "akka-http", DELETION_COST, "9900");

        provider.protect("busy", false);

        assertThat(api.annotations("busy")).isEqualTo(Map.of(DELETION_COST, "9900"));
    }

    @Test
    void leavesACostThatIsWrittenJustBeforeItsOwn() throws Exception {
        api.beforeNextPatch(() -> annotate("busy", "akka-http", DELETION_COST, "9900"));

        provider.protect("busy", true);

        assertThat(api.annotations("busy")).containsEntry(DELETION_COST, "9900").containsEntry(NO_DISRUPTION, "true");
    }

    @Test
    void leavesAnOperatorsProtection() throws Exception {
        annotate("busy", "kubectl-annotate", NO_DISRUPTION, "true");

        provider.protect("busy", true);
        provider.protect("busy", false);

        assertThat(api.annotations("busy")).isEqualTo(Map.of(NO_DISRUPTION, "true"));
    }

    /** These are all the traces that 0.10 leaves. */
    @ParameterizedTest
    @ValueSource(strings = {"1000", "-2147483647"})
    void resetsWhatAnEarlierControllerHasWritten(String cost) throws Exception {
        annotate("busy", "swell", DELETION_COST, cost);
        annotate("busy", "swell", NO_DISRUPTION, "true");

        provider.protect("busy", false);

        assertThat(api.annotations("busy")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"9700", "1000"})
    void theNextControllerGivesBackTheCostOfAPodThatStaysAfterAll(String cost) throws Exception {
        annotate("empty", "akka-http", DELETION_COST, cost);
        provider.remove("empty");
        provider.protect("empty", false);
        assertThat(api.annotations("empty")).containsEntry(DELETION_COST, LOWEST_COST);

        changeController();
        for (boolean busy : new boolean[] {false, true, false}) {
            provider.protect("empty", busy);
            assertThat(api.annotations("empty")).containsEntry(DELETION_COST, cost);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 5000})
    void aBusyPodCostsAtLeastWhatItsTemplateSays(int usual) throws Exception {
        api.deployment("{spec: {template: {metadata: {annotations: {'%s': '%d'}}}}}".formatted(DELETION_COST, usual));
        annotate("busy", "kube-controller-manager", DELETION_COST, "" + usual);

        provider.protect("busy", true);
        assertThat(api.annotations("busy")).containsEntry(DELETION_COST, "" + Math.max(usual, 1000));

        provider.protect("busy", false);
        assertThat(api.annotations("busy")).isEqualTo(Map.of(DELETION_COST, "" + usual));
    }

    private void annotate(String pod, String manager, String key, String value) {
        api.annotate(pod, manager, ApiServer.json("{'" + key + "': '" + value + "'}"));
    }

    @Test
    void quotesARefusalAndUsesARenewedToken() throws Exception {
        api.accept("second");
        assertThatThrownBy(provider::list).hasMessage("Kubernetes answered 401: Unauthorized");

        Files.writeString(account.resolve("token"), "second");
        assertThat(provider.list().ordered()).isEqualTo(2);
    }

    @Test
    void findsTheApiServerOfItsPodAlsoOverIpv6() throws IOException {
        KubernetesSettings settings = KubernetesSettings.of(pool("deployment = nodes"));

        assertThat(settings.findServer(Map.of("KUBERNETES_SERVICE_HOST", "::1", "KUBERNETES_SERVICE_PORT", "6443")))
                .hasToString("https://[::1]:6443");
        assertThatThrownBy(() -> settings.findServer(Map.of())).hasMessageContaining("runs in no pod");
    }

    @Test
    void theDeploymentHasThePoolsNameUnlessAnotherIsWritten() {
        assertThat(KubernetesSettings.of(pool("")).deployment()).isEqualTo("general");
        assertThat(KubernetesSettings.of(pool("deployment = nodes")).deployment())
                .isEqualTo("nodes");
    }

    @Test
    void refusesAllWrongSettingsAtOnce() {
        assertThatThrownBy(() -> new KubernetesProvider(
                        pool("deployment = A, namespace = \"a/b\", api-server = host, deploymnt = a")))
                .hasMessageContainingAll(
                        "general.kubernetes.deployment must be a name",
                        "namespace must be a name",
                        "api-server must be a URL",
                        "(nearest: deployment)");
    }

    /** As the controller does after each listing. */
    private void keepRemoving(String pod) throws Exception {
        for (int i = 0; i < 6; i++) {
            provider.list();
            provider.remove(pod);
        }
    }

    private static NodePoolConfig pool(String section) {
        return SwellSettings.fromConfig(NodeMain.withDefaults(ConfigFactory.parseString(
                        "swell.node-pools.general { provider = kubernetes, resources.cpu = 2, max-nodes = 9, kubernetes {"
                                + section + "} }")))
                .nodePools()
                .get(0);
    }
}

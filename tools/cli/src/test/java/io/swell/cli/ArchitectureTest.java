package io.swell.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.constructors;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.lang.ArchRule;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.bottleneck.BottleneckWatch;
import io.swell.controller.load.bottleneck.Finding;
import io.swell.controller.load.bottleneck.ProcessorUse;
import io.swell.controller.load.slots.ServerNodes;
import io.swell.controller.load.slots.Slowdown;
import io.swell.controller.nodes.NodePlanner;
import io.swell.controller.nodes.NodeScaler;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.nodes.planning.Removals;
import io.swell.controller.status.cure.CureFinder;
import io.swell.controller.status.diagnosis.Diagnoses;
import io.swell.controller.status.diagnosis.Diagnosis;
import io.swell.controller.status.diagnosis.Examination;
import io.swell.controller.status.verdict.VerdictKeeper;
import io.swell.shared.protocol.WireMessage;
import io.swell.testsupport.PurePackages;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the classes follow the dependency rules of docs/development/architecture.md. */
@SuppressWarnings("ReferenceEquality") // identity is meant
class ArchitectureTest {

    private static final JavaClasses ALL = PurePackages.classesOf("io.swell")
            .that(DescribedPredicate.not(JavaClass.Predicates.resideInAPackage("io.swell.testsupport..")));

    private static final String CONTROLLER = "io.swell.controller";

    /** The packages of the controller, in the order of a report's way. */
    private static final List<String> WAY_OF_A_REPORT =
            List.of("load", "autoscaling", "decision", "fleet", "nodes", "status", "saved", "cycle", "deploy");

    /** The packages of handles and of replicas, in the order of a message's way. Each ends with those that only serve the others. */
    private static final Map<String, List<String>> WAY_OF_A_MESSAGE = Map.of(
            "io.swell.handle",
            List.of(
                    "handover",
                    "router",
                    "calls",
                    "intake",
                    "actor",
                    "reports",
                    "directory",
                    "size",
                    "routing",
                    "choice",
                    "queue",
                    "replicas",
                    "statistics"),
            "io.swell.replica",
            List.of(
                    "host",
                    "life",
                    "serving",
                    "routees",
                    "turns",
                    "replies",
                    "inspection",
                    "context",
                    "factory",
                    "streams",
                    "gate",
                    "pace",
                    "heap",
                    "processors",
                    "threads"));

    private static final String FLEET = "io.swell.controller.fleet";
    private static final String PUSHER = "io.swell.handle.reports.MetricsPusherActor";

    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "io.swell.controller.load",
                "io.swell.controller.autoscaling",
                "io.swell.controller.decision",
                "io.swell.controller.status.cure",
                "io.swell.controller.status.diagnosis",
                "io.swell.controller.status.verdict",
                "io.swell.controller.deploy.applied",
                "io.swell.handle.routing",
                "io.swell.handle.choice",
                "io.swell.handle.queue",
                "io.swell.handle.replicas",
                "io.swell.replica.pace",
                "io.swell.handle.statistics",
                "io.swell.shared.load",
                "io.swell.shared.measure",
                "io.swell.shared.report",
                "io.swell.shared.recording",
                "io.swell.shared.id",
                "io.swell.shared.config",
                "io.swell.shared.schedule",
                "io.swell.shared.balancing",
                "io.swell.shared.input",
                "io.swell.shared.text",
                "io.swell.node.management.view",
                "io.swell.node.page.view"
            })
    void purePackagesNameNoAkkaReadNoClockAndLogNothing(String packageName) {
        PurePackages.namesNoAkkaReadsNoClockLogsNothing(packageName);
    }

    @Test
    void fleetNodesAndCycleArePureExceptForThePackagesThatSend() {
        PurePackages.check(ALL.that(JavaClass.Predicates.resideInAnyPackage(
                        FLEET + "..", CONTROLLER + ".nodes..", CONTROLLER + ".cycle"))
                .that(JavaClass.Predicates.resideOutsideOfPackages(
                        FLEET + ".routes", CONTROLLER + ".nodes.providers")));
    }

    @Test
    void theHistoryPackageIsPureExceptForItsActors() {
        PurePackages.check(PurePackages.classesOf("io.swell.controller.status.history")
                .that(DescribedPredicate.describe(
                        "are neither the actor nor its copies elsewhere",
                        type -> !type.getName().startsWith("io.swell.controller.status.history.HistoryActor")
                                && !type.getName().startsWith("io.swell.controller.status.history.HistoryCopies"))));
    }

    @Test
    void anActorBreaksTheRuleForPurePackages() {
        JavaClasses actor = ALL.that(DescribedPredicate.describe(
                "is the actor", type -> type.getName().equals(PUSHER)));

        assertThatThrownBy(() -> PurePackages.check(actor))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("akka");
    }

    @Test
    void controllerHandleAndReplicaDoNotDependOnEachOther() {
        doesNotDependOn("io.swell.controller..", "io.swell.handle..", "io.swell.replica..");
        doesNotDependOn("io.swell.handle..", "io.swell.controller..", "io.swell.replica..");
        doesNotDependOn("io.swell.replica..", "io.swell.controller..", "io.swell.handle..");
    }

    @Test
    void oneClassOfTheReplicaDecidesWhatIsOverdue() {
        assertThat(ALL.stream()
                        .filter(type -> type.getPackageName().startsWith("io.swell.replica"))
                        .filter(type -> type.getFields().stream()
                                .anyMatch(field -> field.getName().startsWith("TIMES_THE")))
                        .map(JavaClass::getSimpleName))
                .containsExactly("Overdue");
        noClasses()
                .that()
                .haveNameMatching(
                        "io.swell.replica.[a-z]+.(HostedActor|RouteeHandler|ActorInbox|ActorLife|ActorWatch).*")
                .should()
                .dependOnClassesThat()
                .haveSimpleNameEndingWith("Scheduler")
                .check(ALL);
    }

    /** Some versions of Scala, such as 2.13.12, ask each stage whether it is done. A minimal stage throws then. */
    @Test
    void noMethodReturnsAMinimalStage() {
        noClasses()
                .should()
                .callMethodWhere(DescribedPredicate.describe(
                        "a minimal stage may be returned",
                        call -> call.getName().matches("completedStage|failedStage")
                                || (call.getName().equals("minimalCompletionStage")
                                        && call.getOrigin().getRawReturnType().isAssignableTo(CompletionStage.class)
                                        && !call.getOrigin().getModifiers().contains(JavaModifier.PRIVATE))))
                .check(ALL);
    }

    /** docs/development/akka-internals.md lists them, with their tests. */
    @Test
    void fewClassesOnAMessagesWayUseAkkasInternals() {
        assertThat(ALL.stream()
                        .filter(type -> type.getName().matches("io.swell.(replica|handle|shared.transport).*"))
                        .filter(type -> type.getDirectDependenciesFromSelf().stream()
                                .anyMatch(it -> it.getTargetClass()
                                        .getName()
                                        .matches(".*(typed.internal.*|InternalActorRef|ActorCell|ActorRefWithCell)")))
                        .map(type -> type.getName().replaceAll(".*\\.|\\$.*", "")))
                .containsOnly(
                        "ActorLife",
                        "ActorMailbox",
                        "ActorProbe",
                        "ActorTree",
                        "AkkaInternals",
                        "ChildActors",
                        "ChildMarkers",
                        "DeadLetterFilter",
                        "ExitingActors",
                        "ForwardingCellRef",
                        "ForwardingRef",
                        "IntakeQueue",
                        "LoggedFailures",
                        "ReplyRef",
                        "RunningTimer",
                        "Stashes",
                        "Supervision",
                        "TurnQueue",
                        "WatchedReplyTo");
    }

    @Test
    void sharedDependsOnNoOtherModule() {
        doesNotDependOn(
                "io.swell.shared..",
                "io.swell.controller..",
                "io.swell.handle..",
                "io.swell.replica..",
                "io.swell.node..",
                "io.swell.cli..");
    }

    @Test
    void controllerHandleAndReplicaDoNotDependOnTheNode() {
        for (String part : new String[] {"io.swell.controller..", "io.swell.handle..", "io.swell.replica.."}) {
            doesNotDependOn(part, "io.swell", "io.swell.node..", "io.swell.cli..");
        }
    }

    @Test
    void servicesAndWorkersNeedOnlyHandlesAndReplicas() {
        doesNotDependOn("io.swell.service..", "io.swell.worker..", "io.swell.controller..", "io.swell.node..");
        doesNotDependOn("io.swell.worker..", "io.swell.service..", "io.swell.controller..", "io.swell.node..");
    }

    @Test
    void eachPackageOfTheControllerUsesOnlyThoseBeforeIt() {
        for (int i = 0; i < WAY_OF_A_REPORT.size(); i++) {
            Stream<String> later = WAY_OF_A_REPORT.stream().skip(i + 1L).map(name -> CONTROLLER + "." + name + "..");
            doesNotDependOn(
                    CONTROLLER + "." + WAY_OF_A_REPORT.get(i) + "..",
                    Stream.concat(later, Stream.of(CONTROLLER)).toArray(String[]::new));
        }
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"io.swell.handle", "io.swell.replica"})
    void eachPackageOnAMessagesWayUsesOnlyThoseAfterIt(String part) {
        List<String> way = Objects.requireNonNull(WAY_OF_A_MESSAGE.get(part));
        assertThat(ALL.getPackage(part).getSubpackages())
                .map(JavaPackage::getRelativeName)
                .containsExactlyInAnyOrderElementsOf(way);
        for (int i = 1; i < way.size(); i++) {
            doesNotDependOn(
                    part + "." + way.get(i),
                    way.stream().limit(i).map(name -> part + "." + name).toArray(String[]::new));
        }
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"io.swell.handle", "io.swell.replica"})
    void noPackageOnAMessagesWayHasOver25Files(String part) {
        assertThat(ALL.getPackage(part).getSubpackages())
                .allSatisfy(each -> assertThat(each.getClasses())
                        .filteredOn(type -> type.isTopLevelClass() && !type.isArray())
                        .hasSizeLessThanOrEqualTo(25));
    }

    @Test
    void noClassNameOccursTwice() {
        assertThat(ALL.stream()
                        .filter(type -> type.isTopLevelClass() && !type.isArray())
                        .map(JavaClass::getSimpleName)
                        .filter(name -> !name.equals("package-info")))
                .doesNotHaveDuplicates();
    }

    @Test
    void theControllerHasNoOtherPackagesAndFewLooseClasses() {
        JavaPackage controller = ALL.getPackage(CONTROLLER);

        assertThat(controller.getSubpackages())
                .map(JavaPackage::getRelativeName)
                .containsExactlyInAnyOrderElementsOf(WAY_OF_A_REPORT);
        assertThat(controller.getClasses())
                .filteredOn(type -> type.isTopLevelClass() && !type.getName().endsWith("package-info"))
                .hasSizeLessThanOrEqualTo(6);
    }

    @Test
    void noTwoPackagesOfTheControllerDependOnEachOther() {
        check(slices().matching(CONTROLLER + ".(**)").should().beFreeOfCycles());
    }

    @Test
    void theFleetDoesNotDependOnScalingDecisions() {
        doesNotDependOn(FLEET + "..", CONTROLLER + ".autoscaling..", CONTROLLER + ".decision..");
    }

    @Test
    void eachPackageOfPoolsUsesOnlyThoseBeforeIt() {
        String nodes = "io.swell.controller.nodes";
        doesNotDependOn(nodes + ".machines", nodes + ".planning", nodes + ".accounting", nodes);
        doesNotDependOn(nodes + ".planning", nodes + ".accounting", nodes);
        doesNotDependOn(nodes + ".accounting", nodes);
    }

    @Test
    void eachPackageOfTheFleetUsesOnlyThoseBeforeIt() {
        doesNotDependOn(FLEET + ".hosts", FLEET + ".deployments", FLEET + ".planning", FLEET);
        doesNotDependOn(FLEET + ".deployments", FLEET + ".planning", FLEET);
        doesNotDependOn(FLEET + ".planning", FLEET);
    }

    /** A nested class counts as part of its outer class. */
    @Test
    void noMoreThanThreeClassesOfTheFleetDependOnEachOtherInACircle() {
        Map<String, Set<String>> reaches = new HashMap<>();
        for (JavaClass type : ALL.that(JavaClass.Predicates.resideInAnyPackage(
                FLEET, FLEET + ".hosts", FLEET + ".deployments", FLEET + ".planning"))) {
            Set<String> used = reaches.computeIfAbsent(outerName(type), first -> new HashSet<>());
            type.getDirectDependenciesFromSelf().forEach(each -> used.add(outerName(each.getTargetClass())));
        }
        reaches.forEach((via, beyond) -> reaches.values().stream()
                .filter(used -> used != beyond && used.contains(via))
                .forEach(used -> used.addAll(beyond)));

        assertThat(reaches)
                .isNotEmpty()
                .allSatisfy((name, used) -> assertThat(used)
                        .filteredOn(
                                other -> reaches.getOrDefault(other, Set.of()).contains(name))
                        .hasSizeLessThanOrEqualTo(3));
    }

    private static String outerName(JavaClass type) {
        return type.getBaseComponentType().getName().replaceFirst("\\$.*", "");
    }

    /** {@code SwellScaler} simulates one deployment without a fleet or nodes. */
    @Test
    void onlyTheCycleConnectsAutoscalerFleetAndNodePlanner() {
        assertThat(callersOf(Autoscaler.class, "decide")).containsOnly("ControlCycle", "SwellScaler");
        assertThat(callersOf(ReplicaFleet.class, "setTarget", "plan", "takeRoutingChanges"))
                .containsOnly("ControlCycle");
        assertThat(callersOf(NodeScaler.class, "<init>", "plan")).containsOnly("ControlCycle");
        assertThat(callersOf(NodePlanner.class, "<init>", "plan")).containsOnly("NodeScaler");
        assertThat(callersOf(VerdictKeeper.class, "<init>", "update")).containsOnly("ControlCycle");
    }

    @Test
    void noReaderOfTheDiagnosisAsksADetector() {
        check(noClasses()
                .that(JavaClass.Predicates.resideInAnyPackage(
                        "io.swell.controller.status",
                        "io.swell.controller.status.verdict",
                        "io.swell.controller.nodes..",
                        "io.swell.node..",
                        "io.swell.cli.."))
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(
                        Finding.class,
                        Slowdown.class,
                        ServerNodes.class,
                        BottleneckWatch.class,
                        CureFinder.class,
                        Examination.class));
        assertThat(callersOf(ProcessorUse.class, "isLimitedByHeap", "hasBusyHosts"))
                .containsOnly("Cause", "Symptoms");
        assertThat(callersOf(LoadAccount.class, "misses", "finding"))
                .doesNotContain(
                        "DeploymentStatuses", "StatusBoard", "SlotText", "ServerAdvice", "VerdictKeeper", "NodeScaler");
        assertThat(callersOf(Diagnosis.class, "<init>", "of")).containsOnly("Diagnosis", "Diagnoses");
        assertThat(callersOf(Diagnoses.class, "<init>", "renew")).containsOnly("ControlCycle");
    }

    /** A method reference counts as a call. */
    private static List<String> callersOf(Class<?> owner, String... methods) {
        return ALL.get(owner).getCodeUnitAccessesToSelf().stream()
                .filter(call -> List.of(methods).contains(call.getName()))
                .map(call -> call.getOriginOwner().getSimpleName())
                .toList();
    }

    @Test
    void onlyRemovalsClosesAndSealsNodes() {
        check(constructors()
                .that()
                .areDeclaredIn(NodeCommand.Close.class)
                .or()
                .areDeclaredIn(NodeCommand.Seal.class)
                .should()
                .onlyBeCalled()
                .byClassesThat()
                .belongToAnyOf(Removals.class));
    }

    @Test
    void onlyTheNodeUsesThePackageForUsers() {
        check(classes()
                .that()
                .resideInAPackage("io.swell")
                .should()
                .onlyBeAccessed()
                .byClassesThat()
                .resideInAnyPackage("io.swell", "io.swell.node..", "io.swell.http..", "io.swell.cli..")
                .because("it is the entry point for users, and no part may depend on it"));
    }

    /** Operator commands start quickly and work on machines without access to the cluster. */
    @Test
    void operatorCommandsDoNotDependOnAkka() {
        doesNotDependOn("io.swell.cli.operate..", "akka..", "io.swell.controller..", "io.swell.handle..");
    }

    @Test
    void everyWireMessageIsPartOfTheProtocol() {
        check(classes()
                .that()
                .implement(WireMessage.class)
                .should()
                .resideInAPackage("io.swell.shared.protocol")
                .andShould()
                .beRecords()
                .because("all messages between JVMs are found in one package"));
    }

    @Test
    void packagesOfOnePartHaveNoCycles() {
        for (String part : new String[] {"shared", "node", "cli"}) {
            check(slices().matching("io.swell." + part + ".(*)..").should().beFreeOfCycles());
        }
    }

    @Test
    void topLevelPackagesHaveNoCycles() {
        check(slices().matching("io.swell.(*)..").should().beFreeOfCycles());
    }

    private static void doesNotDependOn(String from, String... others) {
        check(noClasses()
                .that()
                .resideInAPackage(from)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(others));
    }

    /** Also fails if the rule applies to no class. */
    private static void check(ArchRule rule) {
        rule.allowEmptyShould(false).check(ALL);
    }
}

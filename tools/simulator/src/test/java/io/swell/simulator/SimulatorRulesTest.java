package io.swell.simulator;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.swell.testsupport.PurePackages;
import org.junit.jupiter.api.Test;

/** Checks the rules that docs/development/architecture.md gives for the simulator. */
class SimulatorRulesTest {

    private static final JavaClasses SIMULATOR = PurePackages.classesOf("io.swell.simulator");

    @Test
    void usesNoAkkaClockOrLogger() {
        PurePackages.check(SIMULATOR);
    }

    @Test
    void usesOnlyThePurePackagesOfTheController() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.swell.controller",
                        "io.swell.controller.cycle.*",
                        "io.swell.controller.fleet.routes..",
                        "io.swell.handle..",
                        "io.swell.node..")
                .because("the simulator runs the decisions and none of the actors")
                .check(SIMULATOR);
    }

    @Test
    void peersDoNotUseSwellsDecisions() {
        noClasses()
                .that()
                .resideInAPackage("io.swell.simulator.peers")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.swell.simulator.swell", "io.swell.controller.autoscaling", "io.swell.controller.decision")
                .allowEmptyShould(false)
                .check(SIMULATOR);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.swell.simulator.(*)..").should().beFreeOfCycles().check(SIMULATOR);
    }
}

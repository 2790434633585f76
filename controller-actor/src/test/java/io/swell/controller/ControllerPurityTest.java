package io.swell.controller;

import io.swell.testsupport.PurePackages;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ControllerPurityTest {

    @ParameterizedTest
    @ValueSource(strings = {"applied", "autoscaling", "fleet", "load", "scaling"})
    void aPurePackageUsesNoAkkaClockOrLogger(String part) {
        PurePackages.namesNoAkkaReadsNoClockLogsNothing("io.swell.controller." + part);
    }
}

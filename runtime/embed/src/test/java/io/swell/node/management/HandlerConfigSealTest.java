package io.swell.node.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HandlerConfigSealTest {

    private static final DeploymentId SHOP = new DeploymentId("shop");
    private static final String PLAIN = DeploymentText.of(DeploymentText.read(SHOP, """
            {"handler": "a.B", "handler-config": {"db": {"password": "sésame"}, "n": [5000000000, 0.1, 3.0], "no": null}}"""));

    private final HandlerConfigSeal seal = new HandlerConfigSeal();

    @Test
    void aSealedConfigurationShowsNoValueAndOpensUnchanged() {
        String sealed = seal.seal(SHOP, PLAIN);

        assertThat(sealed).contains("a.B").doesNotContain("password", "sésame");
        assertThat(DeploymentText.read(SHOP, seal.open(SHOP, sealed))).isEqualTo(DeploymentText.read(SHOP, PLAIN));
    }

    @Test
    void opensOnlyForItsDeploymentAtItsNode() {
        String sealed = seal.seal(SHOP, PLAIN);

        assertThatThrownBy(() -> seal.open(new DeploymentId("other"), sealed)).isInstanceOf(Refusal.class);
        assertThatThrownBy(() -> new HandlerConfigSeal().open(SHOP, sealed)).hasMessageEndingWith("send its values");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"\"", "\"no Base64\"", "\"AAAAAAAAAAAAAAAAAAAA\"", "{}"})
    void refusesADamagedSeal(String value) {
        assertThatThrownBy(() -> seal.open(SHOP, "{\"handler-config\": {\"sealed-by-swell\": " + value + "}}"))
                .isInstanceOf(Refusal.class);
    }
}

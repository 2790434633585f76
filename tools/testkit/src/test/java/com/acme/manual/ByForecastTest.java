package com.acme.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.decision.Autoscaler;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.testkit.TestDeployment;
import org.junit.jupiter.api.Test;

class ByForecastTest {

    @Test
    void followsTheSignalOfItsDeploymentWithTheSettingsThatWereAppliedLast() {
        Autoscaler autoscaler = new Autoscaler(
                SwellSettings.fromConfig(ConfigFactory.defaultReference()).controller(), () -> 0);
        DeploymentId shop = new DeploymentId("shop");
        ProcessId node = new ProcessId("node:1", 1);
        autoscaler.load().admit(node, true, true);
        autoscaler
                .load()
                .record(
                        new MetricsReport(node, 1, 0, 0, 1, 0, Term.NONE, 0, false, 0, new String[0], PackedLoad.EMPTY),
                        0);
        ByForecast.VISITORS.put("shop", 600.0);

        autoscaler.deploy(applied(shop, 200), 0);
        assertThat(autoscaler.explain(shop, 0).desired()).isEqualTo(3);
        autoscaler.deploy(applied(shop, 100), 0);
        assertThat(autoscaler.explain(shop, 0).desired()).isEqualTo(6);
    }

    /** As a controller saves and reads it. */
    private static DeploymentConfig applied(DeploymentId id, int visitors) {
        DeploymentConfig declared = TestDeployment.of("""
                autoscaling.policy = "com.acme.manual.ByForecast"
                autoscaling.policy-config { visitors-per-replica = %d, byHour { "8.30" = [1.0, 2.5] }, lead = 5m }
                """.formatted(visitors)).config();
        DeploymentConfig read = DeploymentText.read(id, DeploymentText.of(declared));
        assertThat(read.autoscaling()).isEqualTo(declared.autoscaling());
        return read;
    }
}

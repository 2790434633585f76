package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerDeploymentsTest {

    private static SwellSettings settings(String swell) {
        return SwellSettings.fromConfig(
                ConfigFactory.parseString("swell {" + swell + "}").withFallback(ConfigFactory.defaultReference()));
    }

    private static DeploymentConfig shop(String keys) {
        return settings("deployments.shop { server = true, " + keys + "}")
                .deployments()
                .get(0);
    }

    @Test
    void defaultsThatAreMeantForServicesNeverLimitAServer() {
        DeploymentConfig shop = settings("""
                        deployment-defaults { max-ongoing-requests = 3, max-queued-requests = 1, resources.cpu = 4 }
                        deployments.shop.server = true
                        """).deployments().get(0);

        assertThat(ServerDeployments.limitOf(shop)).isEqualTo(Integer.MAX_VALUE);
        assertThat(shop.maxQueuedRequests()).isEqualTo(-1);
        assertThat(shop.resources().amounts()).containsOnlyKeys(ResourceAmounts.SERVER);
        assertThat(ServerDeployments.limitOf(shop("max-ongoing-requests = 5"))).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"autoscaling.slo.wait = 1s", "max-ongoing-requests = 5, resources.cpu = 1", "replicas = 2"})
    void anAppliedServerIsReadAsItWasWritten(String keys) {
        DeploymentConfig shop = shop(keys);

        assertThat(DeploymentText.read(shop.id(), DeploymentText.of(shop))).isEqualTo(shop);
        assertThat(DeploymentText.of(shop)).contains("\"server\":true").doesNotContain(ResourceAmounts.SERVER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    autoscaling { slo.wait = 1s, min-replicas = 0 }          | needs a node to notice a request
                    autoscaling { slo.wait = 1s, stop-at-bottleneck = true } | a node goes on serving
                    autoscaling.max-replicas = 5                             | must have slo.wait for a server
                    http = true                                              | has a port of its own
                    """)
    void whatCannotWorkIsRefusedWithTheReason(String keys, String reason) {
        assertThatThrownBy(() -> shop(keys))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining(reason);
    }

    @Test
    void onlyNodesThatCallersReachOfferAPlaceForItsReplica() {
        String both = """
                deployments.shop.server = true
                node-pools.general { resources.cpu = 2, max-nodes = 3 }
                node-pools.gpu { resources { cpu = 2, swell-server = null }, max-nodes = 3 }
                """;

        assertThat(settings(both).nodePools())
                .map(pool -> pool.resources().hasServer())
                .containsExactly(true, false);
        assertThat(settings(both).replicaHost().resources().hasServer()).isFalse();
        assertThat(settings(both + "replica-host.serves-callers = true")
                        .replicaHost()
                        .resources()
                        .hasServer())
                .isTrue();
    }

    @Test
    void aPoolKeepsThatPlaceWhenOtherResourcesAreApplied() {
        NodePoolConfig pool = settings(
                        "deployments.shop.server = true, node-pools.a { resources.cpu = 2, max-nodes = 3 }")
                .nodePools()
                .get(0);

        NodePoolConfig applied = PoolSettingsText.read(pool, "{\"resources\":{\"cpu\":4},\"max-nodes\":3}");

        assertThat(applied.resources().amounts()).containsEntry("cpu", 4.0).containsKey(ResourceAmounts.SERVER);
    }
}

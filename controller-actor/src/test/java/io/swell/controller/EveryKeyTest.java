package io.swell.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** No value that the configuration accepts stops the controller or changes how other deployments scale. */
class EveryKeyTest {

    private static final Config REFERENCE = ConfigFactory.defaultReference();
    private static final String DEFAULTS = "deployment-defaults.";

    /** Extreme and ordinary values of all types; each key refuses most of them. */
    private static final List<String> VALUES = List.of(
            "0",
            "1",
            "3",
            "0.5",
            "1e-300",
            "1.7e308",
            "2147483647",
            "1ns",
            "1ms",
            "1s",
            "30m",
            "99d",
            "366d",
            "106751d",
            "9223372036854775807s",
            "1e-300%",
            "99.9999999%",
            "true",
            "max",
            "min",
            "disabled",
            "text",
            "com.acme.Missing",
            "java.lang.String",
            "{ w { cron = \"* * * * *\", duration = 366d, min-replicas = 2147483647 } }",
            "{ w { cron = \"0 0 29 2 *\", duration = 1m, zone = Pacific/Apia, max-replicas = 1 } }",
            "[ { replicas = 2147483647, period = 1s }, { percent = 2147483647, period = 30m } ]");

    private static final List<String> POLICIES =
            List.of("ongoing-requests", "panic-window", "target-tracking", "adaptive", "backlog");

    /** Needs no processor, since the other deployments may take all of them. */
    private static final String SOUND = """
            swell.deployments.sound {
              resources { cpu = null, gpu = 1 }
              autoscaling { upscale-delay = 1s, downscale-delay = 10s, max-replicas = 5 }
            }
            """;

    private static final ActorTestKit KIT = ActorTestKit.create();

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void noValueOfOneDeploymentChangesHowAnotherScales() {
        List<String> odd = new ArrayList<>();
        for (String key :
                keys().stream().filter(each -> each.startsWith(DEFAULTS)).toList()) {
            for (String policy : key.startsWith(DEFAULTS + "autoscaling") ? POLICIES : POLICIES.subList(0, 1)) {
                VALUES.stream()
                        .map(value -> odd(odd.size(), policy, key, value))
                        .filter(text -> read(text).isPresent())
                        .forEach(odd::add);
            }
        }
        assertThat(odd).hasSizeGreaterThan(500);

        List<Integer> alone = play(SOUND);
        assertThat(alone).contains(1, 5);
        assertThat(play(SOUND + String.join("\n", odd))).isEqualTo(alone);
    }

    /** The replicas need no resources, so any number of them fits on a host. */
    @Test
    void aHugeReplicaCountOfOneDeploymentDoesNotAffectAnother() {
        String flood = """
                swell.deployments.flood {
                  resources { cpu = null }
                  autoscaling { min-replicas = 2147483647, max-replicas = 2147483647 }
                }
                """;
        assertThat(play(SOUND + flood)).isEqualTo(play(SOUND));
    }

    @Test
    void noNodeSettingStopsTheController() {
        for (String key : keys()) {
            for (String value : VALUES) {
                String text = SOUND + "swell." + key + " = " + value;
                if (!key.startsWith(DEFAULTS) && read(text).isPresent()) {
                    assertThatCode(() -> play(text)).as(text).doesNotThrowAnyException();
                }
            }
        }
    }

    /** The paths of all values under {@code swell}, including null and empty objects. */
    private static Set<String> keys() {
        Set<String> keys = new TreeSet<>();
        collect("", REFERENCE.getObject("swell"), keys);
        return keys;
    }

    private static void collect(String path, ConfigObject object, Set<String> keys) {
        object.forEach((key, value) -> {
            if (value instanceof ConfigObject section && !section.isEmpty()) {
                collect(path + key + ".", section, keys);
            } else {
                keys.add(path + key);
            }
        });
    }

    private static String odd(int number, String policy, String key, String value) {
        String deployment = "swell.deployments.odd-" + number;
        return deployment + ".autoscaling { min-replicas = 0, max-replicas = 2147483647, slo.wait = 1s, policy = "
                + policy + " }\n" + deployment + "." + key.substring(DEFAULTS.length()) + " = " + value;
    }

    private static Optional<SwellSettings> read(String text) {
        try {
            return Optional.of(SwellSettings.fromConfig(
                    ConfigFactory.parseString(text).withFallback(REFERENCE).resolve()));
        } catch (InvalidConfiguration e) {
            return Optional.empty();
        }
    }

    /** Plays ten requests that run for 15 s, then hours without load; returns the targets of the sound deployment. */
    private static List<Integer> play(String text) {
        PlayedController controller =
                new PlayedController(KIT, read(text).orElseThrow(), Map.of("cpu", 20.0, "gpu", 1e3));
        List<Integer> targets = new ArrayList<>();
        for (int cycle = 0; cycle < 30; cycle++) {
            controller.load(cycle == 2 ? 10 : 0, cycle == 17 ? 10 : 0);
            controller.after(cycle < 25 ? Duration.ofSeconds(1) : Duration.ofHours(5));
            targets.add(controller.target(new DeploymentId("sound")));
        }
        return targets;
    }
}

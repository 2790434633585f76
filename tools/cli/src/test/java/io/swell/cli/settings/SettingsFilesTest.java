package io.swell.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsFilesTest {

    private static final String KEY = "swell.deployments.word-count.autoscaling.max-replicas";

    private final Path folder;

    SettingsFilesTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text.replace("KEY", KEY));
    }

    @ParameterizedTest
    @CsvSource({
        "application.yaml, OTHER, 1, 2",
        "application.yaml, MOST, 3, 3",
        "application.yaml, SHOP_USUALSIZE, 4, 4",
        "application.yaml, SPRING_PROFILES_ACTIVE, eu, 5",
        "application.yaml, SPRING_PROFILES_ACTIVE, 'eu,test', 2",
        "application.yaml, SPRING_PROFILES_ACTIVE, 'prod,eu', 6",
        "application-prod.properties, OTHER, 1, 6",
        "application.yaml, SPRING_PROFILES_ACTIVE, live, 7",
        "application.yaml, SPRING_PROFILES_ACTIVE, 'prod,sale', 8",
        "application.yaml, SPRING_PROFILES_ACTIVE, 'sale,prod', 6",
        "application.yaml, SPRING_MAIN_CLOUDPLATFORM, kubernetes, 9",
        "application.yaml, SWELL_DEPLOYMENTS_WORDCOUNT_AUTOSCALING_MAXREPLICAS, 10, 10"
    })
    void profilesImportsAndVariablesHaveSpringsPrecedence(String file, String variable, String value, int expected)
            throws IOException {
        write("application.yaml", """
                spring.profiles.group.live: [prod, big]
                spring.datasource.password: ${SECRET}
                shop.usual-size: 2
                common: &common { maxReplicas: "${MOST:${shop.usual-size}}" }
                swell:
                  deployments.word-count:
                    autoscaling: { <<: *common }
                ---
                spring.config.activate.on-profile: (eu | us) & !test
                KEY: 5
                ---
                spring.config.activate.on-cloud-platform: kubernetes
                KEY: 9
                """);
        write("application-prod.properties", "KEY=\\\n  6\n#---\nspring.config.activate.on-profile=big\nKEY=7");
        write("application-sale.yml", "spring.config.import: [more.yaml, 'optional:none.yaml']\nKEY: 1");
        write("more.yaml", "KEY: 8");

        assertThat(SettingsFiles.read(folder.resolve(file), section -> true, Map.of(variable, value))
                        .config()
                        .getInt(KEY))
                .isEqualTo(expected);
    }

    @Test
    void theDeploymentOfAWebServerIsAServer() throws IOException {
        Path file = write("application.yaml", "swell: { spring.web.deployment: shop, deployments.shop.replicas: 2 }");

        assertThat(SettingsFiles.read(file).settings().deployments())
                .singleElement()
                .matches(shop -> shop.isServer());
    }

    @Test
    void aProjectsSourceFileIsReadOverItsHocon() throws IOException {
        write("application.conf", "KEY = 3, swell.deployments.other {}");
        Path file = write("application.yml", """
                info.version: @project.version@
                spring.config.import: vault://secret
                swell.spring.strict: true
                KEY: ${SWELL_DEPLOYMENTS_WORDCOUNT_AUTOSCALING_MAXREPLICAS:4}
                """);

        assertThat(SettingsFiles.read(file).settings().deployments()).hasSize(2);
        assertThat(SettingsFiles.read(file).config().getInt(KEY)).isEqualTo(4);
        assertThat(SettingsFiles.read(file).notes()).singleElement().asString().contains("imports vault");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            a: 1~KEYs: 3                                 ; application.yaml:2
            KEY: ${nowhere}                              ; placeholder without a value
            a: ${a}~KEY: ${a}                            ; placeholder without a value
            a: 1~a: 2                                    ; application.yaml:2 is not valid YAML
            a: &a [*a]                                   ; at most
            a: !!java.io.File x                          ; not valid YAML
            spring.config.import: gone.yaml              ; gone.yaml
            spring.config.activate.on-profile: a & b | c ; must be such as
            """)
    void aMistakeIsNamed(String yaml, String message) throws IOException {
        Path file = write("application.yaml", yaml.replace('~', '\n'));

        assertThatThrownBy(() -> SettingsFiles.read(file).settings()).hasMessageContaining(message);
    }
}

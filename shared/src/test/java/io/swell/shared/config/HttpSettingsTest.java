package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpSettingsTest {

    @Test
    void isOffAndOnLoopbackByDefault() {
        assertThat(read("").enabled()).isFalse();
        assertThat(read("").url(8000)).hasToString("http://127.0.0.1:8000");
    }

    @Test
    void readsEveryKey() {
        HttpSettings settings = read("""
                enabled = true, host = "0.0.0.0", port = 1, token-file = tokens, i-know-this-is-open = true
                allowed-origins = ["https://Shop.example.com:443/", "http://localhost:3000"]
                tls { certificate-file = chain, key-file = key }
                max-request-size = 2KiB, max-buffered-size = 1MiB, max-connections = 3, client-timeout = 4s, idle-timeout = 5s
                passed-headers = [X-Tenant], compress-responses = false, access-log = access.log
                """);

        assertThat(settings)
                .isEqualTo(new HttpSettings(
                        true,
                        "0.0.0.0",
                        1,
                        Optional.of(Path.of("tokens")),
                        true,
                        List.of("https://shop.example.com", "http://localhost:3000"),
                        Optional.of(new HttpSettings.Tls(Path.of("chain"), Path.of("key"))),
                        2_048,
                        Optional.of(1_048_576L),
                        OptionalInt.of(3),
                        Duration.ofSeconds(4),
                        Duration.ofSeconds(5),
                        List.of("x-tenant"),
                        false,
                        Optional.of(Path.of("access.log"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            host = "0.0.0.0"                     | host must be of this machine only
            port = 65536                         | port must be from 0 to 65535
            allowed-origins = ["*"]              | allowed-origins must be a list of sites
            allowed-origins = ["https://a.b/c"]  | allowed-origins must be a list of sites
            tls.key-file = key                   | tls.certificate-file
            tls.certificate-file = chain         | tls.key-file
            max-request-size = 2GiB              | max-request-size must be from 1KiB to 1GiB
            max-buffered-size = 1KiB             | max-buffered-size must be at least 64KiB
            max-connections = 0                  | max-connections must be at least 1
            client-timeout = 30                  | client-timeout must be a duration
            prot = 80                            | prot
            """)
    void namesAWrongValue(String setting, String problem) {
        assertThat(Reading.problems("swell.http." + setting))
                .singleElement()
                .asString()
                .startsWith("swell.http." + problem);
    }

    private static HttpSettings read(String content) {
        return HttpSettings.fromConfig(ConfigFactory.parseString("swell.http {\n" + content + "}")
                .withFallback(ConfigFactory.defaultReference()));
    }
}

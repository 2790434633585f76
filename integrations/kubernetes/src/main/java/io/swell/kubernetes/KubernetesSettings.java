package io.swell.kubernetes;

import com.typesafe.config.ConfigObject;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.ValueType;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The section {@code kubernetes} of a pool. */
record KubernetesSettings(String deployment, Optional<String> namespace, Optional<URI> apiServer, Path serviceAccount) {

    private static final ValueType<String> NAME =
            new ValueType<>("must be a name of lower-case letters, digits, hyphens and dots", "name", value -> {
                String name = ValueType.text(value);
                if (!name.matches("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?")) {
                    throw new IllegalArgumentException(name);
                }
                return name;
            });

    private static final ValueType<URI> URL =
            new ValueType<>("must be a URL such as https://host:6443", URI.create("https://host"), value -> {
                URI url = URI.create(ValueType.text(value));
                if (url.getHost() == null || !String.valueOf(url.getScheme()).matches("https?")) {
                    throw new IllegalArgumentException(url.toString());
                }
                return url;
            });

    static KubernetesSettings of(NodePoolConfig pool) {
        List<ConfigProblem> problems = new ArrayList<>();
        ConfigObject keys = pool.providerConfig().root();
        ConfigSection section = new ConfigSection(pool.providerPath(), keys, keys, problems);
        return section.build(() -> new KubernetesSettings(
                        section.optional("deployment", NAME).orElse(pool.name()),
                        section.optional("namespace", NAME),
                        section.optional("api-server", URL),
                        section.read("service-account", ValueType.PATH)))
                .filter(settings -> problems.isEmpty())
                .orElseThrow(() -> new InvalidConfiguration(problems));
    }

    URI findServer(Map<String, String> environment) throws IOException {
        if (apiServer.isPresent()) {
            return apiServer.get();
        }
        String host = environment.get("KUBERNETES_SERVICE_HOST");
        if (host == null) {
            throw new IOException("this process runs in no pod: set kubernetes.api-server of the pool");
        }
        return URI.create("https://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443"));
    }

    String findNamespace() throws IOException {
        return namespace.isPresent()
                ? namespace.get()
                : Files.readString(serviceAccount.resolve("namespace")).strip();
    }
}

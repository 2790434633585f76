package io.swell.spring.settings;

import com.typesafe.config.Config;
import io.swell.node.Joining;
import io.swell.shared.config.SwellSettings;
import java.util.List;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Whether this run of the application has work for a node. The jar of a web application also runs as a migration job, which must
 * neither join the cluster nor outlive its main method.
 */
public final class NodeNeed {

    private NodeNeed() {}

    /**
     * Whether this run needs a node.
     *
     * @throws io.swell.shared.config.InvalidConfiguration if what is under {@code swell} is wrong
     */
    public static boolean exists(ApplicationContext context, Config config) {
        SwellSettings settings = SwellSettings.fromConfig(config);
        SpringSettings.Servers servers = SpringSettings.serversOf(config);
        if (servers.deployment().isEmpty()) {
            return !settings.deployments().isEmpty()
                    || !settings.nodePools().isEmpty()
                    || (!config.getString("swell.replica-host.pool").isEmpty() && isWeb(context))
                    || settings.management().enabled()
                    || config.getBoolean("swell.http.enabled")
                    || !Joining.isToJoinItself(config);
        }
        List<String> roles = config.getStringList("akka.cluster.roles");
        return settings.deployments().size() > 1
                || (roles.contains("controller") && !roles.contains("replica"))
                || (servers.web().isPresent() && isWeb(context))
                || (servers.grpc().isPresent()
                        && context.getEnvironment().getProperty("spring.grpc.server.enabled", Boolean.class, true));
    }

    /** By name, since the interface for servlets is optional, and Spring Boot 4 has moved the reactive one. */
    private static boolean isWeb(ApplicationContext context) {
        return ClassUtils.getAllInterfacesAsSet(context).stream()
                .anyMatch(type -> type.getSimpleName().endsWith("WebApplicationContext"));
    }
}

package io.swell.node.providers;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValueFactory;
import io.swell.node.RemovalExit;
import io.swell.node.membership.VersionCheck;
import io.swell.node.remoting.LoneAccess;
import io.swell.shared.config.LongestJob;
import io.swell.shared.config.ResourceAmounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The configuration that a JVM of a {@code processes} pool receives when it starts. It is sent to its standard input, since a
 * configuration may have passwords.
 *
 * @param system name of the actor system
 * @param mainClass empty for a node that runs only configured handlers
 * @param arguments of its main method
 * @param whole the configuration of the node that starts it, with {@code own} in it
 * @param own the settings that differ from that node's
 * @param secret with which it connects to a lone node; empty for another node
 */
record ProcessConfig(String system, String mainClass, List<String> arguments, Config whole, Config own, String secret) {

    private static final String RESOURCES = "swell.replica-host.resources";
    private static final String CPU = RESOURCES + ".cpu";

    /** The role by which any controller finds the processes of a pool. The id follows it. */
    static String rolePrefix(String pool) {
        return ProcessPools.ROLE_PREFIX + pool + ":";
    }

    /** The pool, id and roles of a process. Swell adds its own roles. */
    record Identity(String pool, String id, List<String> roles) {}

    /** The settings in which a process differs from the node that starts it. Without a size, it offers the same CPU as that node. */
    static Config differences(Config parent, Identity process, ResourceAmounts size, List<String> seeds) {
        List<String> roles = new ArrayList<>(List.of("replica", "handle", rolePrefix(process.pool()) + process.id()));
        roles.addAll(process.roles());
        Map<String, Object> own = new LinkedHashMap<>();
        own.put("akka.cluster.roles", roles);
        own.put("akka.cluster.seed-nodes", seeds);
        own.put("akka.remote.artery.canonical.port", 0);
        own.put("akka.remote.artery.bind.port", "");
        own.put("akka.coordinated-shutdown.exit-jvm", "on");
        own.put("akka.jvm-shutdown-hooks", "on");
        own.put("akka.coordinated-shutdown.run-by-jvm-shutdown-hook", "on");
        own.put(
                "akka.extensions",
                parent.getStringList("akka.extensions").stream()
                        .filter(name -> !name.endsWith(".ClusterBootstrap"))
                        .toList());
        own.put("swell.management.enabled", false);
        own.put("swell.http.enabled", false);
        own.put("swell.replica-host.serves-callers", false);
        own.put("swell.replica-host.pool", process.pool());
        own.put("swell.replica-host.node-id", process.id());
        Object cpu = size.amounts().isEmpty() && parent.hasPath(CPU) ? parent.getAnyRef(CPU) : "auto";
        Map<String, Object> resources = new HashMap<>(Map.of("cpu", cpu, "memory", "auto"));
        size.amounts()
                .forEach((name, amount) ->
                        resources.put(name, name.equals("memory") ? (Object) amount.longValue() : amount));
        Config differences = ConfigFactory.parseMap(own).withValue(RESOURCES, ConfigValueFactory.fromMap(resources));
        // The program may load its own file, which does not have them.
        return LoneAccess.isClosed(parent) ? differences.withFallback(LoneAccess.settings()) : differences;
    }

    /** The configuration of a process. It shares no file with the node that starts it, and its jars may be newer. */
    static Config merge(Config parent, Config own) {
        return own.withFallback(LongestJob.withoutDefaults(RemovalExit.turnedOn(parent))
                .withoutPath(RESOURCES)
                .withoutPath(VersionCheck.VERSION)
                .withValue("swell.cluster.state-folder", ConfigValueFactory.fromAnyRef(null))
                .withValue("swell.recorder.file", ConfigValueFactory.fromAnyRef(null)));
    }

    /** As one line. */
    String render() {
        ConfigObject all = ConfigValueFactory.fromMap(Map.of(
                "system",
                system,
                "main-class",
                mainClass,
                "arguments",
                arguments,
                "whole",
                whole.root(),
                "own",
                own.root(),
                "secret",
                secret));
        return all.render(ConfigRenderOptions.concise());
    }

    static ProcessConfig parse(String line) {
        Config all = ConfigFactory.parseString(
                line, ConfigParseOptions.defaults().setOriginDescription("the node that started this one"));
        return new ProcessConfig(
                all.getString("system"),
                all.getString("main-class"),
                all.getStringList("arguments"),
                all.getConfig("whole"),
                all.getConfig("own"),
                all.getString("secret"));
    }
}

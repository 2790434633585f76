package io.swell.shared.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Origins;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.NearestKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code akka.actor.deployment} that has {@code router = swell}.
 *
 * @param path of the pool, perhaps with wildcards
 */
@InternalApi
public record RouterEntry(String path, ConfigObject settings) {

    public static final String SECTION = "akka.actor.deployment";

    private static final String ROUTER = "router";
    private static final String DEPLOYMENT = "deployment";
    private static final String SIZE = "nr-of-instances";
    private static final String TOTAL_IN_CLUSTER = "cluster.max-total-nr-of-instances";
    private static final String SIZE_IN_CLUSTER = "cluster.max-nr-of-instances-per-node";

    /** The ceiling that is proposed for a small pool, and its multiple for a larger one: two nodes, each with a peak of twice the pool. */
    private static final int LEAST_PROPOSED = 10;

    private static final int PROPOSED_PER_ACTOR = 4;

    private static final Set<String> TRUE_IN_HOCON = Set.of("true", "on", "yes");

    /** In order of path. */
    public static List<RouterEntry> allIn(Config resolved) {
        List<RouterEntry> entries = new ArrayList<>();
        if (ConfigSection.find(resolved.root(), SECTION).orElse(null) instanceof ConfigObject all) {
            new TreeMap<>(all).forEach((path, value) -> {
                if (value instanceof ConfigObject settings && isSwells(settings.get(ROUTER))) {
                    entries.add(new RouterEntry(path, settings));
                }
            });
        }
        return entries;
    }

    private static boolean isSwells(@Nullable ConfigValue router) {
        return router != null && "swell".equals(router.unwrapped());
    }

    /** Its key {@code deployment}, or else the pool's name: {@code /office/pdfWriters} has {@code pdf-writers}. */
    public String deployment() {
        return settings.containsKey(DEPLOYMENT)
                ? String.valueOf(settings.get(DEPLOYMENT).unwrapped())
                : path.substring(path.lastIndexOf('/') + 1)
                        .replaceAll("(?<=[a-z0-9])(?=[A-Z])|[_.]", "-")
                        .toLowerCase(Locale.ROOT);
    }

    /** The router of Akka that obeys the entry's keys, if Swell cannot: those for remote routees, and for a rule that chooses routees. */
    public Optional<String> routerOfAkka() {
        if (settings.containsKey("virtual-nodes-factor")) {
            return Optional.of("consistent-hashing-pool");
        }
        if (settings.containsKey("tail-chopping-router")) {
            return Optional.of("tail-chopping-pool");
        }
        if (settings.containsKey("within")) {
            return Optional.of("scatter-gather-pool");
        }
        return settings.containsKey("remote") || settings.containsKey("target")
                ? Optional.of("round-robin-pool")
                : Optional.empty();
    }

    /** Whether the program lets the pool spread over nodes. */
    public boolean isClusterAware() {
        return ConfigSection.find(settings, "cluster.enabled")
                .filter(value -> TRUE_IN_HOCON.contains(String.valueOf(value.unwrapped())))
                .isPresent();
    }

    /** The actors that Akka would give the pool on each node. */
    public int size(Config resolved) {
        String key = isClusterAware() ? SIZE_IN_CLUSTER : SIZE;
        return ConfigSection.find(settings, key)
                .or(() -> ConfigSection.find(resolved.root(), SECTION + ".default." + key))
                .flatMap(RouterEntry::count)
                .orElse(1);
    }

    /** Empty for anything but a whole number, which {@link #problem} refuses. */
    private static Optional<Integer> count(ConfigValue value) {
        return Optional.of(String.valueOf(value.unwrapped()))
                .filter(text -> text.matches("\\d{1,8}"))
                .map(Integer::valueOf);
    }

    /** Whether the pool's size is 1 in writing, and not only by default. Across nodes, Akka ignores an {@code nr-of-instances} of 1. */
    public boolean isWrittenAsOne() {
        return isClusterAware()
                ? written(TOTAL_IN_CLUSTER).equals(Optional.of(1))
                        && written(SIZE).orElse(1) <= 1
                : written(SIZE).equals(Optional.of(1));
    }

    private Optional<Integer> written(String key) {
        return ConfigSection.find(settings, key).flatMap(RouterEntry::count);
    }

    /** The path of the entry that Akka applies to a pool's routees. */
    private String routeesPath() {
        return path + "/*";
    }

    public boolean hasRouteesEntry(Config resolved) {
        return resolved.getObject(SECTION).containsKey(routeesPath());
    }

    /** Whether an entry applies to the routees and to all actors below them. */
    public boolean hasEntryForAllBelow(Config resolved) {
        return resolved.getObject(SECTION).containsKey(routeesPath() + "*");
    }

    /** What is written for a pool across nodes and its routees, but only serves a pool of Akka. */
    public List<String> withoutEffect(Config resolved) {
        List<String> keys = new ArrayList<>(new TreeMap<>(settings).keySet());
        keys.removeAll(Set.of(ROUTER, DEPLOYMENT, "cluster", "pool-dispatcher", "dispatcher", "mailbox"));

        new TreeMap<>(resolved.getObject(SECTION)).forEach((other, entry) -> {
            if (entry instanceof ConfigObject group && routesToRoutees(group)) {
                keys.add("the routees.paths of " + other + " that lie below it");
            }
        });
        return keys;
    }

    /** A group finds no actor there, since Swell's are not below the pool. */
    private boolean routesToRoutees(ConfigObject group) {
        return ConfigSection.find(group, "routees.paths").orElse(null) instanceof ConfigList paths
                && paths.unwrapped().stream().anyMatch(it -> String.valueOf(it).startsWith("/user" + path + "/"));
    }

    /** @param declared the names under {@code swell.deployments} */
    static List<ConfigProblem> problemsIn(Config resolved, Set<String> declared) {
        List<RouterEntry> all = allIn(resolved);
        Map<String, List<RouterEntry>> byDeployment =
                all.stream().collect(Collectors.groupingBy(RouterEntry::deployment));
        return all.stream()
                .flatMap(entry -> entry.problem(resolved, byDeployment, declared).stream())
                .toList();
    }

    private Optional<ConfigProblem> problem(
            Config resolved, Map<String, List<RouterEntry>> byDeployment, Set<String> declared) {
        String name = deployment();
        boolean isWritten = settings.containsKey(DEPLOYMENT);
        String key = SECTION + ".\"" + path + "\"." + DEPLOYMENT;
        String origin = Origins.text(settings.origin());
        if (!DeploymentId.isLegal(name)) {
            return Optional.of(
                    isWritten
                            ? new ConfigProblem(key, DeploymentId.RULE, name, origin)
                            : new ConfigProblem(key, "must be set, since the path ends in no name for it", "", origin));
        }
        ConfigValue size = settings.get(SIZE);
        if (size != null && count(size).isEmpty()) {
            return Optional.of(new ConfigProblem(
                    SECTION + ".\"" + path + "\"." + SIZE,
                    "must be a whole number, and not negative",
                    String.valueOf(size.unwrapped()),
                    origin));
        }
        if (!declared.contains(name)) {
            int most = isWrittenAsOne() ? 1 : Math.max(LEAST_PROPOSED, PROPOSED_PER_ACTOR * size(resolved));
            String rule = "must be declared, since " + path + " has router = swell: write swell.deployments." + name
                    + ".autoscaling { max-replicas = " + most + ", slo.wait = 500ms }"
                    + NearestKey.near(name, declared)
                            .map(nearest -> " (nearest: " + nearest + ")")
                            .orElse("");
            return Optional.of(new ConfigProblem(DeploymentsReader.DEPLOYMENTS + "." + name, rule, "", origin));
        }
        // Pools that only happen to have the same name would share their settings and their status.
        return byDeployment.getOrDefault(name, List.of()).stream()
                .filter(other -> !isWritten && !other.path.equals(path) && !other.settings.containsKey(DEPLOYMENT))
                .findFirst()
                .map(other -> new ConfigProblem(
                        key, "must be set, since " + other.path + " would have the same deployment", "", origin));
    }
}

package io.swell.shared.config;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Origins;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.id.DeploymentId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/**
 * A limit that several deployments share.
 *
 * @param name shown as the reason of a decision
 * @param totalReplicas most replicas of all of them; empty if resources are shared
 * @param resources most resources of all their replicas, by name; none if replicas are counted
 * @param members in order of name
 */
@InternalApi
public record BudgetConfig(String name, OptionalInt totalReplicas, ResourceAmounts resources, List<Member> members) {

    /**
     * A deployment that shares the budget.
     *
     * @param weight a deployment with twice the weight gets twice as much
     * @param priority deployments with a higher one are served first
     */
    public record Member(DeploymentId deployment, double weight, int priority) {

        public Member {
            new Require().positive("weight", weight).orThrow();
        }
    }

    public BudgetConfig {
        members = members.stream()
                .sorted(Comparator.comparing(Member::deployment))
                .toList();
        boolean sharesResources = !resources.amounts().isEmpty();
        new Require()
                .atLeast(1, "total-replicas", totalReplicas.orElse(1))
                .that(
                        totalReplicas.isPresent() != sharesResources,
                        "total-replicas",
                        "must be given, or resources, and not both",
                        sharesResources ? "both" : "neither",
                        "resources",
                        "deployments")
                .that(!members.isEmpty(), "deployments", "must name a deployment", "{}")
                .orThrow();
    }

    /**
     * Checks the rules about the deployments.
     *
     * @param deployed all deployments by id
     */
    Require withDeployments(Map<DeploymentId, DeploymentConfig> deployed, Require require) {
        for (Member member : members) {
            String key = "budgets." + name + ".deployments." + member.deployment();
            DeploymentConfig config = deployed.get(member.deployment());
            require.that(config != null, key, "must be deployed", member.deployment());
            require.that(
                    config == null || totalReplicas.isPresent() || needsSomeOf(config.resources()),
                    key,
                    "must need some of the budget's resources",
                    member.deployment());
        }
        return require;
    }

    private boolean needsSomeOf(ResourceAmounts needed) {
        return resources.amounts().keySet().stream().anyMatch(needed.amounts()::containsKey);
    }

    /** Checks that no deployment shares two budgets, which could not be shared independently. */
    static Require withoutOverlap(List<BudgetConfig> budgets, Require require) {
        Map<DeploymentId, String> first = new HashMap<>();
        for (BudgetConfig budget : budgets) {
            for (Member member : budget.members()) {
                String other = first.putIfAbsent(member.deployment(), budget.name());
                require.that(
                        other == null,
                        "budgets." + budget.name() + ".deployments." + member.deployment(),
                        "must be in one budget only",
                        "in " + other + " too");
            }
        }
        return require;
    }

    /** Whether the deployment shares the budget. */
    public boolean has(DeploymentId deployment) {
        return members.stream().anyMatch(member -> member.deployment().equals(deployment));
    }

    /** The same budget for those of its deployments that exist; empty if there are none. */
    public Optional<BudgetConfig> among(Set<DeploymentId> deployed) {
        List<Member> present = members.stream()
                .filter(member -> deployed.contains(member.deployment()))
                .toList();
        return present.isEmpty()
                ? Optional.empty()
                : Optional.of(new BudgetConfig(name, totalReplicas, resources, present));
    }

    /** The totals by name, in a constant order; {@code replicas} if replicas are counted. */
    public Map<String, Double> totals() {
        return totalReplicas.isPresent()
                ? Map.of("replicas", (double) totalReplicas.getAsInt())
                : new TreeMap<>(resources.amounts());
    }

    /** Amounts that a replica of a deployment needs, one for each of {@link #totals}, in the same order. */
    public double[] costs(DeploymentConfig deployment) {
        if (totalReplicas.isPresent()) {
            return new double[] {1};
        }
        return totals().keySet().stream()
                .mapToDouble(name -> deployment.resources().amounts().getOrDefault(name, 0.0))
                .toArray();
    }

    /** Reads the valid budgets of the section {@code swell}, in order of name. A null removes a budget or a member. */
    static List<BudgetConfig> readAll(ConfigSection swell, List<ConfigProblem> problems) {
        ConfigSection defaults = swell.section("budget-defaults");
        member("defaults", defaults);
        ConfigSection budgets = swell.section("budgets");
        List<BudgetConfig> read = new ArrayList<>();
        for (String name : budgets.keys()) {
            if (!budgets.isNull(name)) {
                budgets.require(DeploymentId.isLegal(name), name, DeploymentId.RULE);
                budgets.object(name)
                        .flatMap(declared -> read(name, declared, defaults.freeForm(), problems))
                        .ifPresent(read::add);
            }
        }
        return read;
    }

    private static Optional<BudgetConfig> read(
            String name, ConfigObject declared, ConfigObject defaults, List<ConfigProblem> problems) {
        String path = "swell.budgets." + ConfigUtil.joinPath(name);
        ConfigSection section = new ConfigSection(path, declared, declared, problems);
        Optional<ResourceAmounts> resources = section.isNull("resources")
                ? Optional.of(ResourceAmounts.NONE)
                : ResourceAmounts.read(section.section("resources"), Map.of());
        Optional<List<Member>> members =
                readMembers(path + ".deployments", section.section("deployments"), defaults, problems);
        return section.build(() -> new BudgetConfig(
                        name,
                        section.optionalWholeNumber("total-replicas"),
                        resources.orElse(ResourceAmounts.NONE),
                        members.orElse(List.of(new Member(new DeploymentId("stand-in"), 1, 0)))))
                .filter(budget -> resources.isPresent() && members.isPresent());
    }

    private static Optional<List<Member>> readMembers(
            String path, ConfigSection deployments, ConfigObject defaults, List<ConfigProblem> problems) {
        List<Member> members = new ArrayList<>();
        boolean sound = true;
        for (String name : deployments.keys()) {
            if (deployments.isNull(name)) {
                continue;
            }
            Optional<Member> member =
                    deployments.object(name).flatMap(declared -> readMember(path, name, declared, defaults, problems));
            member.ifPresent(members::add);
            sound &= member.isPresent();
        }
        return sound ? Optional.of(members) : Optional.empty();
    }

    private static Optional<Member> readMember(
            String path, String name, ConfigObject declared, ConfigObject defaults, List<ConfigProblem> problems) {
        if (!DeploymentId.isLegal(name)) {
            String origin = Origins.text(declared.origin());
            problems.add(new ConfigProblem(path + "." + ConfigUtil.joinPath(name), DeploymentId.RULE, name, origin));
            return Optional.empty();
        }
        return member(name, new ConfigSection(path + "." + name, declared, declared.withFallback(defaults), problems));
    }

    private static Optional<Member> member(String name, ConfigSection section) {
        return section.build(
                () -> new Member(new DeploymentId(name), section.number("weight"), section.wholeNumber("priority")));
    }
}

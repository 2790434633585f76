package io.swell.shared.config;

import io.swell.shared.config.hocon.Require;
import io.swell.shared.id.DeploymentId;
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
}

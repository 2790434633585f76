package io.swell.controller.decision;

import io.swell.controller.decision.BudgetShares.Claim;
import io.swell.controller.decision.BudgetShares.Shares;
import io.swell.controller.decision.ScaledDeployments.Scaled;
import io.swell.shared.config.BudgetConfig;
import io.swell.shared.id.DeploymentId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;

/** Divides each budget anew when one of its deployments wants another number of replicas. */
final class Budgets {

    private final Queue<SharedBudget> touched = new ArrayDeque<>();

    /** A budget, and the deployments that share it. */
    static final class SharedBudget {
        private final double[] totals;
        private final List<Share> shares;
        private boolean isTouched;

        SharedBudget(double[] totals, List<Share> shares) {
            this.totals = totals;
            this.shares = shares;
        }
    }

    /** @param costs of one replica, for each total */
    private record Share(Scaled scaled, double weight, int priority, double[] costs) {

        /** A deployment that has not decided yet claims nothing. */
        private Claim claim() {
            BudgetMember member = scaled.state.budget();
            return member == null || member.wanted() < 0
                    ? new Claim(0, 0, weight, priority, costs)
                    : new Claim(member.rounds(), member.minimum(), weight, priority, costs);
        }
    }

    /** Receives the replicas that a deployment is given. */
    interface Receiver {
        void give(Scaled member, int replicas, boolean minimumsFit);
    }

    /** Makes deployments share a budget, and returns them. */
    List<Scaled> share(BudgetConfig config, ScaledDeployments deployments, Function<DeploymentId, double[]> costs) {
        List<Share> shares = config.members().stream()
                .map(member -> new Share(
                        deployments.get(member.deployment()),
                        member.weight(),
                        member.priority(),
                        costs.apply(member.deployment())))
                .toList();
        double[] totals = config.totals().values().stream()
                .mapToDouble(Double::doubleValue)
                .toArray();
        SharedBudget budget = new SharedBudget(totals, shares);
        for (Share share : shares) {
            share.scaled.budget = budget;
            share.scaled.state.join(config.name());
        }
        return shares.stream().map(Share::scaled).toList();
    }

    /** A deployment has decided; its claim may have changed. */
    void decided(Scaled scaled) {
        SharedBudget budget = scaled.budget;
        BudgetMember member = scaled.state.budget();
        if (budget != null && member != null && member.isWaiting() && !budget.isTouched) {
            budget.isTouched = true;
            touched.add(budget);
        }
    }

    void shareTouched(Receiver receiver) {
        for (SharedBudget next = touched.poll(); next != null; next = touched.poll()) {
            next.isTouched = false;
            Shares given =
                    BudgetShares.of(next.shares.stream().map(Share::claim).toList(), next.totals);
            for (int i = 0; i < next.shares.size(); i++) {
                receiver.give(next.shares.get(i).scaled(), given.replicas()[i], given.minimumsFit());
            }
        }
    }
}

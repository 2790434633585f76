package io.swell.controller.decision;

import java.util.List;
import java.util.PriorityQueue;

/**
 * Divides a budget among deployments that together want more than it allows. Each first gets its minimum; then one replica at a time
 * goes to the deployment of the highest priority with the smallest share for its weight, until nothing fits.
 *
 * <pre>
 * share = (replicas + 1/2) × largest part of a total that one replica takes / weight
 * </pre>
 *
 * The half rounds to the nearest replica (Webster's method of apportionment). With several totals, such as processors and
 * memory, this evens out dominant shares (Ghodsi et al., Dominant Resource Fairness, NSDI 2011). If the minimums do not
 * fit, they are shared in the same way. Shares proportional to the claims would also cut deployments that want little.
 */
final class BudgetShares {

    /** Sums of fractions such as 0.1 processors are not exact. */
    private static final double ROUNDING = 1e-9;

    private final List<Claim> claims;
    private final double[] totals;
    private final double[] used;
    private final int[] replicas;

    /**
     * What one deployment claims of a budget.
     *
     * @param rounds replicas it would have, in rising order. All claims get those of one round before any gets more
     * @param minimum replicas it must have; no more than the first round counts
     * @param weight a deployment with twice the weight gets twice as much; positive
     * @param priority a higher one is served before, beyond the minimums
     * @param costs of one replica, for each of the budget's totals; at least one of them positive, none negative
     */
    record Claim(int[] rounds, int minimum, double weight, int priority, double[] costs) {

        Claim(int wanted, int minimum, double weight, int priority, double[] costs) {
            this(new int[] {wanted}, minimum, weight, priority, costs);
        }

        int wanted() {
            return rounds[0];
        }

        int wantedIn(int round) {
            return rounds[Math.min(round, rounds.length - 1)];
        }

        int needed() {
            return Math.max(0, Math.min(minimum, wanted()));
        }
    }

    /**
     * What each claim gets.
     *
     * @param replicas in the order of the claims
     * @param minimumsFit whether all have their minimum
     */
    record Shares(int[] replicas, boolean minimumsFit) {}

    private BudgetShares(List<Claim> claims, double[] totals) {
        this.claims = claims;
        this.totals = totals;
        this.used = new double[totals.length];
        this.replicas = new int[claims.size()];
    }

    /** @param totals each positive */
    static Shares of(List<Claim> claims, double[] totals) {
        BudgetShares shares = new BudgetShares(claims, totals);
        for (int i = 0; i < claims.size(); i++) {
            shares.give(i, claims.get(i).needed());
        }
        if (shares.isWithinTotals()) {
            return new Shares(shares.shareOut(), true);
        }
        List<Claim> minimums = claims.stream()
                .map(claim -> new Claim(claim.needed(), 0, claim.weight(), claim.priority(), claim.costs()))
                .toList();
        return new Shares(new BudgetShares(minimums, totals).shareOut(), false);
    }

    private int[] shareOut() {
        int rounds =
                claims.stream().mapToInt(claim -> claim.rounds().length).max().orElse(0);
        for (int round = 0; round < rounds; round++) {
            shareOut(round);
        }
        return replicas;
    }

    private void shareOut(int round) {
        PriorityQueue<Bid> bids = new PriorityQueue<>();
        for (int i = 0; i < claims.size(); i++) {
            if (replicas[i] < claims.get(i).wantedIn(round)) {
                bids.add(bid(i));
            }
        }
        for (Bid next = bids.poll(); next != null; next = bids.poll()) {
            int claim = next.claim;
            if (replicas[claim] < claims.get(claim).wantedIn(round)) {
                give(claim, 1);
                if (isWithinTotals()) {
                    bids.add(bid(claim));
                } else {
                    give(claim, -1); // a smaller replica of another deployment may still fit
                }
            }
        }
    }

    /** When a deployment gets its next replica; of equals the first one comes first. */
    private record Bid(int priority, double share, int claim) implements Comparable<Bid> {
        @Override
        public int compareTo(Bid other) {
            int byPriority = Integer.compare(other.priority, priority);
            int byShare = byPriority == 0 ? Double.compare(share, other.share) : byPriority;
            return byShare == 0 ? Integer.compare(claim, other.claim) : byShare;
        }
    }

    private Bid bid(int index) {
        Claim claim = claims.get(index);
        double part = 0;
        for (int i = 0; i < totals.length; i++) {
            part = Math.max(part, claim.costs()[i] / totals[i]);
        }
        return new Bid(claim.priority(), (replicas[index] + 0.5) * part / claim.weight(), index);
    }

    private void give(int claim, int more) {
        replicas[claim] += more;
        for (int i = 0; i < totals.length; i++) {
            used[i] += more * claims.get(claim).costs()[i];
        }
    }

    private boolean isWithinTotals() {
        for (int i = 0; i < totals.length; i++) {
            if (used[i] > totals[i] * (1 + ROUNDING)) {
                return false;
            }
        }
        return true;
    }
}
